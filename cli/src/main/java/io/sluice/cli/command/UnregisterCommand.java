/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.ordered;
import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code sluice cluster unregister}. A lost node is emptied by ordinary reassignments, which cannot lose records. */
@Command(name = "unregister", description = "Remove a node from the cluster for good. Drain it first, then stop it.")
final class UnregisterCommand implements Callable<Integer> {
    private static final String CHANGE_VOTERS = "name the voters without it, with sluice cluster voters";
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

    @Mixin
    private Connection connection;

    @Mixin
    private Output output;

    @Parameters(paramLabel = "NODE")
    private int node;

    @Option(
            names = "--lost",
            description = "The node can't be drained. Other nodes take its replicas; where none can, a partition keeps"
                    + " one replica less. No record is given up.")
    private boolean lost;

    @Override
    public Integer call() throws Exception {
        try (Admin admin = connection.admin()) {
            ClusterNodes nodes = ClusterNodes.of(connection, admin);
            if (!nodes.get(node).isFenced()) {
                throw CommandFailure.failed("node " + node + " is running: stop it first");
            }
            Map<String, Object> json = ordered("node", node, "unregistered", true);
            boolean votes = isVoter(admin);
            if (lost && votes) {
                throw CommandFailure.failed("node " + node + " is a voter: first " + CHANGE_VOTERS);
            } else if (lost) {
                json.putAll(reassign(admin, awaitLeaders(admin), nodes.running()));
            }
            unregister(admin);
            if (votes) {
                output.warn("node " + node + " still counts as a voter: " + CHANGE_VOTERS);
            }
            if (!output.printedJson(json)) {
                output.say("node " + node + " does not belong to the cluster any more");
            }
            return 0;
        }
    }

    private boolean isVoter(Admin admin) throws Exception {
        try {
            return connection.await(admin.describeMetadataQuorum().quorumInfo()).voters().stream()
                    .anyMatch(voter -> voter.replicaId() == node);
        } catch (ApiException unknown) {
            if (lost) {
                throw unknown;
            }
            // A drained node may leave in any case, so only a warning depends on the answer.
            return false;
        }
    }

    /** A leader on another node proves that a partition has all its records there. */
    private Collection<TopicDescription> awaitLeaders(Admin admin) throws Exception {
        long start = System.nanoTime();
        while (true) {
            Collection<TopicDescription> topics = ClusterCommand.topics(connection, admin);
            refuse(
                    ClusterStatus.names(
                            topics, one -> isStranded(one) && one.replicas().size() == 1),
                    "only copy",
                    "has the only copy of %s: start it again, or give up the records with sluice topics delete");
            List<String> leaderless = ClusterStatus.names(topics, this::isStranded);
            if (leaderless.isEmpty()) {
                return topics;
            } else if (isOver(start)) {
                refuse(
                        leaderless,
                        "no leader",
                        "may have the newest records of %s: start or replace the missing nodes, or give up the records"
                                + " with sluice topics delete");
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
    }

    private boolean isStranded(TopicPartitionInfo partition) {
        return ids(partition).contains(node)
                && (partition.leader() == null || partition.leader().id() == node);
    }

    private void refuse(List<String> partitions, String label, String reason) {
        if (!partitions.isEmpty()) {
            output.printedJson(ordered("node", node, "unregistered", false, "neededBy", partitions));
            partitions.forEach(name -> output.say(label + "  " + name));
            throw CommandFailure.failed(
                    "node " + node + " " + reason.formatted(plural(partitions.size(), "partition")));
        }
    }

    /** @return the fields for {@code --json} */
    private Map<String, Object> reassign(Admin admin, Collection<TopicDescription> topics, List<Node> running)
            throws Exception {
        Map<TopicPartition, List<Integer>> assigned = assigned(admin, topics);
        Map<TopicPartition, List<Integer>> targets = RemovalPlan.of(node, assigned, running, draining(admin, running));
        Map<TopicPartition, Optional<NewPartitionReassignment>> request = new HashMap<>();
        targets.forEach((one, target) -> request.put(one, Optional.of(new NewPartitionReassignment(target))));
        connection.await(admin.alterPartitionReassignments(request).all());
        List<TopicPartition> reduced = targets.keySet().stream()
                .filter(one -> targets.get(one).size() < assigned.get(one).size())
                .toList();
        int moving = targets.size() - reduced.size();
        if (moving > 0) {
            output.say("copying " + plural(moving, "partition")
                    + " to other nodes: sluice cluster rebalance --status shows the progress");
        }
        List<String> names =
                reduced.stream().map(TopicPartition::topic).distinct().toList();
        if (!names.isEmpty()) {
            output.say("one replica less, because no other node can take it: " + ClusterStatus.some(names));
        }
        return ordered("partitionsMoving", moving, "topicsWithFewerReplicas", names);
    }

    private Map<TopicPartition, List<Integer>> assigned(Admin admin, Collection<TopicDescription> topics)
            throws Exception {
        Map<TopicPartition, List<Integer>> assigned =
                new TreeMap<>(Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition));
        for (TopicDescription topic : topics) {
            topic.partitions()
                    .forEach(one -> assigned.put(new TopicPartition(topic.name(), one.partition()), ids(one)));
        }
        connection
                .await(admin.listPartitionReassignments().reassignments())
                .forEach((partition, move) -> assigned.put(
                        partition,
                        move.replicas().stream()
                                .filter(replica -> !move.removingReplicas().contains(replica))
                                .toList()));
        return assigned;
    }

    private Set<Integer> draining(Admin admin, List<Node> running) throws Exception {
        Set<Integer> draining = new TreeSet<>();
        for (Node one : running) {
            if (ClusterCommand.isSet(connection, admin, one.idString(), ClusterCommand.DRAIN)) {
                draining.add(one.id());
            }
        }
        return draining;
    }

    /** The controller refuses until the replica sets without a lost node are in force. */
    private void unregister(Admin admin) throws Exception {
        long start = System.nanoTime();
        while (true) {
            try {
                connection.await(admin.unregisterBroker(node).all());
                return;
            } catch (InvalidRequestException refused) {
                if (!lost || isOver(start)) {
                    throw refused;
                }
                LockSupport.parkNanos(POLL_INTERVAL.toNanos());
            }
        }
    }

    private boolean isOver(long startNanos) {
        return System.nanoTime() - startNanos > connection.timeout().toNanos();
    }

    private static List<Integer> ids(TopicPartitionInfo partition) {
        return partition.replicas().stream().map(Node::id).toList();
    }
}
