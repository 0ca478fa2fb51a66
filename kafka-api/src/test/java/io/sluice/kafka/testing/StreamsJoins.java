/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.testing;

import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;

/** Builds the requests with which members join streams groups. */
public final class StreamsJoins {
    private StreamsJoins() {}

    /** Of a new member in a process of its own. */
    public static StreamsGroupHeartbeatRequestData join(String group, Subtopology... subtopologies) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId(group)
                .setMemberId(Uuid.randomUuid().toString())
                .setProcessId(UUID.randomUUID().toString())
                .setRebalanceTimeoutMs(300_000)
                .setTopology(new Topology().setSubtopologies(List.of(subtopologies)))
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of());
    }

    public static Subtopology stateless(String... sources) {
        return new Subtopology().setSubtopologyId("0").setSourceTopics(List.of(sources));
    }

    public static Subtopology stateful(String source, TopicInfo... changelogs) {
        return stateless(source).setStateChangelogTopics(List.of(changelogs));
    }

    public static TopicInfo topic(String name) {
        return new TopicInfo().setName(name);
    }
}
