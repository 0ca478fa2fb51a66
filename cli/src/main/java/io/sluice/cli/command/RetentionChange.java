/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_DELETE;
import static org.apache.kafka.common.config.TopicConfig.REMOTE_LOG_STORAGE_ENABLE_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_BYTES_CONFIG;
import static org.apache.kafka.common.config.TopicConfig.RETENTION_MS_CONFIG;

import io.sluice.cli.connection.Connection;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;

/** Finds the records that a change of a topic's settings would let expire, so that the command can ask first. */
record RetentionChange(Connection connection, Admin admin, TopicDescription topic) {
    private static final long FOR_EVER = Long.MAX_VALUE;

    void confirm(List<AlterConfigOp> changes, Confirmation confirmation) throws Exception {
        List<ConfigEntry> entries = changes.stream()
                .map(AlterConfigOp::configEntry)
                .filter(entry -> List.of(RETENTION_MS_CONFIG, RETENTION_BYTES_CONFIG, CLEANUP_POLICY_CONFIG)
                        .contains(entry.name()))
                .toList();
        if (entries.isEmpty()) {
            return;
        }
        Config now = describe();
        UnaryOperator<String> before = key -> now.get(key).value();
        UnaryOperator<String> after = key -> changed(now.get(key), entries);
        // The default retention waits for readers and counts from a record's arrival, so even a longer time can delete.
        boolean leavesDefault = now.get(RETENTION_MS_CONFIG).isDefault()
                && entries.stream()
                        .anyMatch(entry -> entry.name().equals(RETENTION_MS_CONFIG) && entry.value() != null);
        long ms = limit(after, RETENTION_MS_CONFIG);
        long bytes = limit(after, RETENTION_BYTES_CONFIG);
        long old = ms < (leavesDefault ? FOR_EVER : limit(before, RETENTION_MS_CONFIG)) ? olderThan(ms) : 0;
        List<String> losses = new ArrayList<>();
        if (old > 0) {
            losses.add("the retention delete up to " + plural(old, "record"));
        }
        if (bytes < limit(before, RETENTION_BYTES_CONFIG) && hasRecords() && mayExceed(bytes, now)) {
            losses.add("the size limit delete the oldest records");
        }
        if (compacts(after) && !compacts(before) && hasRecords()) {
            losses.add("compaction delete all but the newest record of each key");
        }
        if (!losses.isEmpty()) {
            confirmation.ask("let " + String.join(" and ", losses) + " of " + topic.name()
                    + Dependents.of(connection, admin, List.of(topic.name())).getOrDefault(topic.name(), ""));
        }
    }

    private static boolean compacts(UnaryOperator<String> settings) {
        return settings.apply(CLEANUP_POLICY_CONFIG).contains(CLEANUP_POLICY_COMPACT);
    }

    private boolean hasRecords() throws Exception {
        return PartitionOffsets.of(connection, admin, TopicsCommand.served(List.of(topic)))
                        .records()
                > 0;
    }

    /** The nodes tell only what is on their disks, and only to those who may describe the cluster. */
    private boolean mayExceed(long bytes, Config settings) throws Exception {
        if (Boolean.parseBoolean(settings.get(REMOTE_LOG_STORAGE_ENABLE_CONFIG).value())) {
            return true;
        }
        List<Integer> leaders = topic.partitions().stream()
                .map(TopicPartitionInfo::leader)
                .filter(leader -> leader != null && !leader.isEmpty())
                .map(Node::id)
                .distinct()
                .toList();
        try {
            return connection.await(admin.describeLogDirs(leaders).allDescriptions()).values().stream()
                    .flatMap(folders -> folders.values().stream())
                    .flatMap(folder -> folder.replicaInfos().entrySet().stream())
                    .anyMatch(replica -> replica.getKey().topic().equals(topic.name())
                            && replica.getValue().size() > bytes);
        } catch (AuthorizationException unknown) {
            return true;
        }
    }

    private Config describe() throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic.name());
        var options = new DescribeConfigsOptions().includeSynonyms(true);
        return connection
                .await(admin.describeConfigs(List.of(resource), options).all())
                .get(resource);
    }

    private static long limit(UnaryOperator<String> settings, String key) {
        try {
            long limit = Long.parseLong(settings.apply(key).strip());
            return limit >= 0 && settings.apply(CLEANUP_POLICY_CONFIG).contains(CLEANUP_POLICY_DELETE)
                    ? limit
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
