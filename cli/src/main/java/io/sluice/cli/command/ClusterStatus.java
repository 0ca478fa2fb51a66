/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.node.notice.Notice;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;

/**
 * What is wrong with a cluster, by name.
 *
 * @param missing nodes that are registered and don't run
 * @param leaderless partitions that nobody can write to or read from
 * @param underReplicated partitions with a replica that is missing, or behind its leader
 */
record ClusterStatus(
        List<Integer> missing,
        List<String> leaderless,
        List<String> underReplicated,
        DiskTrouble disks,
        LostRecords lost) {
    /** Names on a line for people. */
    private static final int NAMES_MAX = 10;

    /** Names in a list for scripts; the count beside it is complete. */
    private static final int NAMES_MAX_JSON = 1000;

    static ClusterStatus of(List<Integer> missing, Collection<TopicDescription> topics, DiskTrouble disks) {
        return new ClusterStatus(
                missing,
                names(topics, partition -> partition.leader() == null),
                names(
                        topics,
                        partition ->
                                partition.isr().size() < partition.replicas().size()),
                disks,
                LostRecords.of(disks.losses(), topics));
    }

    /** Sorted by topic and number. */
    static List<String> names(Collection<TopicDescription> topics, Predicate<TopicPartitionInfo> which) {
        return topics.stream()
                .sorted(Comparator.comparing(TopicDescription::name))
                .flatMap(topic -> topic.partitions().stream()
                        .filter(which)
                        .map(partition -> topic.name() + "-" + partition.partition()))
                .toList();
    }

    /** Every partition is served and has all its replicas. A node that is missing costs nothing then. */
    boolean healthy() {
        return leaderless.isEmpty() && underReplicated.isEmpty() && disks.isEmpty() && lost.isEmpty();
    }

    /** One line for each kind of trouble, the worst first; or one that says that there is none. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        if (healthy()) {
            lines.add("all partitions are served");
        }
        if (!leaderless.isEmpty()) {
            lines.add(plural(leaderless.size(), "partition") + " without a leader: " + some(leaderless));
        }
        if (!lost.isEmpty()) {
            lines.add(lost.line());
            lines.add("check what they should contain, then run sluice cluster accept-loss");
        }
        if (disks.ranges() > 0) {
            lines.add(plural(disks.ranges(), "damaged range"));
        }
        disks.full().forEach(node -> lines.add("the disk of node " + node + " is full; its replicas take no records"));
        disks.silent().forEach(node -> lines.add("node " + node + " does not answer"));
        disks.notices().stream().filter(Notice::severe).forEach(notice -> lines.add(notice.text()));
        if (!underReplicated.isEmpty()) {
            lines.add(plural(underReplicated.size(), "under-replicated partition") + ": " + some(underReplicated));
        }
        if (!missing.isEmpty()) {
            lines.add((missing.size() == 1 ? "node " : "nodes ")
                    + ClusterNodes.inWords(missing)
                    + (missing.size() == 1 ? " is missing" : " are missing"));
        }
        return lines;
    }

    /** For {@code --json}. */
    Map<String, Object> fields() {
        return ordered(
                "offlinePartitionNames",
                leaderless.stream().limit(NAMES_MAX_JSON).toList(),
                "underReplicatedPartitionNames",
                underReplicated.stream().limit(NAMES_MAX_JSON).toList(),
                "missingNodes",
                missing);
    }

    static String some(List<String> names) {
        return some(names, names.size());
    }

    static String some(List<String> names, int total) {
        int shown = Math.min(names.size(), NAMES_MAX);
        return String.join(", ", names.subList(0, shown))
                + (total > shown ? " and " + plural(total - shown, "more", "more") : "");
    }
}
