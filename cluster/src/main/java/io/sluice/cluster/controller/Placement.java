/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataImage.PartitionInfo;
import io.sluice.cluster.metadata.Racks;
import io.sluice.cluster.placement.BrokerLists;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Where partitions go (D3): the groups form rounds in which each broker leads once, and a topic fills one round after the other.
 * A partition goes to the first r brokers of its group's list ({@link BrokerLists}). The followers differ between rounds, so that several brokers can take over from one.
 * Where a group keeps another list, because it has partitions already, its place is taken by one with the right list.
 */
final class Placement {
    private Placement() {}

    /** The broker lists for a cluster's groups, with brokers that are being drained last. */
    static List<List<Integer>> groups(ClusterImage image, Set<Integer> brokers, Racks racks) {
        Set<Integer> draining = image.draining();
        List<Integer> last =
                brokers.stream().filter(draining::contains).sorted().toList();
        List<Integer> wanted =
                brokers.stream().filter(broker -> !draining.contains(broker)).toList();
        if (wanted.isEmpty()) {
            return BrokerLists.forGroups(image.placementGroupCount(), last, racks);
        }
        return BrokerLists.forGroups(image.placementGroupCount(), wanted, racks).stream()
                .map(list -> Stream.concat(list.stream(), last.stream()).toList())
                .toList();
    }

    /**
     * The lists for other brokers or racks than before. Groups that hold nothing are laid anew; a group that holds topics keeps its order, for that says where their
     * data is and who leads: it gets new brokers at its end, and loses those that are gone.
     */
    static List<List<Integer>> laid(ClusterImage image, Set<Integer> brokers, Racks racks) {
        List<List<Integer>> fresh = groups(image, brokers, racks);
        Set<Integer> used = Groups.used(image);
        List<List<Integer>> lists = new ArrayList<>();
        for (int group = 0; group < image.placementGroups().size(); group++) {
            boolean keeps = used.contains(group) || group >= fresh.size();
            List<Integer> list = new ArrayList<>(keeps ? image.placementGroups().get(group) : fresh.get(group));
            list.removeIf(broker -> !brokers.contains(broker));
            brokers.stream().filter(broker -> !list.contains(broker)).sorted().forEach(list::add);
            lists.add(List.copyOf(list));
        }
        return List.copyOf(lists);
    }

    /** The brokers that partitions may be put on, as a set that the caller may change. */
    static Set<Integer> brokers(MetadataImage image) {
        return new TreeSet<>(image.brokerIds());
    }

    /**
     * Partitions {@code from} (inclusive) to {@code to} (exclusive).
     *
     * @param live brokers that are in the cluster now
     */
    static List<PartitionInfo> spread(
            ClusterImage image, Groups groups, Set<Integer> live, int startGroup, int from, int to, int replicas)
            throws Refusal {
        Racks racks = Racks.of(image);
        Set<Integer> draining = image.draining();
        List<List<Integer>> lists = groups.wanted();
        int width = (int) lists.stream().map(list -> list.get(0)).distinct().count();
        int rounds = rounds(lists, width);
        List<PartitionInfo> partitions = new ArrayList<>(to - from);
        List<Integer> shared = List.of();
        for (int p = from; p < to; p++) {
            int group = (startGroup / width + p / width) % rounds * width + (startGroup + p) % width;
            List<Integer> list = lists.get(group);
            List<Integer> chosen = first(present(list, replicas, live), replicas, draining, racks);
            try {
                group = groups.of(group, chosen, list);
            } catch (Refusal full) {
                chosen = image.placementGroups().get(group).subList(0, replicas);
                if (!live.containsAll(chosen) || !Collections.disjoint(chosen, draining)) {
                    throw full;
                }
            }
            shared = chosen.equals(shared) ? shared : List.copyOf(chosen);
            partitions.add(new PartitionInfo(p, group, shared));
        }
        return List.copyOf(partitions);
    }

    /** The rounds that topics use: complete ones, and equally many of each variant. The rest would give some brokers two turns in a row. */
    private static int rounds(List<List<Integer>> lists, int width) {
        int complete = lists.size() / width;
        long variants = IntStream.range(0, complete)
                .mapToObj(round -> lists.subList(round * width, (round + 1) * width))
                .distinct()
                .count();
        return complete - (int) (complete % variants);
    }

    /** A list without those who are away; of these only as many as there must be, and in the list's order: they lead again when they are back. */
    private static List<Integer> present(List<Integer> list, int count, Set<Integer> live) {
        long there = list.stream().filter(live::contains).count();
        Set<Integer> needed = list.stream()
                .filter(broker -> !live.contains(broker))
                .limit(Math.max(0, count - there))
                .collect(Collectors.toSet());
        return list.stream()
                .filter(broker -> live.contains(broker) || needed.contains(broker))
                .toList();
    }

    /** The first brokers of a list that are in as many racks as can be; draining ones only where there are too few others. */
    private static List<Integer> first(List<Integer> list, int count, Set<Integer> draining, Racks racks) {
        List<Integer> staying =
                list.stream().filter(broker -> !draining.contains(broker)).toList();
        return Stream.concat(
                        BrokerLists.first(count, staying, racks).stream(),
                        list.stream().filter(draining::contains))
                .limit(count)
                .toList();
    }

    /**
     * Partitions where the request says on which brokers.
     *
     * @param replicas so many each must have
     */
    static List<PartitionInfo> assigned(
            ClusterImage image, Groups groups, int startGroup, int from, List<List<Integer>> assignments, int replicas)
            throws Refusal {
        List<PartitionInfo> partitions = new ArrayList<>(assignments.size());
        for (int i = 0; i < assignments.size(); i++) {
            List<Integer> brokers = assignments.get(i);
            check(image, from + i, brokers);
            if (brokers.size() != replicas) {
                throw refusal("The manual partition assignment includes a partition with " + brokers.size()
                        + " replica(s), but this is not consistent with previous partitions, which have "
                        + replicas + " replica(s).");
            }
            int group = groups.of(Math.floorMod(startGroup + from + i, image.placementGroupCount()), brokers);
            partitions.add(new PartitionInfo(from + i, group, List.copyOf(brokers)));
        }
        return List.copyOf(partitions);
    }

    /** @throws Refusal unless these brokers can have the partition */
    static void check(ClusterImage image, int partition, List<Integer> brokers) throws Refusal {
        if (brokers.isEmpty()) {
            throw refusal(
                    "The manual partition assignment includes an empty replica list for partition " + partition + ".");
        } else if (brokers.stream().distinct().count() != brokers.size()) {
            throw refusal("The manual partition assignment includes a broker twice for partition " + partition + ".");
        }
        Set<Integer> there = brokers(image);
        for (int broker : brokers) {
            if (!there.contains(broker)) {
                throw refusal("The manual partition assignment includes broker " + broker
                        + ", but no such broker is registered.");
            } else if (image.draining().contains(broker)) {
                throw refusal(
                        "The manual partition assignment includes broker " + broker + ", which is being drained.");
            }
        }
    }

    private static Refusal refusal(String message) {
        return new Refusal(ErrorCode.INVALID_REPLICA_ASSIGNMENT, message);
    }
}
