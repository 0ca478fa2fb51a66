/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.log.batch.Record;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.route.Routes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The routes and the partitions of their topics, as one state of the metadata has them.
 *
 * @param former the routes that still apply to messages on their way, oldest first
 * @param topics the name of each partition's topic
 */
record Routing(
        Routes routes,
        List<Former> former,
        Map<PartitionId, String> topics,
        Map<String, List<PartitionId>> partitions) {
    /**
     * Routes that were replaced a moment ago. They apply only to recent messages of MQTT clients, because the rights to
     * receive are already those of the new topic, whose readers must not get other records of the old one.
     */
    record Former(Routes routes, long replacedAtMs) {
        static final long GRACE_MS = 30_000;

        boolean appliesAt(long nowMs) {
            return nowMs < replacedAtMs + GRACE_MS;
        }

        boolean appliesTo(Record record) {
            return record.timestampMs() >= replacedAtMs - GRACE_MS && Routes.isFromClient(record);
        }
    }

    /** @param partitions by topic; without the topics that are missing */
    static Routing of(Routes routes, List<Former> former, Map<String, List<PartitionId>> partitions) {
        Map<PartitionId, String> topics = new HashMap<>();
        partitions.forEach((name, ids) -> ids.forEach(id -> topics.put(id, name)));
        return new Routing(routes, former, topics, partitions);
    }

    static Routing of(Routes routes, List<Former> former, MetadataImage image) {
        Set<String> names = new HashSet<>(routes.topics());
        former.forEach(each -> names.addAll(each.routes().topics()));
        Map<String, List<PartitionId>> partitions = new HashMap<>();
        for (String name : names) {
            image.topic(name)
                    .ifPresent(topic -> partitions.put(
                            name,
                            topic.partitions().stream()
                                    .map(each -> new PartitionId(topic.id(), each.partition()))
                                    .toList()));
        }
        return of(routes, former, partitions);
    }

    /** Null if the partition is unknown, or if neither the current nor the former routes have it. */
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
        String topic = topicOf(partition);
        Message message = routes.message(topic, record);
        for (int i = former.size() - 1; message == null && i >= 0; i--) {
            if (former.get(i).appliesTo(record)) {
                message = former.get(i).routes().message(topic, record);
            }
        }
        return message == null ? null : new StoredMessage(partition, record.offset(), record.timestampMs(), message);
    }

    /** The place of a record, for a log line. */
    String describe(PartitionId partition, long offset) {
        return "partition=" + topicOf(partition) + "-" + partition.partition() + " offset=" + offset;
    }
}
