/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.Failures;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.cli.connection.TypingError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice topics ...}. */
@Command(
        name = "topics",
        description = "List, create, describe, configure, purge and delete topics.",
        subcommands = {TopicConfigureCommand.class, PurgeCommand.class})
public final class TopicsCommand {
    @Command(description = "List the topics.")
    void list(
            @Mixin Connection connection,
            @Mixin Output output,
            @Option(names = "--internal", description = "Include the broker's own topics.") boolean internal)
            throws Exception {
        try (Admin admin = connection.admin()) {
            var names = connection.await(admin.listTopics(new ListTopicsOptions().listInternal(internal))
                    .names());
            Map<String, TopicDescription> topics =
                    new TreeMap<>(connection.await(admin.describeTopics(names).allTopicNames()));
            PartitionOffsets offsets = PartitionOffsets.of(connection, admin, served(topics.values()));
            List<Map<String, Object>> json = new ArrayList<>();
            Table table = new Table("TOPIC", "PARTITIONS", "REPLICAS", "RECORDS");
            topics.forEach((name, topic) -> {
                int replicas = topic.partitions().stream()
                        .mapToInt(partition -> partition.replicas().size())
                        .max()
                        .orElse(0);
                long records = offsets.records(name);
                int offline = offline(topic);
                table.row(name, topic.partitions().size(), replicas, offline == 0 ? records : atLeast(records));
                json.add(ordered(
                        "topic",
                        name,
                        "partitions",
                        topic.partitions().size(),
                        "replicas",
                        replicas,
                        "records",
                        records,
                        "offlinePartitions",
                        offline));
            });
            output.print(json, table, "no topics yet: sluice topics create NAME");
        }
    }

    @Command(description = "Create a topic, unless it exists with these settings.")
    void create(
            @Mixin Connection connection,
            @Mixin Output output,
            @Parameters(paramLabel = "TOPIC", arity = "1..*", description = "One or more names.") List<String> names,
            @Option(
                            names = {"-p", "--partitions"},
                            paramLabel = "N",
                            description = "Number of partitions (default: the broker's num.partitions).")
                    Optional<Integer> partitions,
            @Option(
                            names = {"-r", "--replicas"},
                            paramLabel = "N",
                            description = "Number of replicas (default: three, or one on each node).")
                    Optional<Short> replicas,
            @Option(
                            names = {"-c", "--config"},
                            paramLabel = "KEY=VALUE",
                            description =
                                    "A setting of the topic, such as cleanup.policy=compact or retention.ms=3600000. Can be repeated.")
                    Map<String, String> configs,
            @Option(names = "--if-not-exists", description = "Only warn if the topic exists with other settings.")
                    boolean ifNotExists)
            throws Exception {
        List<NewTopic> topics = names.stream()
                .map(name -> new NewTopic(name, partitions, replicas).configs(configs == null ? Map.of() : configs))
                .toList();
        List<Map<String, Object>> json = new ArrayList<>();
        try (Admin admin = connection.admin()) {
            var results = admin.createTopics(topics);
            for (NewTopic topic : topics) {
                String name = topic.name();
                try {
                    int count = connection.await(results.numPartitions(name));
                    short factor =
                            connection.await(results.replicationFactor(name)).shortValue();
                    output.say("created " + name + ": " + plural(count, "partition") + ", " + plural(factor, "replica")
                            + " each");
                    json.add(ordered("topic", name, "created", true, "partitions", count, "replicas", factor));
                } catch (TopicExistsException exists) {
                    Differences differences = differences(connection, admin, topic);
                    if (differences.list().isEmpty()) {
                        output.say(name + " already exists");
                    } else if (ifNotExists) {
                        output.warn(differences.sentence("topic " + name));
                    } else {
                        throw CommandFailure.failed(differences.sentence("topic " + name), exists);
                    }
                    json.add(ordered("topic", name, "created", false, "differences", differences.list()));
                }
            }
        }
        output.printedJson(json);
    }

    /** Only what the command line states is compared. */
    private static Differences differences(Connection connection, Admin admin, NewTopic wanted) throws Exception {
        Differences differences = new Differences();
        String name = wanted.name();
        try {
            List<TopicPartitionInfo> partitions = connection
                    .await(admin.describeTopics(List.of(name)).topicNameValues().get(name))
                    .partitions();
            if (wanted.numPartitions() > 0) {
                differences.compare("--partitions", partitions.size(), wanted.numPartitions());
            }
            if (wanted.replicationFactor() > 0) {
                differences.compare(
                        "--replicas", partitions.getFirst().replicas().size(), (int) wanted.replicationFactor());
            }
            if (!wanted.configs().isEmpty()) {
                Map<String, String> own =
                        Configs.ofTopic(connection, admin, name).describe(false);
                wanted.configs().forEach((key, value) -> differences.compare(key, own.get(key), value));
            }
        } catch (AuthorizationException | UnknownTopicOrPartitionException unseen) {
            differences.add("its settings can't be compared: " + unseen.getMessage());
        }
        return differences;
    }

    @Command(description = "Show the partitions and settings of topics, and the sizes of tiered ones.")
    void describe(
            @Mixin Connection connection,
            @Mixin Output output,
            @Mixin HttpAddress http,
            @Parameters(paramLabel = "TOPIC", arity = "1..*") List<String> names,
            @Option(names = "--all-configs", description = "Include settings that have their default value.")
                    boolean allConfigs)
            throws Exception {
        try (Admin admin = connection.admin()) {
            List<Map<String, Object>> json = new ArrayList<>();
            for (String name : names) {
                TopicDescription topic = describeOne(connection, admin, name);
                PartitionOffsets offsets = PartitionOffsets.of(connection, admin, served(List.of(topic)));
                Map<String, String> configs =
                        Configs.ofTopic(connection, admin, name).describe(allConfigs);
                TieredPartitions tiered = Boolean.parseBoolean(configs.get("remote.storage.enable"))
                        ? TieredPartitions.of(connection, http, output, name)
                        : TieredPartitions.NONE;
                json.add(ordered(
                        "topic",
                        name,
                        "id",
                        topic.topicId().toString(),
                        "internal",
                        topic.isInternal(),
                        "configs",
                        configs,
                        "partitions",
                        partitionsJson(topic, offsets, tiered)));
                if (!output.isJson()) {
                    output.say(name + "  (id " + topic.topicId() + ", " + (offline(topic) == 0 ? "" : "at least ")
                            + plural(offsets.records(), "record") + ")");
                    configs.forEach((key, value) -> output.say("  " + key + " = " + value));
                    if (!tiered.isEmpty()) {
                        output.say("  " + tiered.summary(topic.partitions().size()));
                    }
                    partitionTable(topic, offsets, tiered).lines().forEach(line -> output.say("  " + line));
                }
            }
            output.printedJson(json);
        }
    }

    @Command(description = "Delete topics and all their records. Asks first if a topic has readers.")
    int delete(
            @Mixin Connection connection,
            @Mixin Output output,
            @Mixin Confirmation confirmation,
            @Parameters(paramLabel = "TOPIC", arity = "1..*") List<String> names,
            @Option(names = "--if-exists", description = "Do not fail if a topic does not exist.") boolean ifExists)
            throws Exception {
        List<Map<String, Object>> json = new ArrayList<>();
        int exitCode = 0;
        try (Admin admin = connection.admin()) {
            List<String> read = new ArrayList<>();
            Dependents.of(connection, admin, names).forEach((name, readers) -> read.add(name + readers));
            if (!read.isEmpty()) {
                confirmation.ask("delete " + String.join("; and ", read));
            }
            var results = admin.deleteTopics(names).topicNameValues();
            for (String name : names) {
                boolean deleted = false;
                try {
                    connection.await(results.get(name));
                    deleted = true;
                    output.say("deleted " + name);
                } catch (UnknownTopicOrPartitionException missing) {
                    if (ifExists) {
                        output.say(name + " does not exist");
                    } else {
                        output.warn(missing(connection, admin, name, missing).getMessage());
                        exitCode = CommandFailure.FAILED;
                    }
                } catch (AuthorizationException refused) {
                    output.warn(name + ": " + Failures.line(refused));
                    exitCode = CommandFailure.FAILED;
                }
                json.add(ordered("topic", name, "deleted", deleted));
            }
        }
        output.printedJson(json);
        return exitCode;
    }

    static TopicDescription describeOne(Connection connection, Admin admin, String name) throws Exception {
        try {
            return connection.await(
                    admin.describeTopics(List.of(name)).topicNameValues().get(name));
        } catch (UnknownTopicOrPartitionException missing) {
            throw missing(connection, admin, name, missing);
        }
    }

    private static CommandFailure missing(Connection connection, Admin admin, String topic, Exception cause)
            throws Exception {
        String hint = TypingError.hint(connection, admin, topic);
        return CommandFailure.failed(
                "topic " + topic + " does not exist"
                        + (hint.isEmpty() ? "; sluice topics list shows all topics" : hint),
                cause);
    }

    /**
     * The partitions of a topic, with or without a leader.
     *
     * @param wanted their numbers; null for all
     */
    static List<TopicPartition> partitions(Connection connection, Admin admin, String topic, List<Integer> wanted)
            throws Exception {
        List<TopicPartition> all = partitions(List.of(describeOne(connection, admin, topic)), partition -> true);
        for (int number : wanted == null ? List.<Integer>of() : wanted) {
            if (number < 0 || number >= all.size()) {
                throw CommandFailure.failed("topic " + topic + " has " + plural(all.size(), "partition")
                        + ", numbered from 0: there is no " + number);
            }
        }
        return all.stream()
                .filter(partition -> wanted == null || wanted.contains(partition.partition()))
                .toList();
    }

    /** The partitions that have a leader now: only they tell their offsets. What is counted without the others is "at least". */
    static List<TopicPartition> served(Collection<TopicDescription> topics) {
        return partitions(topics, partition -> partition.leader() != null);
    }

    private static List<TopicPartition> partitions(
            Collection<TopicDescription> topics, Predicate<TopicPartitionInfo> which) {
        return topics.stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(which)
                        .map(partition -> new TopicPartition(topic.name(), partition.partition())))
                .toList();
    }

    private static int offline(TopicDescription topic) {
        return topic.partitions().size() - served(List.of(topic)).size();
    }

    private static String atLeast(long records) {
        return String.format(Locale.ROOT, "at least %,d", records);
    }

    public static Map<String, Object> ordered(Object... keysAndValues) {
        Map<String, Object> map = new LinkedHashMap<>();
        for (int i = 0; i < keysAndValues.length; i += 2) {
            map.put((String) keysAndValues[i], keysAndValues[i + 1]);
        }
        return map;
    }

    public static String plural(long count, String what) {
        return plural(count, what, what + "s");
    }

    public static String plural(long count, String one, String many) {
        return String.format(Locale.ROOT, "%,d %s", count, count == 1 ? one : many);
    }

    private static Table partitionTable(TopicDescription topic, PartitionOffsets offsets, TieredPartitions tiered) {
        List<String> header = new ArrayList<>(List.of("PARTITION", "LEADER", "REPLICAS", "IN SYNC", "START", "END"));
        if (!tiered.isEmpty()) {
            header.addAll(TieredPartitions.COLUMNS);
        }
        Table table = new Table(header.toArray(String[]::new));
        for (TopicPartitionInfo partition : topic.partitions()) {
            TopicPartition key = new TopicPartition(topic.name(), partition.partition());
            List<Object> cells = new ArrayList<>(Arrays.asList(
                    partition.partition(),
                    partition.leader() == null ? "none" : partition.leader().idString(),
                    ids(partition.replicas()),
                    ids(partition.isr()),
                    offsets.start().get(key),
                    offsets.end().get(key)));
            if (!tiered.isEmpty()) {
                cells.addAll(tiered.cells(partition.partition()));
            }
            table.row(cells.toArray());
        }
        return table;
    }

    private static List<Map<String, Object>> partitionsJson(
            TopicDescription topic, PartitionOffsets offsets, TieredPartitions tiered) {
        List<Map<String, Object>> partitions = new ArrayList<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            TopicPartition key = new TopicPartition(topic.name(), partition.partition());
            Map<String, Object> json = ordered(
                    "partition",
                    partition.partition(),
                    "leader",
                    partition.leader() == null ? null : partition.leader().id(),
                    "replicas",
                    partition.replicas().stream().map(Node::id).toList(),
                    "inSync",
                    partition.isr().stream().map(Node::id).toList(),
                    "startOffset",
                    offsets.start().get(key),
                    "endOffset",
                    offsets.end().get(key));
            json.computeIfAbsent("tier", absent -> tiered.byNumber().get(partition.partition()));
            partitions.add(json);
        }
        return partitions;
    }

    private static String ids(List<Node> nodes) {
        return nodes.stream().map(Node::idString).collect(Collectors.joining(","));
    }
}
