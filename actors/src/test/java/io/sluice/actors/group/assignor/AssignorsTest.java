/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

class AssignorsTest {
    private static Topic topic(int number, int partitions) {
        return new Topic(new UUID(0, number), "t" + number, partitions);
    }

    private static List<PartitionSet> assign(
            String assignor, int members, List<PartitionSet> previous, Topic... topics) {
        return Assignor.named(assignor)
                .assign(IntStream.range(0, members)
                        .mapToObj(i -> new Subscriber(
                                "m" + i,
                                null,
                                List.of(topics),
                                i < previous.size() ? previous.get(i) : PartitionSet.EMPTY))
                        .toList());
    }

    private static int total(List<PartitionSet> targets) {
        return targets.stream().mapToInt(PartitionSet::size).sum();
    }

    private static int distinct(List<PartitionSet> targets) {
        return targets.stream().reduce(PartitionSet.EMPTY, PartitionSet::plus).size();
    }

    @Property(tries = 200)
    void uniformIsBalancedAndMovesOnlyWhatANewMemberNeeds(
            @ForAll @IntRange(min = 1, max = 20) int members, @ForAll @IntRange(min = 1, max = 40) int partitions) {
        List<PartitionSet> before = assign("uniform", members, List.of(), topic(1, partitions), topic(2, 3));

        List<PartitionSet> after = assign("uniform", members + 1, before, topic(1, partitions), topic(2, 3));

        int share = (partitions + 3) / (members + 1);
        assertThat(total(after)).isEqualTo(distinct(after)).isEqualTo(partitions + 3);
        assertThat(after).extracting(PartitionSet::size).isSubsetOf(share, share + 1);
        assertThat(IntStream.range(0, members)
                        .map(i -> before.get(i).minus(after.get(i)).size())
                        .sum())
                .isEqualTo(share);
    }

    @Test
    void uniformBalancesMixedSubscriptionsAndIgnoresImpossiblePreviousTargets() {
        Topic common = topic(1, 8);
        Topic special = topic(2, 4);
        PartitionSet stale = PartitionSet.of(Map.of(common.id(), List.of(0, 1, 99), special.id(), List.of(0)));

        List<PartitionSet> targets = Assignor.named("uniform")
                .assign(List.of(
                        new Subscriber("a", null, List.of(common, special), stale),
                        new Subscriber("b", null, List.of(common), stale),
                        new Subscriber("c", null, List.of(common), stale)));

        assertThat(targets).extracting(PartitionSet::size).containsOnly(4);
        assertThat(distinct(targets)).isEqualTo(12);
        assertThat(targets.get(0).byTopic()).containsOnlyKeys(special.id());
    }

    @Test
    void rangeOrdersByInstanceIdAndDividesTopicsAlike() {
        List<Topic> topics = List.of(topic(1, 5), topic(2, 5));

        List<PartitionSet> targets = Assignor.named("range")
                .assign(List.of(
                        new Subscriber("a", null, topics, PartitionSet.EMPTY),
                        new Subscriber("b", "2", topics, PartitionSet.EMPTY),
                        new Subscriber("c", "1", topics, PartitionSet.EMPTY)));

        for (Topic topic : topics) {
            assertThat(targets.stream()
                            .map(target -> target.partitions(topic.id()))
                            .toList())
                    .isEqualTo(List.of(List.of(4), List.of(2, 3), List.of(0, 1)));
        }
    }

    @Property(tries = 200)
    void simpleLeavesNoMemberAndNoPartitionOutAndKeepsPairs(
            @ForAll @IntRange(min = 1, max = 20) int members, @ForAll @IntRange(min = 1, max = 20) int partitions) {
        List<PartitionSet> before = assign("simple", members, List.of(), topic(1, partitions));

        List<PartitionSet> after = assign("simple", members + 1, before, topic(1, partitions));

        assertThat(distinct(after)).isEqualTo(partitions);
        assertThat(after).noneMatch(PartitionSet::isEmpty);
        assertThat(IntStream.range(0, members))
                .allMatch(i -> after.get(i).minus(before.get(i)).isEmpty());
    }
}
