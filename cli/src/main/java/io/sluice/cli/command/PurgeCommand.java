/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice topics purge TOPIC}: deletes records from the beginning of the partitions on. */
@Command(name = "purge", description = "Delete the records of a topic, or the old ones among them. The topic stays.")
final class PurgeCommand implements Callable<Integer> {
    @Mixin
    private Connection connection;

    @Mixin
    private Output output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(index = "0", paramLabel = "TOPIC")
    private String topic;

    @Option(
            names = "--before",
            paramLabel = "POSITION",
            defaultValue = "latest",
            description =
                    "Delete the records before this position only: " + Position.SYNTAX + ". Default: all records.")
    private String before;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            split = ",",
            description = "Delete in these partitions only, separated by commas.")
    private List<Integer> partitions;

    @Override
    public Integer call() throws Exception {
        Position position = GroupsCommand.position("--before", before);
        try (Admin admin = connection.admin()) {
            List<TopicPartition> wanted = TopicsCommand.partitions(connection, admin, topic, partitions);
            Map<TopicPartition, Long> starts =
                    PartitionOffsets.of(connection, admin, wanted).start();
            Map<TopicPartition, Long> ends = PartitionOffsets.at(connection, admin, wanted, position);
            ends.entrySet().removeIf(end -> end.getValue() <= starts.get(end.getKey()));
            long records = new PartitionOffsets(starts, ends).records();
            if (records > 0) {
                confirmation.ask("delete " + plural(records, "record") + " of " + topic
                        + Dependents.of(connection, admin, List.of(topic)).getOrDefault(topic, ""));
                delete(admin, ends);
            }
            output.say("deleted " + plural(records, "record") + " of " + topic);
            output.printedJson(ordered("topic", topic, "deleted", records, "partitions", json(starts, ends)));
        }
        return 0;
    }

    private void delete(Admin admin, Map<TopicPartition, Long> ends) throws Exception {
        Map<TopicPartition, RecordsToDelete> asked = new HashMap<>();
        ends.forEach((partition, end) -> asked.put(partition, RecordsToDelete.beforeOffset(end)));
        try {
            connection.await(admin.deleteRecords(asked).all());
        } catch (PolicyViolationException compacted) {
            throw CommandFailure.failed(
                    "topic " + topic + " is compacted: its records are deleted by tombstones, or with"
                            + " cleanup.policy=compact,delete (sluice topics configure)",
                    compacted);
        }
    }

    private static List<Map<String, Object>> json(Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> sorted = new TreeMap<>(Comparator.comparingInt(TopicPartition::partition));
        sorted.putAll(starts);
        sorted.putAll(ends);
        List<Map<String, Object>> partitions = new ArrayList<>();
        sorted.forEach((partition, start) ->
                partitions.add(ordered("partition", partition.partition(), "startOffset", start)));
        return partitions;
    }
}
