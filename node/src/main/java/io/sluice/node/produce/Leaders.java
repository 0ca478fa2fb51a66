/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.leadership.ClusterView;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;

/** Finds the way to the leader of a partition: on this node, or over the broker link. Thread-safe. */
public final class Leaders {

    /** A leader, wherever it is. Its stages never fail. */
    record Leader(
            Function<RemoteAppends.Append, CompletionStage<AppendResult>> appends,
            Function<ProducerLookup, CompletionStage<ProducerLookup.Result>> lookups) {
        ProduceRequest.Writer writer() {
            return ProduceRequest.Writer.of(PartitionSink.through(appends));
        }
    }

    private final ClusterView node;
    private final ProducerLookups lookups;
    private final RemoteAppends link;
    private final Executor executor;

    /** @param executor continues after the link's results: the link's one thread also carries the replication */
    public Leaders(ClusterView node, ProducerLookups lookups, RemoteAppends link, Executor executor) {

        this.node = node;
        this.lookups = lookups;
        this.link = link;

        this.executor = executor;
    }

    /** @throws ProduceException if the partition does not exist, or has no leader */
    Leader of(TopicInfo topic, int partition) {
        UnknownPartitionException.check(topic, partition);
        PartitionHandle here = node.leader(topic.id(), partition);
        if (here != null) {
            return new Leader(append -> append.to(here), lookup -> lookups.answer(here, lookup));
        }
        int broker = otherLeader(topic, partition);

        ReplicaKey key = new ReplicaKey(topic.id(), partition);
        return new Leader(
                append -> link.append(broker, key, append).thenApplyAsync(result -> result, executor),
                lookup -> link.lookUp(broker, key, lookup).thenApplyAsync(result -> result, executor));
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
}
