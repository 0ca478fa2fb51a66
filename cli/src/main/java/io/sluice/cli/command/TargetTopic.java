/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.TypingError;
import io.sluice.log.retention.Expiry;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * The topic that {@code produce} writes to. The broker creates a missing one for any producer, so a typing error makes a topic: people are told, and which
 * name they may have meant.
 */
final class TargetTopic {
    private final Connection connection;
    private final String name;
    private final String hint;
    private int partitions;

    /** Null until a record has a timestamp. */
    private Expiry expiry;

    private TargetTopic(Connection connection, String name, int partitions, String hint) {
        this.connection = connection;
        this.name = name;
        this.partitions = partitions;
        this.hint = hint;
    }

    /**
     * Creates nothing yet. Checks the right to write, because a producer without it is refused its id: it then asks
     * again without a pause, and reports a missing right on the cluster.
     */
    static TargetTopic find(Connection connection, String name) throws Exception {
        try (Admin admin = connection.admin()) {
            try {
                var options = new DescribeTopicsOptions().includeAuthorizedOperations(true);
                TopicDescription topic = connection.await(admin.describeTopics(List.of(name), options)
                        .topicNameValues()
                        .get(name));
                Set<AclOperation> allowed = topic.authorizedOperations();
                if (allowed != null && !allowed.contains(AclOperation.WRITE)) {
                    throw notWritable(name);
                }
                return new TargetTopic(connection, name, topic.partitions().size(), "");
            } catch (UnknownTopicOrPartitionException missing) {
                return missing(connection, admin, name);
            } catch (TopicAuthorizationException hidden) {
                throw notWritable(name);
            }
        }
    }

    static CommandFailure notWritable(String name) {
        return CommandFailure.denied("WRITE", "topic " + name);
    }

    private static TargetTopic missing(Connection connection, Admin admin, String name) throws Exception {
        String hint = "";
        boolean created = true;
        try {
            hint = TypingError.hint(connection, admin, name);
            created = createsTopics(connection, admin);
        } catch (ApiException unknown) {
            // not everybody may ask for that, and the producer does without it
        }
        if (!created) {
            throw CommandFailure.failed("topic " + name + " does not exist" + hint
                    + ", and the broker does not create topics for producers (auto.create.topics.enable=false)");
        }
        return new TargetTopic(connection, name, 0, hint);
    }

    /** Otherwise the producer would ask for the topic until the time is out. */
    private static boolean createsTopics(Connection connection, Admin admin) throws Exception {
        String any = connection
                .await(admin.describeCluster().nodes())
                .iterator()
                .next()
                .idString();
        ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, any);
        ConfigEntry creates = connection
                .await(admin.describeConfigs(List.of(broker)).all())
                .get(broker)
                .get("auto.create.topics.enable");
        return creates == null || !"false".equals(creates.value());
    }

    /** Has the broker create the topic if it is missing, and tells {@code err}. */
    void create(Producer<?, ?> producer, PrintWriter err) {
        if (partitions == 0) {
            try {
                partitions = producer.partitionsFor(name).size();
            } catch (AuthorizationException denied) {
                throw CommandFailure.denied("CREATE and WRITE", "topic " + name + ", which does not exist");
            }
            err.println("created " + name + hint);
        }
    }

    /**
     * Kafka's protocol accepts a record that the retention has already expired, so the command must refuse it.
     * The topic must exist.
     */
    Optional<String> refusal(long timestampMs) throws Exception {
        if (expiry == null) {
            expiry = describeExpiry();
        }
        return expiry.covers(timestampMs, System.currentTimeMillis())
                ? Optional.of(expiry.refusal(name, timestampMs))
                : Optional.empty();
    }

    private Expiry describeExpiry() throws Exception {
        var topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try (Admin admin = connection.admin()) {
            Config settings = connection
                    .await(admin.describeConfigs(List.of(topic)).all())
                    .get(topic);
            ConfigEntry retention = settings.get(TopicConfig.RETENTION_MS_CONFIG);
            return retention.isDefault()
                    ? Expiry.NEVER
                    : Expiry.of(
                            Long.parseLong(retention.value()),
                            settings.get(TopicConfig.CLEANUP_POLICY_CONFIG)
                                    .value()
                                    .contains(TopicConfig.CLEANUP_POLICY_DELETE),
                            settings.get(TopicConfig.MESSAGE_TIMESTAMP_TYPE_CONFIG)
                                    .value()
                                    .equals("LogAppendTime"));
        } catch (AuthorizationException | UnknownTopicOrPartitionException unknown) {
            // Writing needs no right to read the settings. The broker then counts such records, and logs a warning.
            return Expiry.NEVER;
        }
    }

    boolean has(int partition) {
        return partition >= 0 && partition < partitions;
    }

    /** Says that it has no such partition. */
    String without(int partition) {
        return "topic " + name + " has " + plural(partitions, "partition") + ", numbered from 0: there is no "
                + partition;
    }
}
