/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.stateful;

import java.util.List;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Members with a {@code group.instance.id}. */
final class StaticMemberScenarios {
    private static final int AWAY = -2;

    private StaticMemberScenarios() {}

    @Scenario
    static void aRestartKeepsTheTasks(Group group) {
        group.configure("streams.num.standby.replicas", 1);
        Member a = instance(group, "a").at("left").join();
        Member b = group.member("b", stateful("two")).join();
        Member.settle(a, b);
        close(a);
        b.beat().endpoints();
        group.describe();
        Member restarted = instance(group, "a2").at("left").join();
        restarted.endpoints();
        b.beat();
        group.describe();
        Offsets.commit(restarted, restarted.epoch, "two", 0);
        Offsets.commit(a, restarted.epoch, "two", 0);
    }

    @Scenario
    static void aRestartInAnotherProcess(Group group) {
        group.configure("streams.num.standby.replicas", 1);
        Member a = instance(group, "a").at("left").join();
        Member b = group.member("b", stateful("two")).join();
        Member.settle(a, b);
        close(a);
        Member.settle(instance(group, "a2").in("another").at("right").join(), b).forEach(Member::endpoints);
        group.describe();
    }

    @Scenario
    static void aRestartWhileRevoking(Group group) {
        Member a = instance(group, "a").join();
        Member b = group.member("b", stateful("two")).join();
        close(a.beat());
        b.beat();
        Member.settle(instance(group, "a2").join(), b);
    }

    @Scenario
    static void theGroupChangesWhileAMemberIsAway(Group group) {
        close(instance(group, "a").join());
        Member b = group.member("b", stateful("two")).join().beat();
        group.describe();
        Member.settle(instance(group, "a2").join(), b);
    }

    @Scenario
    static void aRestartWithAnotherTopology(Group group) {
        close(instance(group, "a").join());
        instance(group, "a2").with(join -> join.setTopology(stateful("four"))).tryJoin();
    }

    @Scenario
    static void aRestartAfterAShutdown(Group group) {
        Member a = instance(group, "a").join();
        close(a.send(a.request().setShutdownApplication(true)));
        group.differs(
                "All static members restart after a shutdown",
                "[SHUTDOWN_APPLICATION]",
                "[]",
                () -> instance(group, "a2").join().statuses());
    }

    @Scenario
    static void aRestartInAFullGroup(Group group) {
        Member a = instance(group, "a").join();
        for (int i = 1; i < KafkaStreamsGroupsIT.MEMBERS_MAX; i++) {
            group.member("m" + i, stateful("two")).join();
        }
        close(a);
        group.member("late", stateful("two")).tryJoin();
        instance(group, "a2").tryJoin();
    }

    @Scenario
    static void oneInstanceIdTwice(Group group) {
        Member a = instance(group, "a").join();
        Member twin = instance(group, "a2");
        twin.tryJoin();
        for (int epoch : List.of(a.epoch, -1, AWAY)) {
            twin.trySend(twin.request().setInstanceId("pod").setMemberEpoch(epoch));
            a.trySend(a.request().setInstanceId("unknown").setMemberEpoch(epoch));
        }
        group.differs("A static member repeats its join", "UNRELEASED_INSTANCE_ID", "NONE", a::tryJoin);
        close(a);
        a.trySend(a.request().setInstanceId("pod").setMemberEpoch(2));
        a.tryJoin();
        a.send(a.request().setInstanceId("pod").setMemberEpoch(-1));
        group.state();
    }

    @Scenario
    static void anAdminRemovesAMember(Group group) {
        close(instance(group, "a").join());
        remove(group, "unknown");
        group.differs(
                "An administrator removes a member",
                "UNKNOWN_MEMBER_ID Reconciling",
                "NONE Empty",
                () -> remove(group, "pod") + " " + group.state());
    }

    private static Errors remove(Group group, String instance) {
        var request = new LeaveGroupRequestData()
                .setGroupId(group.id)
                .setMembers(List.of(new LeaveGroupRequestData.MemberIdentity().setGroupInstanceId(instance)));
        var response = group.call(request, new LeaveGroupResponseData(), 5);
        return group.same("removal", Errors.forCode(response.members().get(0).errorCode()));
    }

    private static Member instance(Group group, String memberId) {
        return group.member(memberId, stateful("two")).in("process").with(join -> join.setInstanceId("pod"));
    }

    private static void close(Member member) {
        member.send(member.request().setInstanceId("pod").setMemberEpoch(AWAY));
    }
}
