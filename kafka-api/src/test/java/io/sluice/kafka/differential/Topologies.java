/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;

/** Builds the parts of a heartbeat. */
final class Topologies {
    /** The topics that all scenarios share, with their partition counts. Nobody changes them. */
    static final Map<String, Integer> SHARED = Map.of(
            "one", 1, "two", 2, "other-two", 2, "three", 3, "four", 4, "one-log", 1, "two-log", 2, "four-log", 4);

    private Topologies() {}

    /** Gives the subtopologies the ids 0, 1 and so on, unless they have one. */
    static Topology topology(Subtopology... parts) {
        for (int i = 0; i < parts.length; i++) {
            if (parts[i].subtopologyId().isEmpty()) {
                parts[i].setSubtopologyId(Integer.toString(i));
            }
        }
        return new Topology().setSubtopologies(List.of(parts));
    }

    static Subtopology reads(String... sources) {
        return new Subtopology().setSourceTopics(List.of(sources));
    }

    static Subtopology repartitioned(TopicInfo... inputs) {
        return new Subtopology().setRepartitionSourceTopics(List.of(inputs));
    }

    /** Its changelog exists, so it is ready at once. */
    static Topology stateful(String source) {
        return stateful(source, topic(source + "-log", 0));
    }

    static Topology stateful(String source, TopicInfo... changelogs) {
        return topology(reads(source).setStateChangelogTopics(List.of(changelogs)));
    }

    static TopicInfo topic(String name, int partitions) {
        return new TopicInfo().setName(name).setPartitions(partitions);
    }

    static List<CopartitionGroup> copartition(List<Integer> sources, List<Integer> repartitionSources) {
        return List.of(new CopartitionGroup()
                .setSourceTopics(sources.stream().map(Integer::shortValue).toList())
                .setRepartitionSourceTopics(
                        repartitionSources.stream().map(Integer::shortValue).toList()));
    }

    static List<TaskIds> tasks(String subtopology, Integer... partitions) {
        return List.of(new TaskIds().setSubtopologyId(subtopology).setPartitions(List.of(partitions)));
    }

    static List<KeyValue> pair(String key, String value) {
        return List.of(new KeyValue().setKey(key).setValue(value));
    }
}
