/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.actors.replication.SetReduction;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.MetadataImage.Reassignment;
import io.sluice.log.ErrorCode;
import java.util.List;

/**
 * Lets partitions go on without replicas that are missing, one replica a version: they lose their vote, and are to have it again (docs/internals/replication.md, "Missing
 * replicas"). All partitions of a report change with one batch of records.
 */
final class Reductions {
    private static final SetReduction RULES = new SetReduction();

    private Reductions() {}

    static Decision<ErrorCode> decide(ClusterImage image, ControllerRequest.ReduceSets request) {

        Reassignments changes = new Reassignments(image);
        for (ControllerRequest.StandingReport report : request.reports()) {
            image.topic(report.topicId())
                    .filter(topic -> report.partition() >= 0
                            && report.partition() < topic.partitions().size())
                    .ifPresent(topic -> {
                        PartitionInfo partition = topic.partitions().get(report.partition());
                        if (partition.version() == report.version()) {
                            changes.put(topic, partition, next(partition, report));
                        }
                    });
        }
        return new Decision<>(changes.records(), ErrorCode.NONE);
    }

    private static PartitionInfo next(PartitionInfo partition, ControllerRequest.StandingReport report) {
        List<Integer> before = report.inForce() ? List.of() : partition.before();
        List<Integer> voters = RULES.next(partition.replicas(), before, report.standing(), report.missing());
        if (voters.equals(partition.replicas())) {
            return partition;
        }
        Reassignment wanted = partition.reassignment() == null
                ? new Reassignment(partition.replicas(), partition.replicas())
                : partition.reassignment();
        List<Integer> unwanted = partition.replicas().stream()
                .filter(broker -> !voters.contains(broker) && !wanted.to().contains(broker))
                .toList();
        return new PartitionInfo(
                partition.partition(),
                partition.group(),
                voters,
                partition.version() + 1,
                unwanted,
                wanted,
                partition.replicas());
    }
}
