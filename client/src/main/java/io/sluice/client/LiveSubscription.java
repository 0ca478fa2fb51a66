/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Carries out what a {@link SubscriptionCore} decides, and has the timer of its commits. */
final class LiveSubscription extends LivePublication<Record> implements SubscriptionOutput {
    private final Subscribe what;
    private final SubscriptionCore core;
    private final Queue<Positions> confirmations = new ConcurrentLinkedQueue<>();
    private ScheduledFuture<?> commits;

    /** @param queue whether the group of {@code what} is a share group */
    LiveSubscription(
            ClientSettings settings,
            Subscribe what,
            boolean queue,
            Downstream<Record> downstream,
            Consumer<LivePublication<?>> onEnd) {
        super(settings, downstream, onEnd);
        this.what = what;
        this.core = new SubscriptionCore(what, queue, settings.window(), settings.plan("/v1/subscribe"), this);
        connected(core);
    }

    @Override
    PublisherCore core() {
        return core;
    }

    void commit(Positions processed) {
        if (!isOver()) {
            confirmations.add(processed);
            post(() -> confirmations().forEach(core::onCommit));
        }
    }

    @Override
    public List<Positions> confirmations() {
        return Stream.generate(confirmations::poll).takeWhile(Objects::nonNull).toList();
    }

    @Override
    SluiceException failure(String code, String message) {
        return new SluiceException(code, message, core.positions());
    }

    @Override
    void open() {
        long ms = what.commitEvery().toMillis();
        if (ms > 0) {
            commits =
                    settings.timer().scheduleAtFixedRate(() -> post(core::onCommitDue), ms, ms, TimeUnit.MILLISECONDS);
        }
        super.open();
    }

    @Override
    void onEnded() {
        stop(commits);
    }

    @Override
    public SubscriptionListener listener() {
        return isStopped() ? SubscriptionListener.NONE : what.listener();
    }
}
