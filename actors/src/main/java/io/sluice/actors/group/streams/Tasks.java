/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.streams;

import io.sluice.actors.PartitionSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** Tasks as clients name them: partition numbers by subtopology id. The coordinator keeps them as {@link TaskTopics} describes. */
public record Tasks(Map<String, List<Integer>> active, Map<String, List<Integer>> standby) {
    public static final Tasks NONE = new Tasks(Map.of(), Map.of());

    /** Names the tasks. The map is that of {@link TaskTopics#names}, and must know all of them. */
    public static Tasks of(PartitionSet tasks, Map<UUID, String> names) {
        Map<String, List<Integer>> active = new TreeMap<>();
        Map<String, List<Integer>> standby = new TreeMap<>();
        tasks.byTopic()
                .forEach((id, partitions) ->
                        (TaskTopics.isActive(id) ? active : standby).put(names.get(id), partitions));
        return new Tasks(active, standby);
    }

    public PartitionSet toPartitions() {
        PartitionSet.Builder tasks = new PartitionSet.Builder();
        active.forEach((name, partitions) -> tasks.addAll(TaskTopics.active(name), partitions));
        standby.forEach((name, partitions) -> tasks.addAll(TaskTopics.standby(name), partitions));
        return tasks.build();
    }
}
