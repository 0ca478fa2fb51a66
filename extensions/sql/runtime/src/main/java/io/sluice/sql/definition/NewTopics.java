/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.SqlException;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.plan.Topics;
import io.sluice.sql.source.Source;
import io.sluice.sql.type.RowException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.TopicConfig;

/** Decides whether a definition creates its topic, and with which settings. */
final class NewTopics {
    private NewTopics() {}

    /** @param plan the query that writes it */
    static Optional<NewTopic> of(Source source, With with, Optional<Plan> plan, Topics topics) {
        String topic = source.topic();
        if (!topic.matches("[A-Za-z0-9._-]{1,249}") || topic.matches("\\.\\.?")) {
            throw new SqlException(RowException.quote(topic)
                    + " cannot be the name of a topic. Give KAFKA_TOPIC a name of letters, digits, '.', '_' and '-'");
        }
        OptionalLong partitions = with.number("PARTITIONS", 1, Integer.MAX_VALUE);
        OptionalLong replicas = with.number("REPLICAS", 1, Short.MAX_VALUE);
        Map<String, String> settings = settings(source, with, plan);
        OptionalInt existing = topics.partitions(topic);
        if (existing.isPresent()) {
            if (partitions.isPresent() && partitions.getAsLong() != existing.getAsInt()) {
                throw new SqlException("The topic " + topic + " exists with " + existing.getAsInt()
                        + " partitions. Leave PARTITIONS out");
            }
            return Optional.empty();
        }
        long count = partitions.orElseGet(() -> plan.map(query ->
                        topics.partitions(query.sources().get(0).topic()).orElse(1))
                .orElseThrow(() -> new SqlException(
                        "The topic " + topic + " does not exist. Add PARTITIONS = 1 to WITH to create it")));
        return Optional.of(new NewTopic(
                        topic,
                        Optional.of((int) count),
                        replicas.stream().mapToObj(value -> (short) value).findFirst())
                .configs(settings));
    }

    private static Map<String, String> settings(Source source, With with, Optional<Plan> plan) {
        Map<String, String> settings = new HashMap<>();
        settings.put(
                TopicConfig.CLEANUP_POLICY_CONFIG,
                with.text("CLEANUP_POLICY")
                        .orElse(
                                !source.isTable()
                                        ? "delete"
                                        : source.window().isPresent() ? "compact,delete" : "compact"));
        plan.stream()
                .flatMap(query -> query.root().all().stream())
                .flatMap(
                        step -> step instanceof Step.Aggregate aggregate ? aggregate.window().stream() : Stream.empty())
                .flatMapToLong(window -> window.retention().stream())
                .forEach(millis -> settings.put(TopicConfig.RETENTION_MS_CONFIG, Long.toString(millis)));
        with.number("RETENTION_MS", -1, 999_999_999_999_999_999L)
                .ifPresent(millis -> settings.put(TopicConfig.RETENTION_MS_CONFIG, Long.toString(millis)));
        return settings;
    }
}
