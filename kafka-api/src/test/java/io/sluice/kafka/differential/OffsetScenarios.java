/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.repartitioned;
import static io.sluice.kafka.differential.Topologies.stateful;
import static io.sluice.kafka.differential.Topologies.topic;
import static io.sluice.kafka.differential.Topologies.topology;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;

/** Who may commit, fetch and delete offsets. */
final class OffsetScenarios {
    private OffsetScenarios() {}

    @Scenario
    static void commitsOfMembersAndTools(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Member tool = group.member("", null);
        Offsets.commit(a, a.epoch, "two", 0, 1);
        Offsets.commit(a, a.epoch, "three", 0);
        Offsets.commitWithVersion(8, a, a.epoch, "two", 0);
        Offsets.commit(group.member("stranger", null), a.epoch, "two", 0);
        Offsets.commit(tool, -1, "two", 0);
        a.leave();
        Offsets.commit(a, 2, "two", 0);
        Offsets.commit(tool, -1, "two", 0);
        Offsets.fetch(group, null, -1);
        group.state();
    }

    @Scenario
    static void commitsWhileATaskMoves(Group group) {
        group.configure("streams.num.standby.replicas", 1);
        Member a = group.member("a", stateful("two")).join();
        a.send(a.request().setRackId("rack"));
        Member b = group.member("b", stateful("two")).join();
        commitWithEveryEpoch(a.beat());
        Member.settle(a, b);
        commitWithEveryEpoch(a);
        commitWithEveryEpoch(b);
        Offsets.commit(a, 2, "two", 0, 1);
        Offsets.commit(a, 2, "three", 0);
        b.leave();
        Member.settle(a);
        commitWithEveryEpoch(a);
    }

    private static void commitWithEveryEpoch(Member member) {
        for (int epoch = member.epoch + 1; epoch > 0; epoch--) {
            Offsets.commit(member, epoch, "two", 0);
            Offsets.commit(member, epoch, "two", 1);
        }
        Offsets.fetch(member.group, null, -1);
    }

    @Scenario
    static void aMemberThatIsBehindCommitsForAnotherTask(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Member b = group.member("b", stateful("two")).join();
        Member.settle(a, b);
        b.send(b.request().setRackId("rack"));
        Offsets.commit(a, a.epoch, "two", 0);
        group.differs(
                "A member that is behind the group's epoch commits for another's task",
                "[NONE]",
                "[STALE_MEMBER_EPOCH]",
                () -> Offsets.commit(a, a.epoch, "two", 1));
    }

    @Scenario
    static void commitsInATransaction(Group group) {
        var producer = Offsets.initProducer(group);
        Member a = group.member("a", stateful("two")).join();
        Member.settle(a, group.member("b", stateful("two")).join());
        for (int epoch = 1; epoch <= a.epoch + 1; epoch++) {
            Offsets.commitInTransaction(producer, a, epoch, 0);
            Offsets.commitInTransaction(producer, a, epoch, 1);
        }
        Offsets.commitInTransaction(producer, group.member("stranger", null), a.epoch, 0);
        Offsets.commitInTransaction(producer, group.member("", null), -1, 0);
    }

    @Scenario
    static void fetches(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Offsets.commit(a, a.epoch, "two", 0);
        a.send(a.request().setRackId("rack"));
        Offsets.fetch(group, "a", a.epoch);
        Offsets.fetch(group, "a", a.epoch + 1);
        Offsets.fetch(group, "a", a.epoch - 1);
        Offsets.fetch(group, "stranger", a.epoch);
        group.differs(
                "A member fetches offsets with an older epoch",
                "STALE_MEMBER_EPOCH",
                "NONE",
                () -> Offsets.fetch(group, "a", a.epoch - 1, "two"));
    }

    @Scenario
    static void inputsCountAsSubscribed(Group group) {
        Topology topology = topology(
                reads("two").setRepartitionSinkTopics(List.of("other-two")),
                repartitioned(topic("other-two", 0)).setStateChangelogTopics(List.of(topic("two-log", 0))));
        Member a = group.member("a", topology).join();
        a.send(a.request().setRackId("rack"));
        for (String topic : List.of("two", "other-two", "two-log", "three")) {
            Offsets.commit(a, a.epoch, topic, 0);
            Offsets.commit(a, a.epoch - 1, topic, 0);
            Offsets.delete(group, topic);
        }
        a.leave();
        Offsets.delete(group, "two");
        Offsets.fetch(group, null, -1);
    }

    @Scenario
    static void offsetsOfAGroupThatIsNotReady(Group group) {
        Member a = group.member("a", topology(reads("two", "missing"))).join();
        Offsets.commit(a, a.epoch, "two", 0);
        Offsets.delete(group, "two");
    }
}
