/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Racks;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class BrokerListsTest {
    private static final int GROUPS = 64;

    @Test
    void withoutRacksTheListsAreTheBrokersInTurn() {
        assertThat(BrokerLists.of(List.of(3, 1, 2), Racks.UNKNOWN))
                .containsExactly(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2));
    }

    @Test
    void theListsOfUnequalRacksAreThoseThatAreDrawn() {
        Racks racks = new Racks(Map.of(1, "a", 2, "a", 3, "b", 4, "b", 5, "c"));
        assertThat(BrokerLists.of(List.of(1, 2, 3, 4, 5), racks))
                .containsExactly(
                        List.of(1, 3, 5, 2, 4),
                        List.of(3, 5, 2, 1, 4),
                        List.of(5, 2, 4, 3, 1),
                        List.of(2, 4, 5, 1, 3),
                        List.of(4, 1, 5, 3, 2));
    }

    @Test
    void brokersWithoutARackAreOneRack() {
        Racks racks = new Racks(Map.of(1, "a", 2, "a"));
        assertThat(BrokerLists.of(List.of(1, 2, 3, 4), racks))
                .allSatisfy(list ->
                        assertThat(racks.counts(list.subList(0, 2))).containsOnly(Map.entry("a", 1), Map.entry("", 1)));
    }

    @Property(tries = 300)
    void everyBeginningOfAListIsInAsManyRacksAsItCanBe(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 30) int brokers,
            @ForAll @IntRange(min = 1, max = 6) int most) {
        // Given
        Random random = new Random(seed);
        Map<Integer, String> byBroker = new HashMap<>();
        for (int broker = 1; broker <= brokers; broker++) {
            // The first racks have more brokers than the last ones.
            byBroker.put(broker, "rack-" + random.nextInt(1 + random.nextInt(most)));
        }
        Racks racks = new Racks(byBroker);
        int there = racks.counts(byBroker.keySet()).size();

        // When
        List<List<Integer>> lists = BrokerLists.forGroups(GROUPS, byBroker.keySet(), racks);

        // Then: many groups have the same list, and each list is checked once
        for (List<Integer> list : new LinkedHashSet<>(lists)) {
            assertThat(list).doesNotHaveDuplicates();
            for (int size = 1; size <= brokers; size++) {
                List<Integer> replicas = list.subList(0, size);
                assertThat(racks.counts(replicas))
                        .as("racks of %s in %s", replicas, byBroker)
                        .hasSize(Math.min(size, there));
            }
        }
        assertThat(spread(taken(lists, 1, byBroker.keySet()).values()))
                .as("leaders")
                .isLessThanOrEqualTo(1);
        for (int size = 1; size <= there; size++) {
            Map<Integer, Integer> taken = taken(lists.subList(0, brokers), size, byBroker.keySet());
            for (String rack : racks.counts(byBroker.keySet()).keySet()) {
                List<Integer> counts = new ArrayList<>();
                taken.forEach((broker, count) -> {
                    if (racks.of(broker).equals(rack)) {
                        counts.add(count);
                    }
                });
                assertThat(spread(counts))
                        .as("replicas on the brokers of %s, with %s each, in %s", rack, size, byBroker)
                        .isLessThanOrEqualTo(1);
            }
        }
    }

    @Property(tries = 300)
    void racksOfOneSizeHaveTheSameNumberOfReplicasOnEachBroker(
            @ForAll @IntRange(min = 1, max = 6) int racks, @ForAll @IntRange(min = 1, max = 5) int size) {
        // Given
        Map<Integer, String> byBroker = new HashMap<>();
        for (int broker = 0; broker < racks * size; broker++) {
            byBroker.put(broker, "rack-" + broker % racks);
        }

        // When
        List<List<Integer>> lists = BrokerLists.of(byBroker.keySet(), new Racks(byBroker));

        // Then
        for (int replicas = 1; replicas <= byBroker.size(); replicas++) {
            assertThat(taken(lists, replicas, byBroker.keySet()).values())
                    .as("%s replicas", replicas)
                    .containsOnly(replicas);
        }
    }

    /** How often each broker is among the first of the lists. */
    private static Map<Integer, Integer> taken(List<List<Integer>> lists, int size, Collection<Integer> brokers) {
        Map<Integer, Integer> taken = new HashMap<>();
        brokers.forEach(broker -> taken.put(broker, 0));
        lists.forEach(list -> list.subList(0, size).forEach(broker -> taken.merge(broker, 1, Integer::sum)));
        return taken;
    }

    private static int spread(Collection<Integer> counts) {
        return Collections.max(counts) - Collections.min(counts);
    }
}
