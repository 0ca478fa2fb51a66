/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.leadership.ClusterView;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntPredicate;

/** Finds the way to the leader of a partition: on this node, over the broker link, or as an older release expects it. Thread-safe. */
public final class Leaders {
    /** Reaches leaders whose release takes no appends over the broker link. They exist only during an upgrade. */
    @FunctionalInterface
    public interface Older {
        /** Empty if that broker can't be reached. */
        Optional<PartitionSink> leader(int broker, String topic, int partition);
    }

    /** A leader of this release, wherever it is. Its stages never fail. */
    record Leader(
            Function<RemoteAppends.Append, CompletionStage<AppendResult>> appends,
            Function<ProducerLookup, CompletionStage<ProducerLookup.Result>> lookups) {}

    private final ClusterView node;
    private final ProducerLookups lookups;
    private final RemoteAppends link;
    private final IntPredicate isOlder;
    private final BooleanSupplier anyOlder;
    private final Executor executor;
    private volatile Older older = (broker, topic, partition) -> Optional.empty();

    /** @param executor continues after the link's results: the link's one thread also carries the replication */
    public Leaders(
            ClusterView node,
            ProducerLookups lookups,
            RemoteAppends link,
            IntPredicate isOlder,
            BooleanSupplier anyOlder,
            Executor executor) {
        this.node = node;
        this.lookups = lookups;
        this.link = link;
        this.isOlder = isOlder;
        this.anyOlder = anyOlder;
        this.executor = executor;
    }

    public void reachOlder(Older way) {
        older = way;
    }

    /** Whether the cluster has a node of an older release. */
    boolean anyOlder() {
        return anyOlder.getAsBoolean();
    }

    /** @throws ProduceException if the partition does not exist, or has no leader that can be reached */
    PartitionSink of(TopicInfo topic, int partition) {
        return current(topic, partition)
                .map(leader -> PartitionSink.through(leader.appends()))
                .orElseGet(() -> older(topic, partition));
    }

    /**
     * Empty if the leader has an older release.
     *
     * @throws ProduceException if the partition does not exist, or has no leader
     */
    Optional<Leader> current(TopicInfo topic, int partition) {
        UnknownPartitionException.check(topic, partition);
        PartitionHandle here = node.leader(topic.id(), partition);
        if (here != null) {
            return Optional.of(new Leader(append -> append.to(here), lookup -> lookups.answer(here, lookup)));
        }
        int broker = otherLeader(topic, partition);
        if (isOlder.test(broker)) {
            return Optional.empty();
        }
        ReplicaKey key = new ReplicaKey(topic.id(), partition);
        return Optional.of(new Leader(
                append -> link.append(broker, key, append).thenApplyAsync(result -> result, executor),
                lookup -> link.lookUp(broker, key, lookup).thenApplyAsync(result -> result, executor)));
    }

    private int otherLeader(TopicInfo topic, int partition) {
        int broker = node.leadership(topic.id(), partition).brokerId();
        if (broker < 0 || broker == node.id()) {
            throw new ProduceException(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "Nobody leads " + topic.name() + "-" + partition + " now: try again.");
        }
        return broker;
    }

    /** For a leader that {@link #current} does not reach. */
    PartitionSink older(TopicInfo topic, int partition) {
        int broker = otherLeader(topic, partition);
        return older.leader(broker, topic.name(), partition)
                .orElseThrow(
                        () -> new ProduceException(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                "Node " + broker + " leads " + topic.name() + "-" + partition
                                        + ". Its release takes forwarded records only over HTTP, which one of the two nodes does not serve: upgrade it."));
    }
}
