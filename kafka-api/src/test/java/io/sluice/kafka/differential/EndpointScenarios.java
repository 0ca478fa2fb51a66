/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.repartitioned;
import static io.sluice.kafka.differential.Topologies.stateful;
import static io.sluice.kafka.differential.Topologies.topic;
import static io.sluice.kafka.differential.Topologies.topology;

import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;

/** The map from endpoints to partitions, which interactive queries use. */
final class EndpointScenarios {
    private EndpointScenarios() {}

    @Scenario
    static void endpointsFollowTheTasks(Group group) {
        group.configure("streams.num.standby.replicas", 1);
        Member a = group.member("a", stateful("two")).at("left").join();
        a.endpoints();
        a.beat().endpoints();
        Member b = group.member("b", stateful("two")).at("right").join();
        group.differs(
                "Endpoints while a task moves",
                "[left:50000 [two-0, two-1] [], right:50000 [] [two-0]]",
                "[left:50000 [two-0] [two-1], right:50000 [two-1] [two-0]]",
                b::endpoints);
        Member.settle(a, b).forEach(Member::endpoints);
        group.same("with the current number", a.beat().response.partitionsByUserEndpoint());
        a.send(a.request().setEndpointInformationEpoch(a.response.endpointInformationEpoch() + 1));
        group.same("with another number", a.response.partitionsByUserEndpoint().size());
        b.leave();
        Member.settle(a).forEach(Member::endpoints);
    }

    @Scenario
    static void membersWithoutAnEndpoint(Group group) {
        Topology topology = topology(
                reads("two").setRepartitionSinkTopics(List.of("other-two")), repartitioned(topic("other-two", 0)));
        Member a = group.member("a", topology).join().beat();
        group.same("number", a.response.endpointInformationEpoch());
        a.endpoints();
        Member.settle(a, group.member("b", topology).at("right").join()).forEach(Member::endpoints);
    }

    @Scenario
    static void twoThreadsAtOneEndpoint(Group group) {
        Member a = group.member("a", stateful("two")).in("left").at("left").join();
        Member.settle(
                a, group.member("b", stateful("two")).in("left").at("left").join());
        group.differs(
                "Several members have the same endpoint",
                "[left:50000 [two-0] [], left:50000 [two-1] []]",
                "[left:50000 [two-0, two-1] []]",
                a::endpoints);
    }

    @Scenario
    static void anIdleMemberLeaves(Group group) {
        Member a = group.member("a", stateful("one")).at("left").join();
        Member b = group.member("b", stateful("one")).at("right").join();
        a.beat().endpoints();
        b.leave();
        group.differs(
                "A member with an endpoint leaves, and no task moves",
                "[left:50000 [one-0] [], right:50000 [] []]",
                "[left:50000 [one-0] []]",
                a.beat()::endpoints);
    }

    @Scenario
    static void inputsOfDifferentSizes(Group group) {
        Topology topology = topology(reads("one", "four"));
        Member a = group.member("a", topology).join();
        Member.settle(a, group.member("b", topology).at("right").join());
        a.endpoints();
    }
}
