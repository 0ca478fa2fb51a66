/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.ClusterNodes;
import io.sluice.cli.connection.CommandFailure;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;

/** Chooses other nodes for the replicas of a lost one. A partition that is on all of them goes on with fewer replicas. */
final class RemovalPlan {
    private final List<Node> usable;
    private final Set<Integer> draining;
    private final Map<Integer, Integer> load = new HashMap<>();

    private RemovalPlan(List<Node> running, Set<Integer> draining) {
        this.usable =
                running.stream().filter(node -> !draining.contains(node.id())).toList();
        this.draining = draining;
    }

    /**
     * The new replicas of each partition that changes.
     *
     * @param assigned the replicas of all partitions; for one that moves, its target
     */
    static Map<TopicPartition, List<Integer>> of(
            int lost, Map<TopicPartition, List<Integer>> assigned, List<Node> running, Set<Integer> draining) {
        RemovalPlan plan = new RemovalPlan(running, draining);
        assigned.values().forEach(replicas -> replicas.forEach(plan::count));
        Map<TopicPartition, List<Integer>> targets = new LinkedHashMap<>();
        assigned.forEach((partition, replicas) -> {
            if (replicas.contains(lost)) {
                targets.put(partition, plan.without(lost, partition, replicas));
            }
        });
        return targets;
    }

    private List<Integer> without(int lost, TopicPartition partition, List<Integer> replicas) {
        List<Integer> target = new ArrayList<>(replicas);
        // The controller refuses a target with a node that is being drained.
        target.removeIf(node -> node == lost || draining.contains(node));
        for (int wanted = replicas.size() - target.size(); wanted > 0; wanted--) {
            best(target).ifPresent(node -> {
                target.add(node);
                count(node);
            });
        }
        if (target.size() < Math.max(1, replicas.size() - 1)) {
            throw CommandFailure.failed(partition + " needs a node that is being drained: add a node, or run"
                    + " sluice cluster drain --undo for " + ClusterNodes.inWords(List.copyOf(draining)));
        }
        return target;
    }

    private Optional<Integer> best(List<Integer> taken) {
        return usable.stream()
                .filter(node -> !taken.contains(node.id()))
                .min(Comparator.comparingLong((Node node) -> inRack(node.rack(), taken))
                        .thenComparingInt(node -> load.getOrDefault(node.id(), 0)))
                .map(Node::id);
    }

    private long inRack(String rack, List<Integer> replicas) {
        return usable.stream()
                .filter(node -> replicas.contains(node.id()) && Objects.equals(node.rack(), rack))
                .count();
    }

    private void count(int node) {
        load.merge(node, 1, Integer::sum);
    }
}
