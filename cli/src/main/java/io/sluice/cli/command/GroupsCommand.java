/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.log.OffsetJumps;
import io.sluice.security.engine.EngineResources;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice groups ...}. */
@Command(
        name = "groups",
        description = "Show groups and their lag, configure them, reset their offsets, delete them.",
        subcommands = GroupConfigureCommand.class)
public final class GroupsCommand {
    static final Comparator<TopicPartition> BY_TOPIC =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    @Command(description = "List the groups.")
    void list(@Mixin Connection connection, @Mixin Output output) throws Exception {
        try (Admin admin = connection.admin()) {
            List<GroupListing> groups =
                    new ArrayList<>(connection.await(admin.listGroups().all()));
            groups.sort(Comparator.comparing(GroupListing::groupId));
            List<Map<String, Object>> json = new ArrayList<>();
            Table table = new Table("GROUP", "STATE", "TYPE", "PROTOCOL");
            for (GroupListing group : groups) {
                String state = group.groupState().map(Object::toString).orElse(null);
                String type = group.type().map(Object::toString).orElse(null);
                String protocol = group.protocol().isEmpty() ? null : group.protocol();
                table.row(group.groupId(), state, type, protocol);
                json.add(ordered("group", group.groupId(), "state", state, "type", type, "protocol", protocol));
            }
            output.print(json, table, "no groups");
        }
    }

    @Command(description = "Show the members of a group and the partitions or tasks of each.")
    void describe(@Mixin Connection connection, @Mixin Output output, @Parameters(paramLabel = "GROUP") String group)
            throws Exception {
        try (Admin admin = connection.admin()) {
            AnyGroup any = AnyGroup.find(connection, admin, group);
            var streams = any.describeStreams();
            if (streams.isPresent()) {
                new StreamsGroupReport(any, streams.get()).print(output);
                return;
            }
            AnyGroup.Description found = describeOne(any);
            List<Map<String, Object>> json = new ArrayList<>();
            Table table = new Table("MEMBER", "INSTANCE", "CLIENT", "HOST", "PARTITIONS");
            for (AnyGroup.Member member : found.members()) {
                String partitions = member.partitions().stream()
                        .sorted(BY_TOPIC)
                        .map(TopicPartition::toString)
                        .collect(Collectors.joining(" "));
                String instance = member.instance();
                table.row(member.id(), instance, member.client(), member.host(), partitions);
                json.add(ordered(
                        "member",
                        member.id(),
                        "instance",
                        instance,
                        "client",
                        member.client(),
                        "host",
                        member.host(),
                        "partitions",
                        partitions.isEmpty() ? List.of() : List.of(partitions.split(" "))));
            }
            if (!output.printedJson(ordered(
                    "group",
                    group,
                    "state",
                    found.state().toString(),
                    "assignor",
                    found.assignor(),
                    "coordinator",
                    found.coordinator(),
                    "members",
                    json))) {
                output.say(group + "  (" + found.state() + ", " + plural(json.size(), "member")
                        + (found.assignor().isEmpty() ? "" : ", assignor " + found.assignor())
                        + ", coordinator is node " + found.coordinator() + ")");
                if (!table.isEmpty()) {
                    table.lines().forEach(output::say);
                }
            }
        }
    }

    @Command(description = "Show the lag of groups: how many records they have not read yet.")
    void lag(
            @Mixin Connection connection,
            @Mixin Output output,
            @Parameters(paramLabel = "GROUP", arity = "0..*", description = "Default: all groups.") List<String> wanted)
            throws Exception {
        try (Admin admin = connection.admin()) {

            List<Map<String, Object>> json = new ArrayList<>();
            Table table = new Table("GROUP", "TOPIC", "PARTITION", "COMMITTED", "END", "LAG");
            for (AnyGroup found : AnyGroup.findAll(connection, admin, wanted)) {
                String group = found.id();
                Map<TopicPartition, AnyGroup.Progress> committed = found.progress();
                if (committed.isEmpty()
                        && wanted != null
                        && found.describeStreams().isEmpty()) {
                    describeOne(found);
                }
                PartitionOffsets offsets =
                        PartitionOffsets.of(connection, admin, served(connection, admin, committed.keySet()));
                committed.forEach((partition, progress) -> {
                    long offset = progress.offset();
                    Long end = offsets.end().get(partition);
                    Long lag = end == null ? null : progress.lag().orElse(OffsetJumps.between(offset, end));
                    table.row(group, partition.topic(), partition.partition(), offset, end, lag);
                    json.add(ordered(
                            "group",
                            group,
                            "topic",
                            partition.topic(),
                            "partition",
                            partition.partition(),
                            "committed",
                            offset,
                            "end",
                            end,
                            "lag",
                            lag));
                });
            }
            output.print(json, table, "no committed offsets");
        }
    }

    @Command(description = "Reset the offsets of a group. The group must have no active members.")
    void reset(
            @Mixin Connection connection,
            @Mixin Output output,
            @Parameters(index = "0", paramLabel = "GROUP") String group,
            @Option(
                            names = "--topic",
                            paramLabel = "TOPIC[:PARTITION,...]",
                            description =
                                    "Reset only this topic, or only these partitions of it; can be repeated (default: everything that the group has committed).")
                    List<String> topics,
            @Option(names = "--to", paramLabel = "POSITION", required = true, description = Position.SYNTAX) String to,
            @Option(names = "--dry-run", description = "Show what would change, and change nothing.") boolean dryRun)
            throws Exception {
        Position position = position("--to", to);
        try (Admin admin = connection.admin()) {
            AnyGroup found = AnyGroup.find(connection, admin, group);
            Map<TopicPartition, AnyGroup.Progress> before = found.progress();
            TreeSet<TopicPartition> partitions = new TreeSet<>(BY_TOPIC);
            if (topics == null) {
                partitions.addAll(before.keySet());
            } else {
                for (String topic : topics) {
                    partitions.addAll(partitions(connection, admin, topic));
                }
            }
            if (partitions.isEmpty()) {
                throw CommandFailure.failed("group " + group + " has no committed offsets: choose topics with --topic");
            }
            Map<TopicPartition, Long> after = PartitionOffsets.at(connection, admin, partitions, position);
            if (!dryRun) {
                commit(found, after);
            }
            List<Map<String, Object>> json = new ArrayList<>();
            Table table = new Table("TOPIC", "PARTITION", "BEFORE", dryRun ? "WOULD BE" : "NOW");
            for (TopicPartition partition : partitions) {
                Long was = before.containsKey(partition)
                        ? Long.valueOf(before.get(partition).offset())
                        : null;
                Long is = after.get(partition);
                table.row(partition.topic(), partition.partition(), was, is);
                json.add(ordered(
                        "topic", partition.topic(), "partition", partition.partition(), "before", was, "after", is));
            }
            output.print(json, table, "nothing changed");
        }
    }

    @Command(
            description =
                    "Delete groups without members, and their offsets. Asks first if jobs, a sink or a mirror depend on one.")
    int delete(
            @Mixin Connection connection,
            @Mixin Output output,
            @Mixin Confirmation confirmation,
            @Parameters(paramLabel = "GROUP", arity = "1..*") List<String> groups)
            throws Exception {
        List<String> deleted = new ArrayList<>();
        try (Admin admin = connection.admin()) {
            List<String> needed = new ArrayList<>();
            for (String group : groups) {
                Dependents.ofGroup(connection, admin, group).ifPresent(needed::add);
            }
            if (!needed.isEmpty()) {
                confirmation.ask("delete " + String.join("; and ", needed));
            }
            var results = admin.deleteConsumerGroups(groups).deletedGroups();
            for (String group : groups) {
                try {
                    connection.await(results.get(group));
                    deleted.add(group);
                    output.say("deleted " + group);
                } catch (GroupIdNotFoundException missing) {
                    output.warn(missing(group, missing).getMessage());
                } catch (GroupNotEmptyException busy) {
                    output.warn(busy(group, busy).getMessage());
                } catch (GroupAuthorizationException denied) {
                    output.warn(refused(group, "DELETE").getMessage());
                }
            }
        }
        output.printedJson(groups.stream()
                .map(group -> ordered("group", group, "deleted", deleted.contains(group)))
                .toList());
        return deleted.size() == groups.size() ? 0 : CommandFailure.FAILED;
    }

    static Position position(String option, String text) {
        try {
            return Position.parse(text, InstantSource.system(), ZoneId.systemDefault());
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(option + ": " + e.getMessage());
        }
    }

    private static AnyGroup.Description describeOne(AnyGroup group) throws Exception {
        try {
            return group.describe();
        } catch (GroupIdNotFoundException missing) {
            throw missing(group.id(), missing);
        }
    }

    /** Those of the partitions that have a leader now; the end of the others is not known. */
    private static List<TopicPartition> served(
            Connection connection, Admin admin, Collection<TopicPartition> partitions) throws Exception {
        Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        return TopicsCommand.served(existing(connection, admin, topics)).stream()
                .filter(partitions::contains)
                .toList();
    }

    static List<TopicDescription> existing(Connection connection, Admin admin, Set<String> names) throws Exception {
        var topics = admin.describeTopics(names).topicNameValues();
        List<TopicDescription> there = new ArrayList<>();
        for (var topic : topics.values()) {
            try {
                there.add(connection.await(topic));
            } catch (UnknownTopicOrPartitionException deleted) {
                // A group can name a topic that does not exist.
            }
        }
        return there;
    }

    private static void commit(AnyGroup group, Map<TopicPartition, Long> offsets) throws Exception {
        try {
            group.reset(offsets);
        } catch (UnknownMemberIdException | GroupNotEmptyException busy) {
            throw busy(group.id(), busy);
        } catch (GroupAuthorizationException denied) {
            throw refused(group.id(), "READ");
        }
    }

    /** {@code topic} or {@code topic:0,2}. */
    private static List<TopicPartition> partitions(Connection connection, Admin admin, String text) throws Exception {
        int colon = text.indexOf(':');
        String name = colon < 0 ? text : text.substring(0, colon);
        TopicDescription topic = TopicsCommand.describeOne(connection, admin, name);
        if (colon < 0) {
            return topic.partitions().stream()
                    .map(partition -> new TopicPartition(name, partition.partition()))
                    .toList();
        }
        List<TopicPartition> partitions = new ArrayList<>();
        for (String number : text.substring(colon + 1).split(",", -1)) {
            if (!number.matches("\\d{1,9}")
                    || Integer.parseInt(number) >= topic.partitions().size()) {
                throw CommandFailure.usage("--topic: " + name + " has no partition \"" + number
                        + "\"; its partitions are 0 to " + (topic.partitions().size() - 1));
            }
            partitions.add(new TopicPartition(name, Integer.parseInt(number)));
        }
        return partitions;
    }

    private static CommandFailure missing(String group, Exception cause) {
        return CommandFailure.failed(
                "group " + group + " does not exist (sluice groups list shows those that do)", cause);
    }

    /** Kafka's protocol gives no reason for a refusal, so the name of the group has to tell it. */
    private static CommandFailure refused(String group, String operation) {
        String owned = "group " + group + " can't be deleted or reset";
        if (group.startsWith(EngineResources.QUERY_PREFIX)) {
            return CommandFailure.failed(
                    owned + ": its SQL query would count rows twice or skip some; end the query with TERMINATE");
        } else if (EngineResources.ALL.stream()
                .anyMatch(engine -> engine.group().equals(group))) {
            return CommandFailure.failed(owned + ": Sluice's own workers use it, and it needs no cleaning up");
        } else if (group.startsWith(EngineResources.SINK_PREFIX)) {
            String sink = group.substring(EngineResources.SINK_PREFIX.length());
            return CommandFailure.failed(owned + " while the sink " + sink
                    + " exists, which would repeat or skip records: use sluice connect offsets or sluice connect delete"
                    + " (without such a sink, the user needs " + operation + " on the group)");
        }
        return CommandFailure.denied(operation, "group " + group);
    }

    private static CommandFailure busy(String group, Exception cause) {
        return CommandFailure.failed("group " + group + " has members now: stop its consumers first", cause);
    }
}
