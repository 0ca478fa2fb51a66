/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/**
 * Finds the damage that ids and offsets show. {@code sluice mirror status} also reads records.
 *
 * @param ids of the topics that have a copy
 * @param ends of the source's partitions
 */
record DamagedCopies(String mirror, Map<String, TopicIds> ids, Map<TopicPartition, Long> ends) {
    /** One line for each topic. The positions must be older than the ids and the ends. */
    List<String> lines(Map<TopicPartition, Map<String, Object>> positions) {
        return positions.entrySet().stream()
                .flatMap(position -> damage(position.getKey(), position.getValue()).stream())
                .distinct()
                .sorted()
                .map(damage -> damage + "; sluice mirror status " + mirror + " says how to repair it")
                .toList();
    }

    private Optional<String> damage(TopicPartition partition, Map<String, Object> stored) {
        String topic = partition.topic();
        if (!ids.containsKey(topic)) {
            return Optional.of("The copy of " + topic + " was deleted");
        }
        var position = new Position(stored, ids.get(topic));
        if (position.isOfDeletedTopic()) {
            return Optional.of("The mirror leaves out " + topic + ", because the topic or its copy was created again");
        }
        return position.isOfCutSource(ends.get(partition))
                ? Optional.of("The copy of " + topic + " has records that the source has lost")
                : Optional.empty();
    }
}
