/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.placement;

import io.sluice.cluster.metadata.Racks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Lists of brokers for placement groups: each broker is first in one of them, and however many a topic takes from a list, they are in as many racks as they can be.
 *
 * <pre>
 *   racks a: 1 2   b: 3 4   c: 5          1 3 5 2 4
 *                                         3 5 2 1 4
 *   the brokers, racks in turn:           5 2 4 3 1
 *     1 3 5 2 4                           2 4 5 1 3
 *                                         4 1 5 3 2
 * </pre>
 *
 * <p>Racks come before even shares: a rack with few brokers has a replica of everything all the same, and its brokers have more than others. Within a rack all have the same, as
 * long as a topic has no more replicas than there are racks. Without racks each list is the brokers in turn.
 */
public final class BrokerLists {
    /** Each variant of the lists may need additional groups when brokers come or go, and those are limited. */
    private static final int VARIANTS_MAX = 4;

    private BrokerLists() {}

    /** The broker list of each of {@code count} groups. */
    public static List<List<Integer>> forGroups(int count, Collection<Integer> brokers, Racks racks) {
        int width = brokers.size();
        List<List<List<Integer>>> variants =
                variants(brokers, racks, Math.max(1, Math.min(VARIANTS_MAX, count / width)));
        return IntStream.range(0, count)
                .mapToObj(group -> List.copyOf(
                        variants.get(group / width % variants.size()).get(group % width)))
                .toList();
    }

    /** As many lists as there are brokers. */
    static List<List<Integer>> of(Collection<Integer> brokers, Racks racks) {
        return of(brokers, racks, 0);
    }

    /** Up to {@code max} sets of lists with the same leaders in the same order, but with other first followers. */
    static List<List<List<Integer>>> variants(Collection<Integer> brokers, Racks racks, int max) {
        Map<List<Integer>, List<List<Integer>>> byFollowers = new LinkedHashMap<>();
        for (int shift = 0; shift < brokers.size() && byFollowers.size() < max; shift++) {
            List<List<Integer>> lists = of(brokers, racks, shift);
            byFollowers.putIfAbsent(
                    lists.stream()
                            .flatMap(list -> list.stream().skip(1).limit(1))
                            .toList(),
                    lists);
        }
        return List.copyOf(byFollowers.values());
    }

    /** @param shift how many brokers behind the leader are passed over at first */
    private static List<List<Integer>> of(Collection<Integer> brokers, Racks racks, int shift) {
        List<Integer> turn = inTurn(brokers, racks);
        List<List<Integer>> lists = new ArrayList<>();
        Map<Integer, Integer> taken = new HashMap<>();
        for (int broker : turn) {
            lists.add(new ArrayList<>(List.of(broker)));
            taken.put(broker, 1);
        }
        for (int size = 1; size < turn.size(); size++) {
            for (int first = 0; first < turn.size(); first++) {
                List<Integer> others = new ArrayList<>(turn.subList(first + 1, turn.size()));
                others.addAll(turn.subList(0, first));
                Collections.rotate(others, -shift);
                int next = next(lists.get(first), others, racks, taken);
                lists.get(first).add(next);
                taken.merge(next, 1, Integer::sum);
            }
        }
        return lists;
    }

    /** So many of these brokers: the first, and behind it always the next of a rack that has given least. */
    public static List<Integer> first(int count, List<Integer> brokers, Racks racks) {
        List<Integer> list = new ArrayList<>();
        while (list.size() < Math.min(count, brokers.size())) {
            list.add(next(list, brokers, racks, Map.of()));
        }
        return list;
    }

    /** What a list goes on with: a broker of a rack that it has least of, of these one that is taken least, of these the first. */
    private static int next(List<Integer> list, List<Integer> brokers, Racks racks, Map<Integer, Integer> taken) {
        Map<String, Integer> counts = racks.counts(list);
        return brokers.stream()
                .filter(broker -> !list.contains(broker))
                .min(Comparator.<Integer>comparingInt(broker -> counts.getOrDefault(racks.of(broker), 0))
                        .thenComparingInt(broker -> taken.getOrDefault(broker, 0)))
                .orElseThrow();
    }

    /** Each rack's brokers at even distances, so that neighbours are in different racks wherever that can be. */
    private static List<Integer> inTurn(Collection<Integer> brokers, Racks racks) {
        Map<String, List<Integer>> byRack = new HashMap<>();
        brokers.stream()
                .sorted()
                .forEach(broker -> byRack.computeIfAbsent(racks.of(broker), rack -> new ArrayList<>())
                        .add(broker));
        Map<Integer, Double> places = new TreeMap<>();
        byRack.values().forEach(rack -> {
            for (int i = 0; i < rack.size(); i++) {
                places.put(rack.get(i), (2 * i + 1) / (2.0 * rack.size()));
            }
        });
        return places.keySet().stream()
                .sorted(Comparator.<Integer>comparingDouble(places::get)
                        .thenComparing(broker -> byRack.get(racks.of(broker)).get(0)))
                .toList();
    }
}
