/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.share.ShareResponse;
import io.sluice.actors.share.Suspect;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RangeReader;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Matches the waiting workers of a topic with the partitions that have records, both in turn. A new record wakes one worker, however many wait. Guarded by the {@link SharedMember}.
 *
 * <pre>
 *                       a worker waits
 *   starting --> ready ---------------> acquiring -------------> awaiting
 *                 ^                                                 | records are available
 *                 +-------------------------------------------------+
 * </pre>
 */
final class MemberTopic {
    private static final int AWAIT_MS = 30_000;

    /** How long new workers wait for a partition without a leader. An election ends sooner. */
    private static final int LEADERLESS_MS = 10_000;

    /** A partition that the member is assigned. */
    static final class Partition {
        final ShareKey key;
        final PartitionName name;
        final RangeReader reader;

        /** Its batches expand so much that only one is locked at a time. */
        volatile boolean highlyCompressed;

        /** When unreadable records may be logged again. */
        volatile long nextWarningMs = Long.MIN_VALUE;

        private CompletableFuture<ShareResponse.Done> awaiting;

        Partition(ShareKey key, PartitionName name, RangeReader reader) {
            this.key = key;
            this.name = name;
            this.reader = reader;
        }
    }

    final UUID id;
    final String name;
    final long sinceMs;

    /** Every partition with a leader has a start offset, so the group gets all records that are written to it from now on. */
    final CompletableFuture<Void> started = new CompletableFuture<>();

    private final SharedMember member;
    private final Queues queues;
    private final int initialPartitions;
    private final Map<Integer, Partition> partitions = new HashMap<>();
    private final Deque<Partition> ready = new ArrayDeque<>();
    private final Set<PendingFetch> waiting = new LinkedHashSet<>();
    private final Set<Integer> unstarted = new LinkedHashSet<>();
    private int workers;
    private long keepUntilMs;
    private SubscriptionException ended;

    /** Why a partition last refused to start, such as a limit of its leader; null if none has said why. */
    String refusal;

    MemberTopic(SharedMember member, TopicInfo topic) {
        this.member = member;
        this.queues = member.queues;
        this.id = topic.id();
        this.name = topic.name();
        this.initialPartitions = topic.partitions().size();
        IntStream.range(0, initialPartitions).forEach(unstarted::add);
        this.sinceMs = queues.timers.nowMs();
        this.keepUntilMs = sinceMs;
    }

    void enter() {
        workers++;
    }

    void leave(int keepMs) {
        workers--;
        keepUntilMs = Math.max(keepUntilMs, queues.timers.nowMs() + keepMs);
    }

    boolean isUnused() {
        return workers == 0 && queues.timers.nowMs() >= keepUntilMs;
    }

    boolean isDeleted() {
        return queues.node.metadata().topic(id).isEmpty();
    }

    boolean isAssigned() {
        return partitions.size() >= initialPartitions;
    }

    /** The member has all partitions of its topics, so it never loses one. */
    void assign(List<Integer> assigned) {
        for (int number : assigned) {
            if (!partitions.containsKey(number)) {
                PartitionName named = new PartitionName(name, number);
                var partition = new Partition(
                        new ShareKey(member.group, id, number),
                        named,
                        queues.node.subscriptions().reader(id, named));
                partitions.put(number, partition);
                start(partition);
            }
        }
    }

    /** The first acquisition fixes the start offset, even if it asks for nothing. The member ends the topic if this takes too long. */
    private void start(Partition partition) {
        member.on(queues.ask(ShareRequest.Acquire.nothing(partition.key)), answer -> {
            if (answer.isRetriable() || answer.error() == ErrorCode.UNKNOWN_TOPIC_ID) {
                refusal = answer.message() == null ? refusal : answer.message();
                later(() -> start(partition));
                return;
            }
            unstarted.remove(partition.name.partition());
            startIfReady();
            ready(partition);
        });
    }

    /** Partitions that stay without a leader must not keep workers from the others. */
    void startIfReady() {
        boolean mayLeaveOut = unstarted.size() < initialPartitions && queues.timers.nowMs() - sinceMs >= LEADERLESS_MS;
        if (unstarted.stream()
                .allMatch(number ->
                        mayLeaveOut && queues.node.leadership(id, number).brokerId() < 0)) {
            started.complete(null);
        }
    }

    void offer(PendingFetch fetch) {
        if (fetch.acquiring || fetch.result.isDone()) {
            return;
        }
        if (ended != null) {
            fetch.fail(ended);
        } else if (ready.isEmpty()) {
            waiting.add(fetch);
        } else {
            acquire(ready.remove(), fetch);
        }
    }

    void remove(PendingFetch fetch) {
        waiting.remove(fetch);
    }

    private void ready(Partition partition) {
        if (waiting.isEmpty()) {
            ready.add(partition);
        } else {
            acquire(partition, waiting.iterator().next());
        }
    }

    private void acquire(Partition partition, PendingFetch fetch) {
        fetch.dequeue();
        fetch.acquiring = true;
        fetch.worker.mayHold(partition.key);
        var request = new ShareRequest.Acquire(
                partition.key,
                fetch.worker.owner(),
                fetch.maxRecords,
                partition.highlyCompressed ? 1 : fetch.maxBytes,
                fetch.lockMs,
                fetch.worker.holdings.takesSuspects());
        member.on(queues.ask(request), answer -> acquired(partition, fetch, answer));
    }

    private void acquired(Partition partition, PendingFetch fetch, ShareResponse.Acquired answer) {
        fetch.acquiring = false;
        if (answer.error() == ErrorCode.NONE) {
            fetch.worker.holdings.acquired(partition.key, answer.ranges(), answer.suspect(), answer.lockMs());
        }
        if (!answer.ranges().isEmpty()) {
            fetch.result.complete(new PendingFetch.Granted(partition, answer));
        } else if (fetch.withdrawn || answer.suspect() == Suspect.WAITS) {
            fetch.result.complete(null);
        } else if (answer.error() == ErrorCode.NONE
                || answer.isRetriable()
                || answer.error() == ErrorCode.UNKNOWN_TOPIC_ID
                || isDeleted()) {
            member.offer(fetch);
        } else {
            fetch.fail(new SubscriptionException(
                    SubscriptionException.Code.READ_FAILED,
                    "could not lock records of " + partition.name + ": "
                            + (answer.message() == null ? answer.error() : answer.message())));
        }
        if (answer.error() != ErrorCode.NONE) {
            later(() -> ready(partition));
        } else if (answer.suspect() == Suspect.WAITS && waiting.isEmpty()) {
            // The worker must come here first when it holds nothing, or other partitions would keep it busy for ever.
            ready.addFirst(partition);
        } else if (ended == null) {
            await(partition);
        }
    }

    private void await(Partition partition) {
        partition.awaiting = queues.shares.ask(new ShareRequest.Await(partition.key), AWAIT_MS);
        member.on(partition.awaiting, answer -> {
            if (answer.error() == ErrorCode.NONE) {
                ready(partition);
            } else {
                partition.reader.forget();
                later(() -> ready(partition));
            }
        });
    }

    private void later(Runnable action) {
        queues.timers.after(Queues.RETRY_MS, () -> {
            synchronized (member) {
                if (ended == null && isDeleted()) {
                    member.heartbeat();
                }
                if (ended == null) {
                    action.run();
                }
            }
        });
    }

    void end(SubscriptionException reason) {
        ended = reason;
        started.completeExceptionally(reason);
        List.copyOf(waiting).forEach(fetch -> fetch.fail(reason));
        for (Partition partition : partitions.values()) {
            partition.reader.forget();
            if (partition.awaiting != null) {
                partition.awaiting.cancel(false);
            }
        }
    }
}
