/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cluster.metadata.LossReport;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Uuid;

/**
 * The partitions that may have lost records, for the verdict.
 *
 * @param names those of them that the user may describe
 */
record LostRecords(LossReport report, List<String> names) {
    /** Reads the settings of any node. */
    static LossReport reportIn(Config facts) {
        ConfigEntry entry = facts.get(LossReport.KEY);
        return entry == null ? LossReport.NONE : LossReport.parse(entry.value());
    }

    static LostRecords of(LossReport report, Collection<TopicDescription> topics) {
        Set<LossReport.Partition> lost = Set.copyOf(report.partitions());
        return new LostRecords(
                report,
                topics.stream()
                        .sorted(Comparator.comparing(TopicDescription::name))
                        .flatMap(topic -> topic.partitions().stream()
                                .filter(one ->
                                        lost.contains(new LossReport.Partition(id(topic.topicId()), one.partition())))
                                .map(one -> topic.name() + "-" + one.partition()))
                        .toList());
    }

    private static UUID id(Uuid id) {
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    boolean isEmpty() {
        return report.count() == 0;
    }

    String line() {
        return plural(report.count(), "partition") + " may have lost records"
                + (names.isEmpty() ? "" : ": " + ClusterStatus.some(names, report.count()));
    }

    /** For {@code --json}. */
    Map<String, Object> fields() {
        return ordered("possibleLossPartitions", report.count(), "possibleLossPartitionNames", names);
    }
}
