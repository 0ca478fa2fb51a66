/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.sluice.actors.share.AcquiredRange;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.core.Holdings;
import io.sluice.actors.subscription.AnswerMemory;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.log.ErrorCode;
import io.sluice.security.identity.UserText;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One subscription, stream or lease of a queue. It owns the locks of the records that it takes. Thread-safe. */
public final class Worker {
    /** The most records of one {@link #take}. */
    public static final int MAX_RECORDS = 1000;

    /** The most stored bytes of one {@link #take}; a single batch may exceed it. */
    public static final int MAX_BYTES = 256 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
    private static final int WARNING_INTERVAL_MS = 10_000;

    /** How long a worker pauses whose next record has found no memory. */
    private static final int STARVED_MS = 500;

    private final UUID owner = UUID.randomUUID();
    private final Queues queues;
    private final SharedMember member;
    private final SharedMember.Registration registration;
    private final boolean autoAccept;
    private final RecordDecoder decoder;
    private final Set<ShareKey> partitions = ConcurrentHashMap.newKeySet();
    final Holdings holdings;
    private final CompletableFuture<Void> evicted = new CompletableFuture<>();
    private final AnswerMemory.Hold memory;

    /** A worker that has acknowledged a record is preferred when memory is short. */
    private volatile boolean proven;

    private PendingFetch fetch;
    private long starvedUntilMs;

    /** Goes on with a take that waits until this worker holds nothing; null if none does. */
    private Runnable parked;

    private Runnable cancelTimer = () -> {};

    /** The latest acquisition, until its records go to the client; otherwise null. */
    private volatile PendingFetch.Granted unsent;

    /** The acquisition that is sent, until the socket has taken all its records; otherwise null. */
    private volatile PendingFetch.Granted undrained;

    /** The first offset of {@link #undrained} whose record the socket has not taken in full. */
    private volatile long firstUndrained;

    private boolean isSweeping;
    private boolean interrupted;
    private boolean closed;
    private CompletableFuture<?> taking = CompletableFuture.completedFuture(null);
    private CompletableFuture<?> acknowledging = CompletableFuture.completedFuture(null);

    Worker(
            Queues queues,
            SharedMember member,
            SharedMember.Registration registration,
            boolean autoAccept,
            RecordDecoder decoder) {
        this.queues = queues;
        this.holdings = new Holdings(queues.timers::nowMs);
        this.memory = queues.memory.answers().new Hold(() -> queues.timers.execute(this::evict));
        this.starvedUntilMs = queues.timers.nowMs();
        this.member = member;
        this.registration = registration;
        this.autoAccept = autoAccept;
        this.decoder = decoder;
    }

    public UUID owner() {
        return owner;
    }

    void mayHold(ShareKey partition) {
        partitions.add(partition);
    }

    /** Completes when the group reads all topics of this worker. Fails with a {@link SubscriptionException}. */
    public CompletionStage<Void> started() {
        return CompletableFuture.allOf(registration.topics().stream()
                        .map(topic -> topic.started)
                        .toArray(CompletableFuture<?>[]::new))
                .whenCompleteAsync((nothing, failure) -> {}, queues.timers);
    }

    /**
     * Waits for records and locks them. One call at a time, and call {@link #sent} and {@link #drained} before the next.
     *
     * @return empty after {@link #interrupt} or {@link #close}; fails with a {@link SubscriptionException}
     */
    public synchronized CompletionStage<Optional<Deliveries>> take(long maxRecords, long maxBytes, int lockMs) {
        var result = new CompletableFuture<Optional<Deliveries>>();
        taking = result.thenRun(() -> {});
        interrupted = false;
        attempt((int) Math.min(maxRecords, MAX_RECORDS), (int) Math.min(maxBytes, MAX_BYTES), lockMs, result);
        return result;
    }

    private synchronized void attempt(
            int maxRecords, int maxBytes, int lockMs, CompletableFuture<Optional<Deliveries>> result) {
        if (interrupted || closed) {
            queues.timers.execute(() -> result.complete(Optional.empty()));
            return;
        }
        long waitMs = Math.max(holdings.waitMs(), starvedUntilMs - queues.timers.nowMs());
        if (waitMs > 0) {
            parked = () -> attempt(maxRecords, maxBytes, lockMs, result);
            cancelTimer = queues.timers.after(waitMs, this::unpark);
            return;
        }
        fetch = new PendingFetch(this, registration.topics(), maxRecords, maxBytes, lockMs);
        member.offer(fetch);
        CompletableFuture<?> unused = fetch.result
                .thenComposeAsync(this::read, queues.timers)
                .whenCompleteAsync(
                        (found, failure) -> {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                            } else if (found.isPresent()) {
                                result.complete(found);
                            } else {
                                memory.release();
                                attempt(maxRecords, maxBytes, lockMs, result);
                            }
                        },
                        queues.timers);
    }

    private synchronized void unpark() {
        Runnable waiting = parked;
        parked = null;
        if (waiting != null) {
            cancelTimer.run();
            waiting.run();
        }
    }

    private CompletionStage<Optional<Deliveries>> read(PendingFetch.Granted granted) {
        if (granted == null) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        unsent = granted;
        sweepAfter(granted.acquired().lockMs());
        MemberTopic.Partition partition = granted.partition();
        var locked = new LockedRecords(granted.acquired().ranges(), autoAccept, bytes -> memory.tryTake(bytes, proven));
        return fill(locked, partition)
                .thenCompose(nothing -> settle(locked, partition))
                .thenApply(deliverable -> deliverable && !locked.records.isEmpty()
                        ? Optional.of(new Deliveries(
                                partition.name, granted.acquired().lockMs(), locked.records, locked.counts))
                        : Optional.empty());
    }

    /** A stalled worker never looks at its holdings, and would keep the expired ones outside the readers' budget. */
    private synchronized void sweepAfter(int lockMs) {
        if (!isSweeping) {
            isSweeping = true;
            queues.timers.after(lockMs, () -> sweep(lockMs));
        }
    }

    private synchronized void sweep(int lockMs) {
        isSweeping = false;
        if (!holdings.isEmpty() && !closed) {
            sweepAfter(lockMs);
        }
    }

    private CompletionStage<Void> fill(LockedRecords locked, MemberTopic.Partition partition) {
        return partition
                .reader
                .decodedAt(locked.nextOffset(), decoder)
                .thenAcceptAsync(locked::add, queues.timers)
                .exceptionallyCompose(failure -> {
                    if (!SubscriptionException.isUndecodable(failure)) {
                        return CompletableFuture.failedFuture(failure);
                    }
                    // Closing would undo the delivery, and the record would block the queue for ever.
                    locked.releaseUnreadable();
                    warnUnreadable(partition, failure.getCause());
                    return CompletableFuture.completedFuture(null);
                })
                .thenComposeAsync(
                        nothing ->
                                locked.isComplete() ? CompletableFuture.completedFuture(null) : fill(locked, partition),
                        queues.timers);
    }

    private void warnUnreadable(MemberTopic.Partition partition, Throwable cause) {
        long nowMs = queues.timers.nowMs();
        if (nowMs >= partition.nextWarningMs) {
            partition.nextWarningMs = nowMs + WARNING_INTERVAL_MS;
            LOG.warn(
                    "Queue {} rejects unreadable records at its delivery limit: {}",
                    UserText.quoted(member.group),
                    cause.getMessage());
        }
    }

    /** Returns whether the records may be delivered. */
    private synchronized CompletionStage<Boolean> settle(LockedRecords locked, MemberTopic.Partition partition) {
        if (!locked.overflow.isEmpty()) {
            if (locked.isInflated()) {
                partition.highlyCompressed = true;
            } else if (locked.records.isEmpty()) {
                starvedUntilMs = queues.timers.nowMs() + STARVED_MS;
            }
            undo(partition.key, locked.overflow);
        }
        if (closed || locked.settled.isEmpty()) {
            return CompletableFuture.completedFuture(!closed);
        }
        holdings.acknowledged(partition.key, locked.settled);
        return queues.ask(new ShareRequest.Acknowledge(partition.key, owner, locked.settled))
                .thenApply(answer -> !autoAccept || answer.error() == ErrorCode.NONE);
    }

    /** The records of the latest {@link #take} go to the client, so their delivery counts from now on. */
    public void sent() {
        firstUndrained = 0;
        undrained = unsent;
        unsent = null;
    }

    /** The socket has taken the records that were {@link #sent} up to this one, so a program may have got them. */
    public void drainedThrough(long offset) {
        firstUndrained = offset + 1;
    }

    /** The socket has taken the records that were {@link #sent}, so they need no memory any more. */
    public void drained() {
        undrained = null;
        if (unsent == null) {
            memory.release();
        }
    }

    /** Completes if the worker was closed because it has stalled with memory that others need. Cut its connection then. */
    public CompletionStage<Void> evicted() {
        return evicted;
    }

    /** The cause with which the stream of an {@link #evicted} worker fails. */
    public static SubscriptionException eviction() {
        return new SubscriptionException(
                SubscriptionException.Code.EVICTED,
                "the worker has stalled, and others need its memory (sluice.subscription.memory.bytes)");
    }

    /** No program has got the records that the socket has not taken. The others count, because one may have stalled it. */
    private void evict() {
        PendingFetch.Granted stuck = undrained;
        long first = firstUndrained;
        if (stuck != null) {
            undo(
                    stuck.partition().key,
                    stuck.acquired().ranges().stream()
                            .filter(range -> range.last() >= first)
                            .map(range -> new AcquiredRange(
                                    Math.max(first, range.first()), range.last(), range.deliveryCount()))
                            .toList());
        }
        close();
        evicted.complete(null);
    }

    /** Ends a waiting {@link #take}. It still returns records that are already being locked. */
    public synchronized void interrupt() {
        interrupted = true;
        if (fetch != null) {
            member.withdraw(fetch);
        }
        unpark();
    }

    /** Applies all ranges or none. The result never fails. */
    public synchronized CompletableFuture<ShareResponse.Done> acknowledge(Ack ack) {
        for (MemberTopic topic : registration.topics()) {
            ShareKey key = new ShareKey(member.group, topic.id, ack.partition().partition());
            if (!closed && topic.name.equals(ack.partition().topic()) && partitions.contains(key)) {
                var answer = queues.ask(new ShareRequest.Acknowledge(key, owner, ack.ranges()));
                acknowledging = CompletableFuture.allOf(acknowledging, answer);
                acknowledged(key, ack);
                return answer;
            }
        }
        return CompletableFuture.completedFuture(new ShareResponse.Done(ErrorCode.INVALID_RECORD_STATE, null));
    }

    /** The records of an acknowledgement have their outcome. Call this if it was not sent with {@link #acknowledge}. */
    public void acknowledged(ShareKey key, Ack ack) {
        proven = true;
        holdings.acknowledged(key, ack.ranges());
        unpark();
    }

    /** Releases the records that are not settled. Their deliveries count, unless they were never {@link #sent}. */
    public void close() {
        close(false);
    }

    /** @param restUnused whether the client says that no program has got the records that are not settled */
    public synchronized void close(boolean restUnused) {
        if (closed) {
            return;
        }
        closed = true;
        interrupt();
        CompletableFuture<?> unused = CompletableFuture.allOf(taking, acknowledging)
                .exceptionally(failure -> null)
                .thenComposeAsync(idle -> release(restUnused), queues.timers)
                .whenCompleteAsync((released, failure) -> leave(0), queues.timers);
    }

    private CompletableFuture<Void> release(boolean unused) {
        PendingFetch.Granted last = unsent;
        if (last != null) {
            undo(last.partition().key, last.acquired().ranges());
        }
        return CompletableFuture.allOf(partitions.stream()
                .map(key -> queues.ask(new ShareRequest.Release(key, owner, unused)))
                .toArray(CompletableFuture<?>[]::new));
    }

    /** Returns records that no client has got, so that their deliveries do not count. */
    public void undo(ShareKey key, List<AcquiredRange> ranges) {
        CompletableFuture<?> unused = queues.ask(new ShareRequest.Undo(key, owner, ranges));
        holdings.returned(key, ranges);
        unpark();
    }

    /** Ends the worker but keeps its locks, and keeps the member in the group for a while. */
    public synchronized void detach(int keepMs) {
        if (!closed) {
            closed = true;
            leave(keepMs);
        }
    }

    private void leave(int keepMs) {
        memory.release();
        member.leave(registration, keepMs);
        queues.workerLeft();
    }
}
