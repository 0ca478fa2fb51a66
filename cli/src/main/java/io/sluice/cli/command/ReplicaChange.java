/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static io.sluice.cli.command.TopicsCommand.plural;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cluster.metadata.InternalTopics;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.Racks;
import io.sluice.cluster.placement.ReplicaPlan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Gives topics another number of replicas. All are planned before any is changed, and the cluster does the rest alone. */
final class ReplicaChange {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final int POLLS_PER_REPORT = 20;

    /** @param replicas of a partition that moves, those that it moves to */
    private record Assignment(TopicPartition partition, List<Integer> replicas, boolean moving) {}

    private final Connection connection;
    private final Admin admin;
    private final int count;
    private final ReplicaPlan plan;
    private final Map<TopicPartition, Optional<NewPartitionReassignment>> changes = new LinkedHashMap<>();
    private final Set<String> topics = new TreeSet<>();
    private int defaultReplicas = Integer.MAX_VALUE;

    ReplicaChange(Connection connection, Admin admin, int count) throws Exception {
        this.connection = connection;
        this.admin = admin;
        this.count = count;
        Map<Integer, String> racks = new HashMap<>();
        Set<Integer> running = new HashSet<>();
        Set<Integer> draining = new HashSet<>();
        for (Node node : ClusterNodes.of(connection, admin).registered()) {
            racks.put(node.id(), node.hasRack() ? node.rack() : "");
            if (!node.isFenced()) {
                running.add(node.id());
                ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, node.idString());
                Map<String, String> settings = new Configs(connection, admin, broker, null).describe(true);
                if (Boolean.parseBoolean(settings.get(MetadataImage.DRAIN))) {
                    draining.add(node.id());
                }
                defaultReplicas =
                        Math.min(defaultReplicas, Integer.parseInt(settings.get("default.replication.factor")));
            }
        }
        this.plan = new ReplicaPlan(count, running, draining, new Racks(racks));
    }

    /** The lowest {@code default.replication.factor} of the nodes. */
    int defaultReplicas() {
        return defaultReplicas;
    }

    /** @param settings that the same command gives the topic */
    void planTopic(String topic, Map<String, String> settings) throws Exception {
        plan(topic, assignments(List.of(topic)).getOrDefault(topic, List.of()), settings, true);
    }

    /** An internal topic loses replicas only if the user names it. */
    void planAll() throws Exception {
        Set<String> names = connection.await(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        for (var topic : assignments(names).entrySet()) {
            if (!InternalTopics.isShownAsInternal(topic.getKey()) || !lowers(topic.getValue())) {
                plan(topic.getKey(), topic.getValue(), Map.of(), false);
            }
        }
    }

    private boolean lowers(List<Assignment> partitions) {
        return partitions.stream().anyMatch(one -> one.replicas().size() > count);
    }

    private void plan(String topic, List<Assignment> partitions, Map<String, String> settings, boolean named)
            throws Exception {
        int minInsync = lowers(partitions) ? minInsyncReplicas(topic, settings) : 1;
        List<List<Integer>> replicas =
                partitions.stream().map(Assignment::replicas).toList();
        try {
            (named ? plan.choice(topic, replicas, minInsync) : plan.changes(topic, replicas, minInsync))
                    .forEach(change -> changes.put(
                            new TopicPartition(topic, change.partition()),
                            Optional.of(new NewPartitionReassignment(change.replicas()))));
        } catch (ReplicaPlan.RefusedException refused) {
            throw CommandFailure.failed(refused.getMessage(), refused);
        }
        topics.add(topic);
    }

    private int minInsyncReplicas(String topic, Map<String, String> settings) throws Exception {
        String key = TopicConfig.MIN_IN_SYNC_REPLICAS_CONFIG;
        String value = settings.get(key);
        if (value == null) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
            ConfigEntry entry = connection
                    .await(admin.describeConfigs(List.of(resource)).all())
                    .get(resource)
                    .get(key);
            // The default goes down with the replicas.
            value = entry.isDefault() ? "1" : entry.value();
        }
        try {
            return Integer.parseInt(value.strip());
        } catch (NumberFormatException notANumber) {
            throw CommandFailure.failed(key + ": must be a whole number", notANumber);
        }
    }

    void start() throws Exception {
        for (var result : admin.alterPartitionReassignments(changes).values().entrySet()) {
            try {
                connection.await(result.getValue());
            } catch (UnknownTopicOrPartitionException deleted) {
                topics.remove(result.getKey().topic());
            } catch (InvalidReplicaAssignmentException refused) {
                throw CommandFailure.failed(
                        result.getKey() + " keeps its replicas: " + refused.getMessage()
                                + " Other partitions may be changing. Repeat the command when they are done.",
                        refused);
            }
        }
    }

    /** Waits as long as replicas are being copied. The timeout only limits the time in which none can be. */
    void await(Output output) throws Exception {
        Set<TopicPartition> done = new HashSet<>();
        Duration stalled = Duration.ZERO;
        for (int polls = 1; ; polls++) {
            List<Assignment> left = unfinished(done);
            if (left.isEmpty()) {
                return;
            }
            List<Integer> missing = ClusterNodes.of(connection, admin).missing();
            boolean copying = left.stream()
                    .anyMatch(one -> one.moving() && one.replicas().stream().noneMatch(missing::contains));
            stalled = copying ? Duration.ZERO : stalled.plus(POLL);
            if (stalled.compareTo(connection.timeout()) > 0) {
                throw CommandFailure.failed(whyStalled(left.get(0), missing));
            } else if (polls % POLLS_PER_REPORT == 0) {
                output.warn("waiting for " + plural(left.size(), "partition") + ", such as "
                        + left.get(0).partition()
                        + (missing.isEmpty() ? "" : "; missing nodes: " + ClusterNodes.inWords(missing))
                        + " (the change goes on after Ctrl-C)");
            }
            LockSupport.parkNanos(POLL.toNanos());
        }
    }

    /** A partition stays done, even if a rebalance moves it later. */
    private List<Assignment> unfinished(Set<TopicPartition> done) throws Exception {
        List<Assignment> left = new ArrayList<>();
        assignments(topics).values().stream().flatMap(List::stream).forEach(one -> {
            if (!one.moving() && one.replicas().size() == count) {
                done.add(one.partition());
            } else if (!done.contains(one.partition())) {
                left.add(one);
            }
        });
        topics.clear();
        left.forEach(one -> topics.add(one.partition().topic()));
        return left;
    }

    private static String whyStalled(Assignment one, List<Integer> missing) {
        return one.moving()
                ? one.partition() + " waits for the missing node "
                        + one.replicas().stream()
                                .filter(missing::contains)
                                .findFirst()
                                .orElseThrow()
                        + ": the change goes on when it is back"
                : one.partition() + " has " + plural(one.replicas().size(), "replica")
                        + ": a rebalance or another client has changed it meanwhile";
    }

    /** By topic, without those that were deleted. */
    private Map<String, List<Assignment>> assignments(Collection<String> names) throws Exception {
        // A description does not tell whether a partition moves, so the moves are read before and after it.
        Map<TopicPartition, PartitionReassignment> moves = new HashMap<>(moves());
        Map<String, List<Assignment>> found = new TreeMap<>();
        for (var topic : admin.describeTopics(names).topicNameValues().entrySet()) {
            try {
                found.put(
                        topic.getKey(),
                        connection.await(topic.getValue()).partitions().stream()
                                .map(one -> new Assignment(
                                        new TopicPartition(topic.getKey(), one.partition()),
                                        one.replicas().stream().map(Node::id).toList(),
                                        false))
                                .toList());
            } catch (UnknownTopicOrPartitionException deleted) {
                // The topics of live queries come and go.
            }
        }
        moves.putAll(moves());
        found.replaceAll((topic, partitions) -> partitions.stream()
                .map(one -> withMove(one, moves.get(one.partition())))
                .toList());
        return found;
    }

    private static Assignment withMove(Assignment described, PartitionReassignment move) {
        if (move == null) {
            return described;
        }
        List<Integer> target = new ArrayList<>(move.replicas());
        target.removeAll(move.removingReplicas());
        return new Assignment(described.partition(), target, true);
    }

    private Map<TopicPartition, PartitionReassignment> moves() throws Exception {
        return connection.await(admin.listPartitionReassignments().reassignments());
    }
}
