/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.Map;
import java.util.function.Consumer;

/** Carries out what a {@link QueryCore} decides. */
final class LiveQuery extends LivePublication<Row> implements QueryCore.Output {
    private final QueryCore core;

    LiveQuery(
            ClientSettings settings,
            Map<String, Object> request,
            Downstream<Row> downstream,
            Consumer<LivePublication<?>> onEnd) {
        super(settings, downstream, onEnd);
        this.core = new QueryCore(request, settings.window(), settings.plan("/v1/subscribe"), this);
        connected(core);
    }

    @Override
    PublisherCore core() {
        return core;
    }
}
