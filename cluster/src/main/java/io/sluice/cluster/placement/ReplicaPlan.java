/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.placement;

import io.sluice.cluster.metadata.Controller.ReassignmentChange;
import io.sluice.cluster.metadata.DefaultReplicas;
import io.sluice.cluster.metadata.Racks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Plans the reassignments that give topics another number of replicas. It needs only what Kafka's protocol tells a
 * client, so the command line and REST share it.
 *
 * <p>New replicas are taken from the {@link BrokerLists}, as for a new topic. A free choice for each partition would
 * need a placement group for each combination of brokers.
 */
public final class ReplicaPlan {
    /** Says why a topic can't get the replicas, and what to do. */
    public static final class RefusedException extends Exception {
        private static final long serialVersionUID = 1;

        private RefusedException(String message) {
            super(message);
        }
    }

    /** The default of {@code sluice.placement.groups}. Here it only limits how many different lists are used. */
    private static final int GROUPS = 64;

    private final int count;
    private final Set<Integer> running;
    private final Set<Integer> draining;
    private final Racks racks;
    private final List<Integer> usable;
    private final List<List<Integer>> lists;
    private final Map<List<Integer>, Integer> uses = new HashMap<>();

    /** @param count the replicas that each partition shall have, at least one */
    public ReplicaPlan(int count, Set<Integer> running, Set<Integer> draining, Racks racks) {
        this.count = count;
        this.running = running;
        this.draining = draining;
        this.racks = racks;
        this.usable =
                running.stream().filter(broker -> !draining.contains(broker)).toList();
        this.lists = usable.isEmpty()
                ? List.of()
                : BrokerLists.forGroups(Math.max(GROUPS, usable.size()), usable, racks).stream()
                        .distinct()
                        .toList();
    }

    /**
     * The changes for one topic.
     *
     * @param partitions the replicas of each; of one that moves, those that it moves to
     */
    public List<ReassignmentChange> changes(String topic, List<List<Integer>> partitions, int minInsyncReplicas)
            throws RefusedException {
        List<ReassignmentChange> changes = new ArrayList<>();
        for (int partition = 0; partition < partitions.size(); partition++) {
            List<Integer> replicas = partitions.get(partition);
            if (replicas.size() != count) {
                check(topic, partition, replicas, minInsyncReplicas);
                List<Integer> kept = replicas.stream()
                        .filter(broker -> !draining.contains(broker))
                        .toList();
                changes.add(
                        new ReassignmentChange(topic, partition, kept.size() < count ? raised(kept) : lowered(kept)));
            }
        }
        return changes;
    }

    /**
     * The same for a topic that the user has named. If it has the replicas already, one partition is reassigned to where it
     * is, which keeps the topic from gaining more when nodes join.
     */
    public List<ReassignmentChange> choice(String topic, List<List<Integer>> partitions, int minInsyncReplicas)
            throws RefusedException {
        List<ReassignmentChange> changes = changes(topic, partitions, minInsyncReplicas);
        return !changes.isEmpty() || count >= DefaultReplicas.FULL
                ? changes
                : IntStream.range(0, partitions.size())
                        .filter(partition -> Collections.disjoint(partitions.get(partition), draining))
                        .limit(1)
                        .mapToObj(partition -> new ReassignmentChange(topic, partition, partitions.get(partition)))
                        .toList();
    }

    private void check(String topic, int partition, List<Integer> replicas, int minInsyncReplicas)
            throws RefusedException {
        String refusal = topic + " can't get " + count + (count == 1 ? " replica: " : " replicas: ");
        if (count > usable.size()) {
            throw new RefusedException(refusal + "only " + usable.size()
                    + (usable.size() == 1 ? " node is" : " nodes are") + " running"
                    + (draining.isEmpty() ? "" : " and not drained") + ". Start more nodes first.");
        } else if (count < replicas.size() && count < minInsyncReplicas) {
            throw new RefusedException(
                    refusal + "its min.insync.replicas is " + minInsyncReplicas + ". Lower that setting too.");
        } else if (replicas.stream().noneMatch(running::contains)) {
            throw new RefusedException(refusal + "partition " + partition + " is only on the missing nodes " + replicas
                    + ". Start them first.");
        }
    }

    private List<Integer> lowered(List<Integer> replicas) {
        List<Integer> present = replicas.stream().filter(running::contains).toList();
        return Stream.concat(BrokerLists.first(count, present, racks).stream(), replicas.stream())
                .distinct()
                .limit(count)
                .toList();
    }

    /** The lists that begin with these replicas take turns, so that a leader gets different followers. */
    private List<Integer> raised(List<Integer> replicas) {
        List<Integer> present = replicas.stream().filter(running::contains).toList();
        List<Integer> list = beginningWith(present)
                .min(Comparator.comparingInt(one -> uses.getOrDefault(one, 0)))
                .or(() -> beginningWith(present.subList(0, 1)).findFirst())
                .orElseThrow();
        uses.merge(list, 1, Integer::sum);
        return filled(replicas, list);
    }

    private Stream<List<Integer>> beginningWith(List<Integer> brokers) {
        return lists.stream().filter(list -> list.subList(0, brokers.size()).equals(brokers));
    }

    private List<Integer> filled(List<Integer> replicas, List<Integer> list) {
        List<Integer> filled = new ArrayList<>(replicas);
        while (filled.size() < count) {
            Map<String, Integer> inRack = racks.counts(filled);
            filled.add(list.stream()
                    .filter(broker -> !filled.contains(broker))
                    .min(Comparator.comparingInt(broker -> inRack.getOrDefault(racks.of(broker), 0)))
                    .orElseThrow());
        }
        return List.copyOf(filled);
    }
}
