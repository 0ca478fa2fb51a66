/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.assignor.Endpoints;
import io.sluice.actors.group.assignor.TopologyPlan;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.ShareTopics;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.CopartitionGroup;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Stream;

/** Estimates the heap that the parts of a group use. A record is smaller than the estimate for its part. */
final class Sizes {
    static final int GROUP_BYTES = 1_500;
    private static final int TASK_BYTES = 120;
    private static final int SUBTOPOLOGY_BYTES = 800;
    private static final int PLANNED_TOPIC_BYTES = 300;
    private static final int MEMBER_BYTES = 600;
    private static final int NAME_BYTES = 80;
    private static final int TOPIC_BYTES = 150;
    private static final int PARTITION_BYTES = 50;

    private Sizes() {}

    static long of(EpochMember member) {
        return MEMBER_BYTES + of(member.id) + of(member.profile) + of(member.target) + of(member.current);
    }

    static long of(Current current) {
        return of(current.assigned()) + of(current.revoking());
    }

    static long of(PartitionSet partitions) {
        return (long) TOPIC_BYTES * partitions.byTopic().size() + (long) PARTITION_BYTES * partitions.size();
    }

    static long of(ShareTopics topics) {
        return of(topics.initializing()) + of(topics.initialized());
    }

    static long of(Profile profile) {
        long bytes = of(profile.instanceId())
                + of(profile.rackId())
                + of(profile.clientId())
                + of(profile.regex())
                + of(profile.topics())
                + of(profile.streams());
        if (profile.permitted() != null) {
            bytes += of(profile.permitted());
        }
        if (profile.classic() != null) {
            for (Protocol protocol : profile.classic().protocols()) {
                bytes += of(protocol.name()) + protocol.metadata().length();
            }
        }
        return bytes;
    }

    static long of(StreamsProfile profile) {
        if (profile == null) {
            return 0;
        }
        return of(profile.processId())
                + of(profile.tags())
                + (profile.endpoint() == null ? 0 : of(profile.endpoint().host()));
    }

    /** Includes its plan, except the tasks. */
    static long of(Topology topology) {
        long bytes = 0;
        for (Subtopology each : topology.subtopologies()) {
            bytes += SUBTOPOLOGY_BYTES
                    + of(each.id())
                    + of(each.sources())
                    + (long) PLANNED_TOPIC_BYTES * each.sources().size()
                    + of(each.repartitionSinks());
            bytes += each.repartitionSources().stream().mapToLong(Sizes::of).sum();
            bytes += each.changelogs().stream().mapToLong(Sizes::of).sum();
            for (CopartitionGroup group : each.copartitionGroups()) {
                bytes += TOPIC_BYTES
                        + (long) PARTITION_BYTES
                                * (group.sources().size()
                                        + group.repartitionSources().size());
            }
        }
        return bytes;
    }

    /** Its tasks in the indexes of owners. They count as soon as they are planned. */
    static long of(TopologyPlan plan) {
        return plan == null
                ? 0
                : TASK_BYTES
                        * plan.taskTopics().values().stream()
                                .mapToLong(Topic::partitions)
                                .sum();
    }

    static long of(InternalTopic topic) {
        return PLANNED_TOPIC_BYTES + of(topic.name()) + of(topic.configs());
    }

    static long of(Endpoints endpoints) {
        if (endpoints == null) {
            return 0;
        }
        return endpoints.partitions().stream()
                .flatMap(each -> Stream.concat(each.active().values().stream(), each.standby().values().stream()))
                .mapToLong(partitions -> TOPIC_BYTES + (long) PARTITION_BYTES * partitions.size())
                .sum();
    }

    static long of(Map<String, String> texts) {
        return of(texts.keySet()) + of(texts.values());
    }

    static long of(Collection<String> names) {
        return names.stream().mapToLong(Sizes::of).sum();
    }

    static long of(String text) {
        return text == null ? 0 : (long) NAME_BYTES + text.getBytes(StandardCharsets.UTF_8).length;
    }
}
