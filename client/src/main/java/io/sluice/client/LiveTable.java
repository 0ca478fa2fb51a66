/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Map;
import java.util.function.Consumer;

/** Carries out what a {@link TableCore} decides. */
final class LiveTable extends LivePublication<Map<String, Record>> implements TableCore.Output {
    private final SubscriptionListener listener;
    private final TableCore core;

    LiveTable(
            ClientSettings settings,
            Subscribe what,
            Downstream<Map<String, Record>> downstream,
            Consumer<LivePublication<?>> onEnd) {
        super(settings, downstream, onEnd);
        this.listener = what.listener();
        this.core = new TableCore(what, settings.window(), settings.plan("/v1/subscribe"), settings.random(), this);
        connected(core);
    }

    @Override
    PublisherCore core() {
        return core;
    }

    @Override
    public void later(Runnable task) {
        post(task);
    }

    @Override
    public SubscriptionListener listener() {
        return isStopped() ? SubscriptionListener.NONE : listener;
    }
}
