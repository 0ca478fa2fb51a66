/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.route.Routes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The routes and the partitions of their topics, as one state of the metadata has them.
 *
 * @param topics the name of each partition's topic
 */
record Routing(Routes routes, Map<PartitionId, String> topics, Map<String, List<PartitionId>> partitions) {
    /** @param partitions by topic; without the topics that are missing */
    static Routing of(Routes routes, Map<String, List<PartitionId>> partitions) {
        Map<PartitionId, String> topics = new HashMap<>();
        partitions.forEach((name, ids) -> ids.forEach(id -> topics.put(id, name)));
        return new Routing(routes, topics, partitions);
    }

    static Routing of(Routes routes, MetadataImage image) {
        Map<String, List<PartitionId>> partitions = new HashMap<>();
        for (String name : routes.topics()) {
            image.topic(name)
                    .ifPresent(topic -> partitions.put(
                            name,
                            topic.partitions().stream()
                                    .map(each -> new PartitionId(topic.id(), each.partition()))
                                    .toList()));
        }
        return of(routes, partitions);
    }

    /** Null if the partition is unknown or not routed. */
    String topicOf(PartitionId partition) {
        return topics.get(partition);
    }

    List<PartitionId> partitionsOf(String topic) {
        return partitions.getOrDefault(topic, List.of());
    }

    /** Whether the MQTT topic of a message still routes to the topic that holds it. */
    boolean routesBack(StoredMessage stored) {
        return routes.target(stored.message().topic()).topic().equals(topicOf(stored.partition()));
    }

    /** Null if the record does not route back. */
    StoredMessage message(PartitionId partition, Record record) {
        Message message = routes.message(topicOf(partition), record);
        return message == null ? null : new StoredMessage(partition, record.offset(), record.timestampMs(), message);
    }
}
