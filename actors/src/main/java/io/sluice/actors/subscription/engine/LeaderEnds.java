/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionDirectory;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.PartitionRead;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SubscribedPartition;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionException.Code;
import io.sluice.actors.subscription.SubscriptionSettings;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Asks leaders where their partitions end. A follower's end may be before records that are already acknowledged. Thread-safe. */
final class LeaderEnds {
    private final PartitionDirectory directory;
    private final RemoteLogs remote;
    private final Executor later;

    LeaderEnds(PartitionDirectory directory, RemoteLogs remote, Executor executor) {
        this.directory = directory;
        this.remote = remote;
        this.later = CompletableFuture.delayedExecutor(
                SubscriptionSettings.LOOKUP_INTERVAL.toMillis(), TimeUnit.MILLISECONDS, executor);
    }

    /** @param wanted a missing leader is waited for only while this holds */
    CompletionStage<Positions> of(List<SubscribedPartition> partitions, Isolation isolation, BooleanSupplier wanted) {
        Map<PartitionName, Long> ends = new ConcurrentHashMap<>();
        return CompletableFuture.allOf(partitions.stream()
                        .map(partition -> find(partition, isolation, wanted, 0)
                                .thenAccept(end -> ends.put(partition.name(), end)))
                        .toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> Positions.of(ends).ofTopics(SubscribedPartition.topicIds(partitions)));
    }

    private CompletableFuture<Long> find(
            SubscribedPartition partition, Isolation isolation, BooleanSupplier wanted, int attempt) {
        return ask(partition, isolation).thenCompose(end -> {
            if (end != null) {
                return CompletableFuture.completedFuture(end);
            } else if (!directory.exists(partition.topicId())) {
                throw new SubscriptionException(
                        Code.TOPIC_DELETED, "topic '" + partition.name().topic() + "' was deleted");
            } else if (attempt == SubscriptionSettings.MAX_LOOKUPS || !wanted.getAsBoolean()) {
                throw new SubscriptionException(
                        Code.LEADER_NOT_AVAILABLE,
                        "no leader of " + partition.name() + " was available to tell where it ends");
            }
            return CompletableFuture.completedFuture(attempt + 1)
                    .thenComposeAsync(next -> find(partition, isolation, wanted, next), later);
        });
    }

    /**
     * The result of a read at an offset that a follower has not reached. Only the leader can tell a follower that lags from a log that has become shorter.
     */
    CompletionStage<PartitionRead> check(SubscribedPartition partition, Isolation isolation, long offset) {
        ReplicaKey key = new ReplicaKey(partition.topicId(), partition.name().partition());
        int leader = directory.leader(key.topicId(), key.partition()).broker();
        if (leader == SubscriptionException.NO_BROKER) {
            return CompletableFuture.completedFuture(PartitionRead.Moved.INSTANCE);
        }
        // Only a read of some bytes makes the leader confirm its epoch before it denies an offset.
        return remote.ask(leader, new RemoteLogs.Read(key, isolation.bound(), offset, 1))
                .thenApply(answer -> {
                    answer.release().run();
                    if (offset <= answer.logEndOffset()) {
                        return PartitionRead.Batches.NOTHING_NEW;
                    }
                    return answer.error() == ErrorCode.OFFSET_OUT_OF_RANGE
                            ? new PartitionRead.BeyondEnd(answer.logEndOffset())
                            : PartitionRead.Moved.INSTANCE;
                });
    }

    /** Completes with null if nobody knows now. */
    private CompletableFuture<Long> ask(SubscribedPartition partition, Isolation isolation) {
        ReplicaKey key = new ReplicaKey(partition.topicId(), partition.name().partition());
        PartitionHandle handle = directory.handle(key.topicId(), key.partition());
        if (handle != null && handle.leads()) {
            LogView view = handle.view();
            boolean known = !handle.isClosed() && handle.knowsWhatIsCommitted(view);
            return CompletableFuture.completedFuture(known ? view.end(isolation.bound()) : null);
        }
        PartitionDirectory.Leader leader = directory.leader(key.topicId(), key.partition());
        if (leader.broker() == SubscriptionException.NO_BROKER) {
            return CompletableFuture.completedFuture(null);
        }
        return remote.ask(
                        leader.broker(), new RemoteLogs.Read(key, isolation.bound(), RemoteLogs.Read.COMMITTED_END, 0))
                .thenApply(answer -> {
                    answer.release().run();
                    return answer.error() == ErrorCode.NONE ? answer.endOffset() : null;
                });
    }
}
