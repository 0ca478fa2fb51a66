/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * A topic of either cluster.
 *
 * @param settings the effective values, also those that come from the broker
 * @param own the keys that are set on the topic itself
 * @param defaults the keys that are set nowhere
 */
record Topic(
        String name,
        Uuid id,
        int partitions,
        int replicas,
        Map<String, String> settings,
        Set<String> own,
        Set<String> defaults) {
    static Topic of(String name, Uuid id, int partitions, int replicas, Config config) {
        Map<String, String> settings = new TreeMap<>();
        config.entries().stream()
                .filter(entry -> entry.value() != null)
                .forEach(entry -> settings.put(entry.name(), entry.value()));
        return new Topic(
                name,
                id,
                partitions,
                replicas,
                settings,
                keys(config, ConfigSource.DYNAMIC_TOPIC_CONFIG),
                keys(config, ConfigSource.DEFAULT_CONFIG));
    }

    List<TopicPartition> topicPartitions() {
        return IntStream.range(0, partitions)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
    }

    static List<TopicPartition> partitionsOf(Collection<Topic> topics) {
        return topics.stream()
                .flatMap(topic -> topic.topicPartitions().stream())
                .toList();
    }

    /** Before Kafka 2.8, topics have none. */
    boolean hasId() {
        return id != null && !id.equals(Uuid.ZERO_UUID);
    }

    /** Whether retention may have deleted a record of this age. */
    boolean mayHaveExpired(Duration age) {
        long millis = Long.parseLong(settings.getOrDefault("retention.ms", "-1"));
        long bytes = Long.parseLong(settings.getOrDefault("retention.bytes", "-1"));
        return expires() && (bytes >= 0 || (millis >= 0 && age.toMillis() >= millis));
    }

    /** Whether a record with this timestamp is stored with the same one. A record without one gets one. */
    boolean keepsTimestamp(long timestamp) {
        return timestamp >= 0 && !"LogAppendTime".equals(settings.get("message.timestamp.type"));
    }

    boolean compacts() {
        return settings.getOrDefault("cleanup.policy", "").contains("compact");
    }

    boolean expires() {
        return settings.getOrDefault("cleanup.policy", "").contains("delete");
    }

    private static Set<String> keys(Config config, ConfigSource source) {
        return config.entries().stream()
                .filter(entry -> entry.source() == source)
                .map(ConfigEntry::name)
                .collect(Collectors.toSet());
    }
}
