/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import static io.sluice.deploy.command.TopicsCommand.ordered;
import static io.sluice.deploy.command.TopicsCommand.plural;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ApiException;

/**
 * What would not survive the loss of a node. It is advice: a cluster without redundancy can be healthy.
 *
 * @param voters null if the cluster did not name them
 */
record Redundancy(List<Integer> voters, int singleReplicaTopics, List<String> lines) {
    private static final int NODES_NEEDED = 3;
    private static final int TIMEOUT_MS = 5_000;

    static Redundancy of(Connection connection, Admin admin, ClusterNodes nodes, Collection<TopicDescription> topics)
            throws Exception {
        List<String> single = topics.stream()
                .filter(topic -> topic.partitions().stream()
                        .anyMatch(partition -> partition.replicas().size() <= 1))
                .map(TopicDescription::name)
                .sorted(Comparator.comparing((String name) -> name.startsWith("_"))
                        .thenComparing(name -> name))
                .toList();
        List<String> lines = new ArrayList<>();
        List<Integer> voters = null;
        try {
            var options = new DescribeMetadataQuorumOptions().timeoutMs(Math.min(TIMEOUT_MS, connection.timeoutMs()));
            voters = VotersCommand.ids(
                    connection.await(admin.describeMetadataQuorum(options).quorumInfo()));
            lines.addAll(aboutVoters(voters, nodes));
        } catch (ApiException e) {
            lines.add("voters not checked: " + Failures.line(e));
        }
        if (!single.isEmpty() && nodes.registered().size() > 1) {
            lines.add(plural(single.size(), "topic") + " with one replica (" + ClusterStatus.some(single)
                    + "): sluice topics configure " + (single.size() == 1 ? single.get(0) : "--all") + " --replicas "
                    + Math.min(NODES_NEEDED, nodes.registered().size()));
        }
        return new Redundancy(voters, single.size(), lines);
    }

    static List<String> aboutVoters(List<Integer> voters, ClusterNodes nodes) {
        List<Integer> missing =
                voters.stream().filter(node -> !nodes.runs(node)).toList();
        if (voters.size() - missing.size() - 1 > voters.size() / 2) {
            return List.of();
        }
        if (!missing.isEmpty()) {
            return List.of("the cluster stops if another voter is lost: start node " + ClusterNodes.inWords(missing)
                    + ", or choose others with sluice cluster voters");
        }
        if (nodes.registered().size() == 1) {
            return List.of("none with one node: add two with --seeds, then run sluice cluster voters");
        }
        String risk = "the cluster stops if voter "
                + voters.stream().map(String::valueOf).collect(Collectors.joining(" or ")) + " is lost: ";
        if (nodes.running().size() < NODES_NEEDED) {
            return List.of(risk + "run three nodes, and name them in sluice cluster voters");
        }
        String proposed = nodes.running().stream()
                .map(Node::id)
                .sorted(Comparator.comparing(node -> !voters.contains(node)))
                .limit(NODES_NEEDED)
                .map(String::valueOf)
                .collect(Collectors.joining(","));
        return List.of(risk + "sluice cluster voters " + proposed);
    }

    /** For {@code --json}. */
    Map<String, Object> fields() {
        return ordered("voters", voters, "singleReplicaTopics", singleReplicaTopics, "redundancyWarnings", lines);
    }
}
