/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.micrometer.core.instrument.Gauge;
import io.sluice.cluster.leadership.ReportedReplicas;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.cluster.metadata.Racks;
import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntBiFunction;

/** How the cluster looks from this node, as gauges from its opening on: a node that is cut off says so. Each is looked up when it is read. */
final class ClusterMetrics {
    private final RunningNode node;
    private final NodeParts parts;
    private final NodeHealth health;

    private ClusterMetrics(RunningNode node, NodeParts parts) {
        this.node = node;
        this.parts = parts;
        this.health = new NodeHealth(parts);
    }

    static void bind(RunningNode node, NodeParts parts) {
        ClusterMetrics metrics = new ClusterMetrics(node, parts);
        metrics.gauge(
                "node.ready",
                "1 if this node is ready for clients, 0 if not",
                m -> m.node.health().ready() ? 1 : 0);
        metrics.gauge(
                "disk.reserve",
                "bytes held back for starting and deleting on a full disk",
                m -> Math.toIntExact(m.parts.reserve.bytes()));
        metrics.gauge(
                "disk.free",
                "bytes that are free for the data folder",
                m -> m.node.disk().map(disk -> (double) disk.free()).orElse(Double.NaN));
        metrics.gauge(
                "disk.full",
                "1 while this node refuses and stops copying records for lack of space",
                m -> m.node.hasFullDisk(m.node.id()) ? 1 : 0);
        metrics.gauge(
                "disk.size",
                "bytes of the disk of the data folder",
                m -> m.node.disk().map(disk -> (double) disk.total()).orElse(Double.NaN));
        metrics.gauge(
                "cluster.brokers",
                "registered brokers",
                m -> m.parts.images.image().brokers().size());
        metrics.gauge(
                "cluster.brokers.seen",
                "brokers that this node can reach, including itself",
                m -> m.health.brokersSeen().size());
        metrics.gauge(
                "cluster.voters.seen", "voters that this node can reach, including itself", m -> m.health.votersSeen());
        metrics.gauge(
                "cluster.majority",
                "1 if this node can reach a majority of the voters, 0 if it is cut off",
                m -> m.health.seesMajority() ? 1 : 0);
        metrics.gauge(
                "partitions.leaderless",
                "partitions in the cluster whose leader this node does not know or can't reach",
                ClusterMetrics::leaderless);
        metrics.gauge(
                "partitions.under.replicated",
                "partitions led by this node that not all replicas follow",
                ClusterMetrics::underReplicated);
        metrics.gauge(
                "partitions.missing.replicas",
                "partitions in the cluster that run without a missing replica until it has caught up",
                m -> m.count((topic, partition) ->
                        partition.replicas().size() < partition.expected().size() ? 1 : 0));
        metrics.gauge(
                "partitions.sharing.racks",
                "partitions in the cluster with several replicas in one rack, although another rack has none",
                m -> Racks.sharing(m.parts.images.image()));
    }

    private int leaderless() {
        Set<Integer> seen = health.brokersSeen();
        return count((topic, partition) ->
                seen.contains(node.leadership(topic.id(), partition.partition()).brokerId()) ? 0 : 1);
    }

    private int underReplicated() {
        Set<Integer> live = node.liveBrokers();
        return count((topic, partition) -> {
            List<Integer> inSync = node.inSync(topic.id(), partition.partition());
            return inSync != null
                            && ReportedReplicas.of(partition, node.id(), live, inSync)
                                    .underReplicated()
                    ? 1
                    : 0;
        });
    }

    private int count(ToIntBiFunction<TopicInfo, PartitionInfo> which) {
        int count = 0;
        for (TopicInfo topic : parts.images.image().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                count += which.applyAsInt(topic, partition);
            }
        }
        return count;
    }

    private void gauge(String name, String description, ToDoubleFunction<ClusterMetrics> value) {
        Gauge.builder("sluice." + name, this, value)
                .description(description)
                .tag("node", Integer.toString(node.id()))
                .strongReference(true)
                .register(parts.options.metrics());
    }
}
