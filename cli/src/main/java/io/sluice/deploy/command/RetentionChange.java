/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import static io.sluice.deploy.command.TopicsCommand.plural;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_DELETE;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSynonym;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Finds the records that a change of a topic's settings would let expire, so that the command can ask first. */
record RetentionChange(Connection connection, Admin admin, TopicDescription topic) {
    private static final long FOR_EVER = Long.MAX_VALUE;

    void confirm(List<AlterConfigOp> changes, Confirmation confirmation) throws Exception {
        List<ConfigEntry> entries = changes.stream()
                .map(AlterConfigOp::configEntry)
                .filter(entry ->
                        List.of(RETENTION_MS_CONFIG, CLEANUP_POLICY_CONFIG).contains(entry.name()))
                .toList();
        if (entries.isEmpty()) {
            return;
        }
        Config now = describe();
        long keptMs = keptMs(key -> changed(now.get(key), entries));
        long records = keptMs < keptMs(key -> now.get(key).value()) ? olderThan(keptMs) : 0;
        if (records > 0) {
            confirmation.ask("let the retention delete up to " + plural(records, "record") + " of " + topic.name()
                    + Dependents.of(connection, admin, List.of(topic.name())).getOrDefault(topic.name(), ""));
        }
    }

    private Config describe() throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        var options = new DescribeConfigsOptions().includeSynonyms(true);
        return connection
                .await(admin.describeConfigs(List.of(resource), options).all())
                .get(resource);
    }

    private static long keptMs(UnaryOperator<String> settings) {
        try {
            long millis = Long.parseLong(settings.apply(RETENTION_MS_CONFIG).strip());
            return millis >= 0 && settings.apply(CLEANUP_POLICY_CONFIG).contains(CLEANUP_POLICY_DELETE)
                    ? millis
                    : FOR_EVER;
        } catch (NumberFormatException refusedByTheNode) {
            return FOR_EVER;
        }
    }

    /** A change without a value resets the setting to that of the nodes. */
    private static String changed(ConfigEntry setting, List<ConfigEntry> changes) {
        return changes.stream()
                .filter(change -> change.name().equals(setting.name()))
                .findFirst()
                .flatMap(change -> Optional.ofNullable(change.value()).or(() -> inherited(setting)))
                .orElse(setting.value());
    }

    private static Optional<String> inherited(ConfigEntry setting) {
        return setting.synonyms().stream()
                .filter(synonym -> synonym.source() != ConfigSource.DYNAMIC_TOPIC_CONFIG && synonym.value() != null)
                .findFirst()
                .map(RetentionChange::inTopicUnits);
    }

    private static String inTopicUnits(ConfigSynonym synonym) {
        return switch (synonym.name()) {
            case "log.retention.hours" ->
                Long.toString(Duration.ofHours(Long.parseLong(synonym.value())).toMillis());
            case "log.retention.minutes" ->
                Long.toString(
                        Duration.ofMinutes(Long.parseLong(synonym.value())).toMillis());
            default -> synonym.value();
        };
    }

    private long olderThan(long millis) throws Exception {
        List<TopicPartition> partitions = TopicsCommand.served(List.of(topic));
        Position cut = new Position.Time(Instant.now().minusMillis(millis));
        return new PartitionOffsets(
                        PartitionOffsets.of(connection, admin, partitions).start(),
                        PartitionOffsets.at(connection, admin, partitions, cut))
                .records();
    }
}
