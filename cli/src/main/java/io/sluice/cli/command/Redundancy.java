/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.Failures;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.DescribeMetadataQuorumOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * What would not survive the loss of a node. It is advice: a cluster without redundancy can be healthy.
 *
 * @param voters null if the cluster did not name them
 */
record Redundancy(List<Integer> voters, int singleReplicaTopics, List<String> lines) {
    private static final int NODES_NEEDED = 3;
    private static final int TIMEOUT_MS = 5_000;
    private static final int TOPICS_PER_REQUEST = 500;
    private static final Comparator<String> INTERNAL_LAST =
            Comparator.comparing((String name) -> name.startsWith("_")).thenComparing(name -> name);

    static Redundancy of(Connection connection, Admin admin, ClusterNodes nodes, Collection<TopicDescription> topics)
            throws Exception {
        List<String> single = topics.stream()
                .filter(topic -> fewestReplicas(topic) <= 1)
                .map(TopicDescription::name)
                .sorted(INTERNAL_LAST)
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
            int replicas = Math.min(NODES_NEEDED, nodes.registered().size());
            lines.add(plural(single.size(), "topic") + " with one replica (" + ClusterStatus.some(single) + "): "
                    + raising(single, topics, replicas));
        }
        try {
            List<String> names = needingAllReplicas(connection, admin, topics);
            if (!names.isEmpty()) {
                lines.add(plural(names.size(), "topic") + " whose min.insync.replicas needs every replica ("
                        + ClusterStatus.some(names)
                        + "): writes stop if a node is lost; add a replica or lower it with sluice topics configure");
            }
        } catch (ApiException e) {
            lines.add("min.insync.replicas not checked: " + Failures.line(e));
        }
        return new Redundancy(voters, single.size(), lines);
    }

    /** {@code --all} would take replicas from a topic that has more. */
    static String raising(List<String> single, Collection<TopicDescription> topics, int replicas) {
        boolean lowers = topics.stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> partition.replicas().size() > replicas);
        String which = single.size() == 1 ? single.get(0) : lowers ? "TOPIC" : "--all";
        return "sluice topics configure " + which + " --replicas " + replicas;
    }

    private static List<String> needingAllReplicas(
            Connection connection, Admin admin, Collection<TopicDescription> topics) throws Exception {
        Map<String, Integer> replicas =
                topics.stream().collect(Collectors.toMap(TopicDescription::name, Redundancy::fewestReplicas));
        List<ConfigResource> replicated = replicas.keySet().stream()
                .filter(name -> replicas.get(name) > 1)
                .map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name))
                .toList();
        var options = new DescribeConfigsOptions().timeoutMs(Math.min(TIMEOUT_MS, connection.timeoutMs()));
        List<String> names = new ArrayList<>();
        for (int from = 0; from < replicated.size(); from += TOPICS_PER_REQUEST) {
            var some = replicated.subList(from, Math.min(replicated.size(), from + TOPICS_PER_REQUEST));
            for (var answer : admin.describeConfigs(some, options).values().entrySet()) {
                String name = answer.getKey().name();
                try {
                    var needed = connection.await(answer.getValue()).get(TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG);
                    if (Integer.parseInt(needed.value().strip()) >= replicas.get(name)) {
                        names.add(name);
                    }
                } catch (UnknownTopicOrPartitionException deleted) {
                    // The topics of live queries come and go.
                }
            }
        }
        names.sort(INTERNAL_LAST);
        return names;
    }

    private static int fewestReplicas(TopicDescription topic) {
        return topic.partitions().stream()
                .mapToInt(partition -> partition.replicas().size())
                .min()
                .orElse(0);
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
