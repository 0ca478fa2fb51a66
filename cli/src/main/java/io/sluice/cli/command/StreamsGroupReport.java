/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.log.OffsetJumps;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupMemberAssignment.TaskIds;
import org.apache.kafka.clients.admin.StreamsGroupMemberDescription;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.TopicPartition;

/** What {@code sluice groups describe} shows of a streams group: the tasks and the lag of each member. */
final class StreamsGroupReport {
    private final StreamsGroupDescription group;
    private final Map<String, Set<String>> inputsBySubtopology = new HashMap<>();
    private final Map<String, Integer> partitionCounts = new HashMap<>();
    private final List<String> missingTopics;
    private final Map<TopicPartition, AnyGroup.Progress> committed;
    private final Map<TopicPartition, Long> ends;

    StreamsGroupReport(AnyGroup found, StreamsGroupDescription group) throws Exception {
        this.group = group;
        Set<String> topics = new TreeSet<>();
        for (var subtopology : group.subtopologies()) {
            Set<String> inputs = new TreeSet<>(subtopology.sourceTopics());
            inputs.addAll(subtopology.repartitionSourceTopics().keySet());
            inputsBySubtopology.put(subtopology.subtopologyId(), inputs);
            topics.addAll(inputs);
            topics.addAll(subtopology.stateChangelogTopics().keySet());
        }
        List<TopicDescription> existing = GroupsCommand.existing(found.connection(), found.admin(), topics);
        existing.forEach(
                topic -> partitionCounts.put(topic.name(), topic.partitions().size()));
        missingTopics = topics.stream()
                .filter(topic -> !partitionCounts.containsKey(topic))
                .toList();
        committed = found.progress();
        List<TopicPartition> served = TopicsCommand.served(existing).stream()
                .filter(committed::containsKey)
                .toList();
        ends = PartitionOffsets.of(found.connection(), found.admin(), served).end();
    }

    void print(Output output) {
        List<StreamsGroupMemberDescription> members = new ArrayList<>(group.members());
        members.sort(Comparator.comparing(StreamsGroupMemberDescription::processId)
                .thenComparing(StreamsGroupMemberDescription::clientId));
        Table table = new Table("PROCESS", "CLIENT", "HOST", "LAG", "ACTIVE TASKS", "STANDBY TASKS");
        List<Map<String, Object>> entries = new ArrayList<>();
        members.forEach(member -> entries.add(addRow(table, member)));
        String state = group.groupState().toString();
        int coordinator = group.coordinator().id();
        Map<String, Object> json = ordered("group", group.groupId(), "state", state, "assignor", "sticky");
        json.putAll(ordered("coordinator", coordinator, "members", entries, "missingTopics", missingTopics));
        if (output.printedJson(json)) {
            return;
        }
        output.say(group.groupId() + "  (" + state + ", " + plural(members.size(), "member")
                + ", streams group, coordinator is node " + coordinator + ")");
        if (group.groupState() == GroupState.NOT_READY) {
            // Kafka's description does not have the reason.
            output.say("No task runs. The application's log and the group's page in the console say why.");
        }
        if (!missingTopics.isEmpty()) {
            output.say("Missing topics: " + String.join(", ", missingTopics));
        }
        if (!table.isEmpty()) {
            table.lines().forEach(output::say);
        }
    }

    /** Returns the same member for JSON. */
    private Map<String, Object> addRow(Table table, StreamsGroupMemberDescription member) {
        List<String> active = names(member.assignment().activeTasks());
        List<String> standby = names(member.assignment().standbyTasks());
        Set<TopicPartition> partitions = inputs(member.assignment().activeTasks());
        Long lag = lag(partitions);
        String client = member.clientId()
                + member.instanceId().map(id -> " (instance " + id + ")").orElse("");
        table.row(member.processId(), client, member.clientHost(), lag, cell(active), cell(standby));
        Map<String, Object> json = ordered("member", member.memberId());
        json.put("instance", member.instanceId().orElse(null));
        json.put("client", member.clientId());
        json.put("host", member.clientHost());
        json.put("partitions", partitions.stream().map(TopicPartition::toString).toList());
        json.putAll(ordered("process", member.processId(), "activeTasks", active, "standbyTasks", standby, "lag", lag));
        return json;
    }

    private Set<TopicPartition> inputs(List<TaskIds> tasks) {
        Set<TopicPartition> partitions = new TreeSet<>(GroupsCommand.BY_TOPIC);
        for (TaskIds some : tasks) {
            for (String topic : inputsBySubtopology.getOrDefault(some.subtopologyId(), Set.of())) {
                some.partitions().stream()
                        .filter(partition -> partition < partitionCounts.getOrDefault(topic, 0))
                        .forEach(partition -> partitions.add(new TopicPartition(topic, partition)));
            }
        }
        return partitions;
    }

    /** Null if none of the partitions has an offset, or the end of one is unknown. */
    private Long lag(Set<TopicPartition> partitions) {
        List<TopicPartition> counted =
                partitions.stream().filter(committed::containsKey).toList();
        if (counted.isEmpty() || !ends.keySet().containsAll(counted)) {
            return null;
        }
        return counted.stream()
                .mapToLong(one -> OffsetJumps.between(committed.get(one).offset(), ends.get(one)))
                .sum();
    }

    /** Kafka Streams names its tasks like this in logs and folders. */
    private static List<String> names(List<TaskIds> tasks) {
        return tasks.stream()
                .flatMap(some -> some.partitions().stream().sorted().map(number -> some.subtopologyId() + "_" + number))
                .toList();
    }

    private static String cell(List<String> tasks) {
        return tasks.isEmpty() ? null : String.join(" ", tasks);
    }
}
