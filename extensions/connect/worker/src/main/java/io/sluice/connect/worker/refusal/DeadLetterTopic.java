/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.refusal;

import io.sluice.engine.child.OffsetRanges;
import java.lang.reflect.InvocationTargetException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.runtime.SinkConnectorConfig;
import org.apache.kafka.connect.runtime.WorkerConfig;

/**
 * The dead-letter topic of a sink. Everything here happens with the rights of the connector's user.
 *
 * @param settings those of the connector, with its secrets resolved
 */
record DeadLetterTopic(WorkerConfig worker, Map<String, String> settings) {
    private static final int CREATE_TIMEOUT_MS = 4_000;

    /** Empty if the connector has none. */
    String name() {
        return Objects.requireNonNullElse(settings.get(SinkConnectorConfig.DLQ_TOPIC_NAME_CONFIG), "")
                .strip();
    }

    /** @param kind {@code admin}, {@code consumer} or {@code producer} */
    Map<String, Object> client(String kind) {
        Map<String, Object> client = new HashMap<>(worker.originalsWithPrefix(kind + "."));
        client.putAll(Utils.entriesWithPrefix(settings, kind + ".override."));
        return client;
    }

    /** A task would create it with the cluster's retention, and refused records would expire unseen. */
    void createIfMissing() {
        String replicas =
                Objects.requireNonNullElse(settings.get("errors.deadletterqueue.topic.replication.factor"), "-1");
        try (Admin admin = Admin.create(client("admin"))) {
            NewTopic topic = new NewTopic(name(), 1, Short.parseShort(replicas.strip()))
                    .configs(Map.of("retention.ms", "-1", "retention.bytes", "-1", "cleanup.policy", "delete"));
            // Looking first keeps a denial out of the audit log if the user may only write to it.
            if (!await(admin.listTopics(new ListTopicsOptions().timeoutMs(CREATE_TIMEOUT_MS))
                            .names())
                    .contains(name())) {
                await(admin.createTopics(List.of(topic), new CreateTopicsOptions().timeoutMs(CREATE_TIMEOUT_MS))
                        .all());
            }
        }
    }

    /** Deletes all records, and returns their number. */
    long empty() {
        try (Admin admin = Admin.create(client("admin"))) {
            Map<TopicPartition, OffsetSpec> earliest = new HashMap<>();
            Map<TopicPartition, RecordsToDelete> all = new HashMap<>();
            for (var info : await(admin.describeTopics(List.of(name())).allTopicNames())
                    .get(name())
                    .partitions()) {
                TopicPartition partition = new TopicPartition(name(), info.partition());
                earliest.put(partition, OffsetSpec.earliest());
                all.put(partition, RecordsToDelete.beforeOffset(-1));
            }
            var starts = await(admin.listOffsets(earliest).all());
            return admin.deleteRecords(all).lowWatermarks().entrySet().stream()
                    .mapToLong(end -> OffsetRanges.between(
                            starts.get(end.getKey()).offset(),
                            await(end.getValue()).lowWatermark()))
                    .sum();
        }
    }

    /** The reason for which a use of the topic has failed, in one line. */
    String explain(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException || cause instanceof InvocationTargetException) {
            cause = cause.getCause();
        }
        return cause instanceof TopicAuthorizationException
                ? "The connector's user needs READ, WRITE and DELETE on the topic " + name()
                        + ", and READ on its topics"
                : Objects.requireNonNullElse(cause.getMessage(), cause.toString())
                        .replaceAll("\\p{Cc}+", " ");
    }

    private static <T> T await(KafkaFuture<T> result) {
        return result.toCompletionStage().toCompletableFuture().join();
    }
}
