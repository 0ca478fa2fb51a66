/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.assignor;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Topic;
import io.sluice.actors.group.assignor.TaskAssignor.Member;
import io.sluice.actors.group.streams.TaskTopics;
import io.sluice.actors.group.streams.Tasks;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TaskAssignorTest {
    /** A group in the middle of its life: members have come and gone, and its topics or settings may have changed. */
    private record Group(List<Topic> topics, int standbys, List<Member> members) {
        static Group random(long seed) {
            Random random = new Random(seed);
            List<Topic> topics = randomTopics(random);
            List<Member> members = new ArrayList<>();
            int standbys = random.nextInt(4);
            int processes = 1 + random.nextInt(8);
            for (int step = random.nextInt(4); step >= 0; step--) {
                members = new ArrayList<>(assign(topics, standbys, members));
                members.removeIf(member -> random.nextInt(5) == 0);
                members.replaceAll(
                        member -> random.nextInt(20) == 0 ? new Member(member.id(), "p0", member.previous()) : member);
                for (int i = members.isEmpty() ? 1 + random.nextInt(12) : random.nextInt(3); i > 0; i--) {
                    members.add(
                            new Member("m" + random.nextLong(), "p" + random.nextInt(processes), PartitionSet.EMPTY));
                }
                topics = random.nextInt(5) == 0 ? randomTopics(random) : topics;
                standbys = random.nextInt(5) == 0 ? random.nextInt(4) : standbys;
            }
            return new Group(topics, standbys, members);
        }

        private static List<Topic> randomTopics(Random random) {
            List<Topic> topics = new ArrayList<>();
            for (int i = random.nextInt(5); i > 0; i--) {
                topics.addAll(stateful("s" + i, 1 + random.nextInt(20)).subList(0, 1 + random.nextInt(2)));
            }
            return topics;
        }

        List<Member> assigned() {
            return assign(topics, standbys, members);
        }
    }

    private static List<Topic> stateful(String id, int tasks) {
        return List.of(new Topic(TaskTopics.active(id), id, tasks), new Topic(TaskTopics.standby(id), id, tasks));
    }

    /** The first letter of the id names the process. */
    private static Member member(String id, List<Integer> active, List<Integer> standby) {
        return new Member(id, id.substring(0, 1), new Tasks(Map.of("0", active), Map.of("0", standby)).toPartitions());
    }

    private static List<Member> joined(List<Member> members, String... ids) {
        return Stream.concat(members.stream(), Stream.of(ids).map(id -> member(id, List.of(), List.of())))
                .toList();
    }

    /** The members with their new targets. */
    private static List<Member> assign(List<Topic> topics, int standbys, List<Member> members) {
        List<PartitionSet> targets = TaskAssignor.assign(topics, standbys, members);
        return IntStream.range(0, members.size())
                .mapToObj(i -> new Member(members.get(i).id(), members.get(i).processId(), targets.get(i)))
                .toList();
    }

    private static PartitionSet active(Member member) {
        return member.previous().filter((id, partition) -> TaskTopics.isActive(id));
    }

    private static List<String> processesWith(List<Member> members, UUID id, int partition) {
        return members.stream()
                .filter(member -> member.previous().contains(id, partition))
                .map(Member::processId)
                .toList();
    }

    @Property(tries = 300)
    void everyTaskRunsOnceAndHasItsStandbysInOtherProcesses(@ForAll long seed) {
        Group group = Group.random(seed);
        int processes =
                (int) group.members().stream().map(Member::processId).distinct().count();

        List<Member> after = group.assigned();

        int total = 0;
        for (Topic topic : group.topics()) {
            int copies = TaskTopics.isActive(topic.id()) ? 1 : Math.min(group.standbys(), processes - 1);
            total += copies * topic.partitions();
            for (int partition = 0; partition < topic.partitions(); partition++) {
                assertThat(processesWith(after, topic.id(), partition))
                        .hasSize(copies)
                        .doesNotHaveDuplicates()
                        .noneMatch(processesWith(after, TaskTopics.otherRole(topic.id()), partition)::contains);
            }
        }
        assertThat(after.stream().mapToInt(member -> member.previous().size()).sum())
                .isEqualTo(total);
    }

    @Property(tries = 300)
    void activeTasksAreBalancedWithTheFewestMoves(@ForAll long seed) {
        Group group = Group.random(seed);

        List<Member> after = group.assigned();

        PartitionSet all = after.stream().map(TaskAssignorTest::active).reduce(PartitionSet.EMPTY, PartitionSet::plus);
        List<Integer> owned = group.members().stream()
                .map(member -> member.previous().filter(all::contains).size())
                .sorted()
                .toList();
        List<Integer> shares = IntStream.range(0, after.size())
                .mapToObj(i -> (all.size() + i) / after.size())
                .toList();
        int mayStay = 0;
        int stayed = 0;
        for (int i = 0; i < after.size(); i++) {
            mayStay += Math.min(owned.get(i), shares.get(i));
            stayed += active(after.get(i))
                    .filter(group.members().get(i).previous()::contains)
                    .size();
        }
        assertThat(after.stream().map(member -> active(member).size())).containsExactlyInAnyOrderElementsOf(shares);
        assertThat(stayed).isEqualTo(mayStay);
    }

    @Property(tries = 300)
    void noStandbyCouldMoveToAMemberWithTwoTasksFewer(@ForAll long seed) {
        List<Member> after = Group.random(seed).assigned();

        for (Member holder : after) {
            holder.previous().minus(active(holder)).forEach((id, partition) -> {
                List<String> taken = new ArrayList<>(processesWith(after, id, partition));
                taken.addAll(processesWith(after, TaskTopics.otherRole(id), partition));
                taken.remove(holder.processId());
                assertThat(after)
                        .allMatch(other -> taken.contains(other.processId())
                                || other.previous().size() + 1
                                        >= holder.previous().size());
            });
        }
    }

    @Property(tries = 300)
    void anUnchangedGroupMovesNothing(@ForAll long seed) {
        Group group = Group.random(seed);
        List<Member> before = group.assigned();

        assertThat(assign(group.topics(), group.standbys(), before)).isEqualTo(before);
    }

    @Property(tries = 300)
    void theOrderOfMembersAndTopicsMakesNoDifference(@ForAll long seed) {
        Group group = Group.random(seed);
        List<Member> expected = group.assigned();
        Collections.shuffle(group.topics(), new Random(seed));
        Collections.shuffle(group.members(), new Random(seed));

        assertThat(group.assigned()).containsExactlyInAnyOrderElementsOf(expected);
    }

    @Test
    void standbysTakeOverFromAMemberThatLeft() {
        List<Member> members = List.of(member("a", List.of(0), List.of(3)), member("b", List.of(1), List.of(2)));

        assertThat(assign(stateful("0", 4), 1, members))
                .containsExactly(member("a", List.of(0, 3), List.of(1, 2)), member("b", List.of(1, 2), List.of(0, 3)));
    }

    @Test
    void theStandbysOwnThreadIsPreferred() {
        List<Member> members = joined(List.of(member("a2", List.of(), List.of(0))), "a1");

        assertThat(assign(stateful("0", 1), 1, members)).contains(member("a2", List.of(0), List.of()));
    }

    @Test
    void anotherThreadOfTheProcessTakesOverIfTheStandbyIsBusy() {
        List<Member> members = joined(List.of(member("b1", List.of(0), List.of(1))), "a", "b2");

        assertThat(assign(stateful("0", 2), 1, members)).contains(member("b2", List.of(1), List.of()));
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4, 10})
    void mostTasksOfAnyFailedProcessGoToTheirStandbys(int processes) {
        List<Topic> topics = stateful("0", 360);
        List<Member> before = List.of();
        for (int i = 0; i < processes; i++) {
            before = assign(topics, 1, joined(before, String.valueOf(i)));
        }
        for (Member failed : before) {
            List<Member> others =
                    before.stream().filter(member -> !member.equals(failed)).toList();

            List<Member> after = assign(topics, 1, others);

            PartitionSet promoted = active(failed)
                    .filter((id, partition) -> processesWith(after, id, partition)
                            .equals(processesWith(others, TaskTopics.otherRole(id), partition)));
            assertThat(promoted.size()).isGreaterThan(active(failed).size() / 2);
        }
    }

    @Test
    void aJoinGivesTheOtherMembersNoStateToLoad() {
        List<Topic> topics = stateful("0", 120);
        List<Member> before = assign(topics, 1, joined(List.of(), "a", "b", "c", "d"));

        List<Member> after = assign(topics, 1, joined(before, "e"));

        for (int i = 0; i < before.size(); i++) {
            PartitionSet had = before.get(i).previous();
            assertThat(after.get(i)
                            .previous()
                            .minus(had)
                            .filter((id, partition) -> !had.contains(TaskTopics.otherRole(id), partition)))
                    .isEqualTo(PartitionSet.EMPTY);
        }
    }

    @Test
    void fewTasksAreSpreadOverTheProcesses() {
        List<Member> after = assign(stateful("0", 2), 0, joined(List.of(), "a1", "a2", "b1", "b2"));

        assertThat(after)
                .filteredOn(member -> !member.previous().isEmpty())
                .extracting(Member::processId)
                .containsExactly("a", "b");
    }

    @Test
    void aJoinLeavesEachMemberAMixOfSubtopologies() {
        List<Topic> topics = List.of(stateful("0", 4).get(0), stateful("1", 4).get(0));
        List<Member> alone = assign(topics, 0, joined(List.of(), "a"));

        assertThat(assign(topics, 0, joined(alone, "b")))
                .allMatch(member ->
                        member.previous().partitions(TaskTopics.active("0")).size() == 2);
    }

    @Test
    void aHugeNumberOfStandbysGivesOneToEachOtherProcess() {
        assertThat(assign(stateful("0", 3), Integer.MAX_VALUE, joined(List.of(), "a", "b", "c")))
                .allMatch(member -> member.previous().size() == 3);
    }
}
