/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.share;

import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareRequest;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.Reason;
import io.sluice.queues.worker.Ack;
import io.sluice.queues.worker.Timers;
import io.sluice.queues.worker.Worker;
import io.sluice.security.identity.UserText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * One connection's worker in a share group. It locks many records at a time while few of them match, but keeps only
 * {@link #PREFETCH} messages. Its state belongs to the connection's thread.
 */
final class Member implements SharedSubscription {
    /** The most messages that wait for the connection. */
    static final int PREFETCH = 10;

    /** The most messages without a result. A client that acknowledges nothing must not use up the locks of a partition. */
    static final int LEASES_MAX = 100;

    /** A third of the shortest lock. Messages go back to the group if the connection takes none between two ticks. */
    private static final int TICK_MS = 333;

    private final SharedSubscriptions all;
    private final ShareGroup group;
    private final Subscriber subscriber;
    private final Timers timers;
    private final List<LockedBatch> batches = new ArrayList<>();
    private Worker worker;

    /** The only batch that may have unsent messages; null if none has. */
    private LockedBatch prefetched;

    private int takeRecords = PREFETCH;
    private int leases;
    private boolean started;
    private boolean closed;
    private boolean wanted;
    private boolean taking;
    private boolean progressed;
    private boolean flushing;
    private boolean ticking;

    Member(SharedSubscriptions all, ShareGroup group, Subscriber subscriber) {
        this.all = all;
        this.group = group;
        this.subscriber = subscriber;
        this.timers = group.queues.timers();
    }

    void join() {
        Optional<Reason> denial = group.denial(subscriber.access());
        if (denial.isPresent()) {
            subscriber.execute(() -> fail(denial.get()));
            return;
        }
        group.prepareTopics()
                .thenComposeAsync(created -> open(), subscriber)
                .whenCompleteAsync((ready, failure) -> joined(failure), subscriber);
    }

    private CompletionStage<Void> open() {
        if (closed) {
            return CompletableFuture.completedFuture(null);
        }
        worker = group.open();
        return worker.started().thenCompose(nothing -> group.configure());
    }

    private void joined(Throwable failure) {
        if (failure != null) {
            fail(ShareGroup.reason(failure));
        } else if (!closed && hasSameTopics()) {
            started = true;
            subscriber.started().accept(Reason.SUCCESS);
            take();
        }
    }

    /** May be called on any thread. */
    void topicsChanged() {
        subscriber.execute(this::hasSameTopics);
    }

    /** A worker keeps the topics that it has started with, so the client has to join again. */
    private boolean hasSameTopics() {
        Optional<Reason> change = group.change();
        change.ifPresent(this::fail);
        return change.isEmpty();
    }

    @Override
    public Lease poll() {
        wanted = closed || prefetched == null || leases >= LEASES_MAX;
        if (wanted) {
            take();
            return null;
        }
        LockedBatch batch = prefetched;
        StoredMessage message = batch.lease();
        prefetched = batch.hasUnsent() ? batch : null;
        progressed = true;
        leases++;
        return new Leased(batch, message);
    }

    private void take() {
        if (!started || closed || !wanted || taking || prefetched != null || leases >= LEASES_MAX) {
            return;
        }
        taking = true;
        worker.take(takeRecords, Worker.MAX_BYTES, ShareRequest.GROUP_LOCK)
                .thenApplyAsync(found -> found.map(group::batch), timers)
                .whenCompleteAsync(this::taken, subscriber);
    }

    private void taken(Optional<LockedBatch> found, Throwable failure) {
        taking = false;
        if (failure != null) {
            fail(ShareGroup.reason(failure));
        } else if (!closed && !group.allows(subscriber.access())) {
            fail(group.denial(subscriber.access()).orElse(Reason.of(Reason.NOT_AUTHORIZED)));
        } else if (!closed) {
            found.ifPresent(this::hold);
            proceed();
        }
    }

    private void hold(LockedBatch batch) {
        worker.sent();
        worker.drained(); // The connection counts what it sends, and the rest goes back within a tick.
        all.skipped.add(batch.records - batch.matches);
        int forPrefetch = batch.records * PREFETCH / Math.max(1, batch.matches);
        takeRecords = Math.min(forPrefetch, Worker.MAX_RECORDS);
        batches.add(batch);
        prefetched = batch;
        progressed = true;
        keep(PREFETCH);
        flush();
        scheduleTick();
    }

    private void proceed() {
        if (!closed && wanted && prefetched != null && leases < LEASES_MAX) {
            wanted = false;
            subscriber.available().run();
        } else {
            take();
        }
    }

    /** Returns the other unsent messages to the group. This does not count as a delivery. */
    private void keep(int messages) {
        if (prefetched == null) {
            return;
        }
        List<AcquiredRange> rest = prefetched.trim(messages);
        if (!rest.isEmpty()) {
            all.returned.add(rest.size());
            worker.undo(prefetched.key, rest);
        }
        prefetched = prefetched.hasUnsent() ? prefetched : null;
    }

    private void settle(LockedBatch batch, long offset, Acknowledgement.Type result) {
        if (closed || !batch.settle(offset, result)) {
            return;
        }
        leases--;
        if (!flushing) {
            flushing = true;
            subscriber.execute(() -> {
                flushing = false;
                flush();
                proceed();
            });
        }
    }

    /** A result that is not confirmed needs no retry: its message is delivered again. */
    private void flush() {
        for (LockedBatch batch : batches) {
            Ack ack = batch.takeResults();
            if (ack != null) {
                CompletableFuture<?> unused = worker.acknowledge(ack).thenAccept(answer -> {
                    if (answer.error() != ErrorCode.NONE) {
                        all.unconfirmed.increment();
                    }
                });
            }
        }
        batches.removeIf(LockedBatch::isFinished);
    }

    private void scheduleTick() {
        if (!ticking && !batches.isEmpty()) {
            ticking = true;
            timers.after(TICK_MS, () -> subscriber.execute(this::tick));
        }
    }

    private void tick() {
        ticking = false;
        if (!progressed) {
            keep(0);
        }
        progressed = false;
        long nowMs = timers.nowMs();
        batches.forEach(batch -> batch.renewIfDue(nowMs));
        flush();
        scheduleTick();
    }

    private void fail(Reason reason) {
        if (closed) {
            return;
        }
        close();
        if (started) {
            group.warn(
                    "MQTT member " + reason.code(),
                    () -> "loses the MQTT client " + UserText.quoted(subscriber.clientId()) + ": " + reason.text());
        }
        (started ? subscriber.failed() : subscriber.started()).accept(reason);
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        all.left(this);
        if (worker != null) {
            keep(0);
            flush();
            batches.clear();
            worker.close();
        }
    }

    private final class Leased implements Lease {
        private final LockedBatch batch;
        private final long offset;
        private StoredMessage message;

        Leased(LockedBatch batch, StoredMessage message) {
            this.batch = batch;
            this.offset = message.offset();
            this.message = message;
        }

        @Override
        public StoredMessage message() {
            return message;
        }

        @Override
        public void dropMessage() {
            message = null;
        }

        @Override
        public void accept() {
            settle(batch, offset, Acknowledgement.Type.ACCEPT);
        }

        @Override
        public void reject() {
            settle(batch, offset, Acknowledgement.Type.REJECT);
        }

        @Override
        public void release() {
            settle(batch, offset, Acknowledgement.Type.RELEASE);
        }
    }
}
