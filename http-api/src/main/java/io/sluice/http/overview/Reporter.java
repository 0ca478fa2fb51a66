/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.overview;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import io.sluice.http.overview.NodeReport.Topic;
import io.sluice.http.topic.TierSizes;
import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.node.Node;
import io.sluice.node.directory.DiskSpace;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Makes this node's {@link NodeReport}. Callers that come while one is being made share it. Thread-safe. */
final class Reporter {
    /** A coordinator that never answers must not hold up all later reports. */
    private static final long TIMEOUT_SECONDS = 30;

    private final Node node;
    private final Executor blocking;
    private final GroupReporter groups;
    private CompletableFuture<NodeReport> report;

    Reporter(Node node, Executor blocking, InstantSource clock) {
        this.node = node;
        this.blocking = blocking;
        this.groups = new GroupReporter(node, blocking, clock);
    }

    synchronized CompletableFuture<NodeReport> report() {
        if (report == null || report.isDone()) {
            report = CompletableFuture.supplyAsync(this::topics, blocking)
                    .thenCombineAsync(
                            groups.report(),
                            (topics, found) -> new NodeReport(
                                    node.id(),
                                    topics,
                                    found.groups(),
                                    found.isComplete(),
                                    node.disk().map(DiskSpace::free).orElse(-1L)),
                            blocking)
                    .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        }
        return report.copy();
    }

    private Map<UUID, Topic> topics() {
        Map<UUID, Topic> topics = new HashMap<>();
        for (TopicInfo topic : node.metadata().topics().values()) {
            for (PartitionInfo partition : topic.partitions()) {
                PartitionHandle leader = node.leader(topic.id(), partition.partition());
                if (leader != null) {
                    LogView view = leader.view();
                    long end = view.highWatermark();
                    topics.merge(
                            topic.id(),
                            new Topic(
                                    1,
                                    OffsetJumps.between(view.logStartOffset(), end),
                                    end,
                                    view.sizeBytes(),
                                    TierSizes.of(view)),
                            Topic::plus);
                }
            }
        }
        return topics;
    }
}
