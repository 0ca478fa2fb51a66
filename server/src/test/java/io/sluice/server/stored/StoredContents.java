/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;

/** All that clients can read of a broker, as lines of text: each partition's ends and records, each group's offsets. */
final class StoredContents {
    private StoredContents() {}

    static List<String> of(String bootstrap) throws Exception {
        List<String> lines = new ArrayList<>();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrap));
                var consumer = new KafkaConsumer<>(
                        Map.<String, Object>of("bootstrap.servers", bootstrap, "fetch.max.wait.ms", 10),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            Set<String> topics = new TreeSet<>(admin.listTopics().names().get());
            // Its end moves when its open transaction times out, so it has a test of its own.
            topics.remove(SampleTransactions.PARTITION.topic());
            for (String topic : topics) {
                for (int partition = 0;
                        partition < consumer.partitionsFor(topic).size();
                        partition++) {
                    addPartition(lines, consumer, new TopicPartition(topic, partition));
                }
            }
            var groups = new ArrayList<>(admin.listGroups(ListGroupsOptions.forConsumerGroups())
                    .all()
                    .get());
            groups.sort(Comparator.comparing(GroupListing::groupId));
            for (GroupListing group : groups) {
                admin
                        .listConsumerGroupOffsets(group.groupId())
                        .partitionsToOffsetAndMetadata()
                        .get()
                        .entrySet()
                        .stream()
                        .map(offset -> "group " + group.groupId() + ": " + offset.getKey() + " " + offset.getValue())
                        .sorted()
                        .forEach(lines::add);
            }
        }
        return lines;
    }

    private static void addPartition(
            List<String> lines, KafkaConsumer<String, String> consumer, TopicPartition partition) {
        List<TopicPartition> one = List.of(partition);
        long start = consumer.beginningOffsets(one).get(partition);
        long end = consumer.endOffsets(one).get(partition);
        lines.add(partition + " from " + start + " to " + end);
        consumer.assign(one);
        consumer.seek(partition, start);
        while (consumer.position(partition) < end) {
            for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
                lines.add(line(record));
            }
        }
    }

    private static String line(ConsumerRecord<String, String> record) {
        StringBuilder line = new StringBuilder("  " + record.offset() + " " + record.timestampType() + "="
                + record.timestamp() + " key=" + record.key() + " value=" + record.value());
        for (Header header : record.headers()) {
            byte[] value = header.value();
            line.append(" ")
                    .append(header.key())
                    .append(":")
                    .append(value == null ? null : new String(value, StandardCharsets.UTF_8));
        }
        return line.toString();
    }
}
