/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.cluster.Node;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.log.ErrorCode;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;

/** Finds the way to the leader of a partition: on this node, over the broker link, or as an older release expects it. Thread-safe. */
public final class Leaders {
    /** Reaches leaders whose release takes no appends over the broker link. They exist only during an upgrade. */
    @FunctionalInterface
    public interface Older {
        /** Empty if that broker can't be reached. */
        Optional<PartitionSink> leader(int broker, String topic, int partition);
    }

    private final Node node;
    private final RemoteAppends link;
    private final IntPredicate isOlder;
    private volatile Older older = (broker, topic, partition) -> Optional.empty();

    /** @param executor continues after the link's results: the link's one thread also carries the replication */
    public Leaders(Node node, RemoteAppends link, IntPredicate isOlder, Executor executor) {
        this.node = node;
        this.link =
                (broker, key, append) -> link.append(broker, key, append).thenApplyAsync(result -> result, executor);
        this.isOlder = isOlder;
    }

    public void reachOlder(Older way) {
        older = way;
    }

    /** @throws ProduceException if the partition does not exist, or has no leader that can be reached */
    PartitionSink of(TopicInfo topic, int partition) {
        UnknownPartitionException.check(topic, partition);
        PartitionHandle here = node.leader(topic.id(), partition);
        if (here != null) {
            return PartitionSink.of(here);
        }
        int broker = node.leadership(topic.id(), partition).brokerId();
        if (broker < 0 || broker == node.id()) {
            throw new ProduceException(
                    ErrorCode.LEADER_NOT_AVAILABLE,
                    "Nobody leads " + topic.name() + "-" + partition + " now: try again.");
        } else if (!isOlder.test(broker)) {
            return PartitionSink.of(link, broker, new ReplicaKey(topic.id(), partition));
        }
        return older.leader(broker, topic.name(), partition)
                .orElseThrow(
                        () -> new ProduceException(
                                ErrorCode.LEADER_NOT_AVAILABLE,
                                "Node " + broker + " leads " + topic.name() + "-" + partition
                                        + ". Its release takes forwarded records only over HTTP, which one of the two nodes does not serve: upgrade it."));
    }
}
