/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.stateful;
import static io.sluice.kafka.differential.Topologies.tasks;
import static io.sluice.kafka.differential.Topologies.topic;
import static io.sluice.kafka.differential.Topologies.topology;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;

/** Targets, and the steps in which members reach them. */
final class AssignmentScenarios {
    static final String WAITING = "A member waits for tasks or internal topics";
    private static final String TIE = "Several assignments are equally good";
    private static final String STANDBYS = "streams.num.standby.replicas";

    private AssignmentScenarios() {}

    @Scenario
    static void joinRevokeAndLeave(Group group) {
        Member a = group.member("a", stateful("four")).join();
        var everything = a.report();
        Member b = group.member("b", stateful("four")).join();
        group.differs(WAITING, "5000", "500", b.response::heartbeatIntervalMs);
        group.describe();
        a.beat().beat().send(everything);
        a.send(a.report().setActiveTasks(tasks("0", 0, 1, 2)));
        b.beat();
        group.describe();
        a.confirm();
        b.beat().confirm();
        group.same("interval", b.response.heartbeatIntervalMs());
        group.describe();
        a.leave();
        group.differs("The state after a member has left", "Assigning", "Reconciling", group::state);
        b.beat().leave();
        group.describe();
        a.join();
    }

    @Scenario
    static void theTargetChangesDuringARevocation(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Member b = group.member("b", stateful("two")).join();
        a.beat();
        b.leave();
        a.beat();
        group.differs(
                "A member gets back a task that it has just revoked",
                "[0_0]",
                "[0_0, 0_1]",
                () -> Member.names(a.confirm().active));
        a.confirm();
        group.describe();
    }

    @Scenario
    static void membersKeepAMixAndOnlyStateHasStandbys(Group group) {
        group.configure(STANDBYS, 1);
        Topology topology =
                topology(reads("four").setStateChangelogTopics(List.of(topic("four-log", 0))), reads("four-log"));
        Member.settle(
                group.member("a", topology).join(), group.member("b", topology).join());
        group.describe();
    }

    @Scenario
    static void theNumberOfStandbysChanges(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Member b = group.member("b", stateful("two")).join();
        Member.settle(a, b);
        for (int standbys : List.of(1, 2, 0)) {
            group.configure(STANDBYS, standbys);
            Member.settle(a, b);
            group.describe();
        }
    }

    @Scenario
    static void aStandbyTakesOver(Group group) {
        group.configure(STANDBYS, 1);
        Member a = group.member("a", stateful("one")).join();
        Member c = group.member("c", stateful("one")).join();
        Member b = group.member("b", stateful("one")).join();
        Member.settle(a, b, c);
        a.leave();
        Member.settle(b, c);
        group.describe();
    }

    @Scenario
    static void aProcessNeverHasATaskTwice(Group group) {
        group.configure(STANDBYS, 1);
        Member a = group.member("a", stateful("two")).in("left").join();
        Member b = group.member("b", stateful("two")).in("left").join();
        Member.settle(a, b);
        Member c = group.member("c", stateful("two")).in("right").join();
        Member.settle(a, b, c);
        // One standby moves within its process, and so waits for its revocation.
        Member d = group.member("d", stateful("two")).in("right").join().beat();
        group.uncompared(() -> Member.settle(a, b, c, d));
        group.differs(TIE, "[0_0]", "[0_1]", () -> Member.names(d.standby));
        group.state();
    }

    @Scenario
    static void anActiveTaskWaitsForAStandbyInItsProcess(Group group) {
        group.configure(STANDBYS, 1);
        Member a = group.member("a", stateful("two")).in("left").join();
        Member b = group.member("b", stateful("two")).in("right").join();
        Member.settle(a, b);
        Member c = group.member("c", stateful("two")).in("right").join();
        a.leave();
        Member.settle(c, b);
        group.describe();
    }

    @Scenario
    static void aJoinWhileATaskMoves(Group group) {
        Member a = group.member("a", stateful("two")).in("left").join();
        Member b = group.member("b", stateful("two")).in("left").join();
        Member c = group.member("c", stateful("two")).in("right").join();
        group.differs(
                "A member joins while a task is on its way to another",
                "[a, c]",
                "[a, b]",
                () -> owners(Member.settle(a, b, c)));
    }

    @Scenario
    static void aTaskMovesToAMemberWithoutItsState(Group group) {
        group.configure(STANDBYS, 1);
        Member a = group.member("a", stateful("four")).join();
        Member b = group.member("b", stateful("four")).join();
        Member.settle(a, b);
        Member c = group.uncompared(group.member("c", stateful("four"))::join);
        List<Member> all = group.uncompared(() -> Member.settle(a, b, c));
        all.forEach(member -> group.same(member.id, Member.names(member.active)));
        group.differs(
                "A task with a standby moves",
                "[b]",
                "[a]",
                () -> all.stream()
                        .filter(member -> Member.names(member.standby).contains("0_3"))
                        .map(member -> member.id)
                        .toList());
    }

    @Scenario
    static void aGrowingGroup(Group group) {
        Topology topology = topology(reads("four"), reads("three"), reads("two"), reads("other-two"));
        List<Member> members = new ArrayList<>();
        for (int i = 0; i < KafkaStreamsGroupsIT.MEMBERS_MAX; i++) {
            members.add(group.member("m" + i, topology).in("process-" + i / 2).join());
            Member.settle(members.toArray(Member[]::new));
        }
    }

    @Scenario
    static void equallyLoadedMembers(Group group) {
        Member owner = group.member("owner", stateful("one")).join();
        Member a = group.member("a", stateful("one")).in("a").join();
        Member p = group.member("p", stateful("one")).in("p").join();
        owner.leave();
        group.differs(TIE, "[p]", "[a]", () -> owners(Member.settle(a, p)));
    }

    private static List<String> owners(List<Member> members) {
        return members.stream()
                .filter(member -> !member.active.isEmpty())
                .map(member -> member.id)
                .toList();
    }

    @Scenario
    static void duringTheInitialDelay(Group group) {
        group.configure("streams.initial.rebalance.delay.ms", KafkaStreamsGroupsIT.NEVER_MS);
        Member a = group.member("a", stateful("two")).join().beat();
        group.differs(WAITING, "5000", "500", a.response::heartbeatIntervalMs);
        group.member("b", stateful("two")).join();
        group.describe();
    }

    @Scenario
    static void theInitialDelayEndsAndAppliesAgain(Group group) {
        group.configure("streams.initial.rebalance.delay.ms", 100);
        Member a = group.member("a", stateful("two")).join();
        a.beatUntil(member -> !member.active.isEmpty()).confirm();
        group.member("b", stateful("two")).join().leave();
        a.leave();
        group.configure("streams.initial.rebalance.delay.ms", KafkaStreamsGroupsIT.NEVER_MS);
        group.member("c", stateful("two")).join();
        group.describe();
    }

    @Scenario
    static void aJoinWithinTheAssignmentInterval(Group group) {
        group.configure("streams.assignment.interval.ms", KafkaStreamsGroupsIT.NEVER_MS);
        group.member("a", stateful("two")).join();
        group.differs(
                "A group changes within `streams.assignment.interval.ms`",
                "epoch 2, active [], standby [], status [ASSIGNMENT_DELAYED]",
                "epoch 3, active [], standby [], status []",
                group.member("b", stateful("two"))::join);
    }
}
