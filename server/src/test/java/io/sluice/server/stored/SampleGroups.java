/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A consumer group of the new protocol and a share group, for a stored data set. Both read the topic {@code codecs}. */
final class SampleGroups {
    static final ConfigResource QUEUE = new ConfigResource(ConfigResource.Type.GROUP, "workers");
    static final long RELEASED = 4;

    private SampleGroups() {}

    static void create(Admin admin, String bootstrap) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        QUEUE,
                        List.of(new AlterConfigOp(
                                new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        work(bootstrap);
        // A static member stays in the group when it closes.
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        "orders",
                        "group.protocol",
                        "consumer",
                        "group.instance.id",
                        "first",
                        "auto.offset.reset",
                        "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(new SubscriptionPattern("cod.*"));
            await().pollInSameThread()
                    .until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.commitSync();
        }
    }

    /** Takes one delivery from the queue, accepts all of it but {@link #RELEASED}, and returns the delivery count of each offset. */
    static Map<Long, Short> work(String bootstrap) {
        Map<Long, Short> counts = new TreeMap<>();
        try (var worker = new KafkaShareConsumer<>(
                Map.<String, Object>of(
                        "bootstrap.servers",
                        bootstrap,
                        "group.id",
                        QUEUE.name(),
                        "share.acknowledgement.mode",
                        "explicit"),
                new StringDeserializer(),
                new StringDeserializer())) {
            worker.subscribe(List.of("codecs"));
            await().pollInSameThread().until(() -> {
                for (var record : worker.poll(Duration.ofMillis(100))) {
                    counts.put(record.offset(), record.deliveryCount().orElseThrow());
                    worker.acknowledge(
                            record, record.offset() == RELEASED ? AcknowledgeType.RELEASE : AcknowledgeType.ACCEPT);
                }
                return !counts.isEmpty();
            });
            worker.commitSync();
        }
        return counts;
    }
}
