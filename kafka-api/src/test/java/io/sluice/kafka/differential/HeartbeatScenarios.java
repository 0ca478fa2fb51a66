/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.differential;

import static io.sluice.kafka.differential.Topologies.pair;
import static io.sluice.kafka.differential.Topologies.reads;
import static io.sluice.kafka.differential.Topologies.stateful;
import static io.sluice.kafka.differential.Topologies.tasks;
import static io.sluice.kafka.differential.Topologies.topology;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.protocol.Errors;

/** Invalid heartbeats, epochs, lost responses, timeouts and shutdown. */
final class HeartbeatScenarios {
    static final String NO_SUCH_TASK = "A member reports a task whose partition does not exist";

    private HeartbeatScenarios() {}

    @Scenario
    static void invalidJoins(Group group) {
        refuse(group, join -> join.setGroupId(""));
        refuse(group, join -> join.setGroupId(" "));
        refuse(group, join -> join.setMemberId(""));
        refuse(group, join -> join.setMemberId(" "));
        refuse(group, join -> join.setRackId(""));
        refuse(group, join -> join.setInstanceId(""));
        refuse(group, join -> join.setRebalanceTimeoutMs(-1));
        refuse(group, join -> join.setTopology(null));
        refuse(group, join -> join.setActiveTasks(null));
        refuse(group, join -> join.setStandbyTasks(null));
        refuse(group, join -> join.setWarmupTasks(null));
        refuse(group, join -> join.setActiveTasks(null).setStandbyTasks(null).setWarmupTasks(null));
        refuse(group, join -> join.setActiveTasks(tasks("0", 0)));
        refuse(group, join -> join.setStandbyTasks(tasks("0", 0)));
        refuse(group, join -> join.setWarmupTasks(tasks("0", 0)));
        refuse(group, join -> join.setTopology(topology(reads("two").setSourceTopicRegex(List.of("t.*")))));
    }

    private static void refuse(Group parent, Consumer<StreamsGroupHeartbeatRequestData> mistake) {
        Group group = parent.another();
        group.member("a", stateful("two")).with(mistake).tryJoin();
        group.state();
    }

    @Scenario
    static void joinsWithoutOptionalFields(Group group) {
        group.another()
                .member("a", stateful("two"))
                .with(join -> join.setClientTags(null))
                .tryJoin();
        group.another().member("a", stateful("two")).in("").tryJoin();
        group.another().member("a", stateful("two")).in(null).tryJoin();
    }

    @Scenario
    static void invalidHeartbeats(Group group) {
        Member a = group.member("a", stateful("two")).join();
        a.trySend(a.request().setMemberEpoch(-2));
        a.trySend(a.request().setMemberEpoch(-3));
        a.trySend(a.request().setTopology(stateful("two")));
        a.trySend(a.report().setActiveTasks(null));
        a.trySend(a.report().setStandbyTasks(null));
        a.trySend(a.report().setWarmupTasks(null));
        a.trySend(a.report().setActiveTasks(tasks("unknown", 0)));
        a.trySend(a.report().setActiveTasks(tasks("0", -1)));
        group.differs(
                NO_SUCH_TASK,
                "INVALID_REQUEST",
                "NONE",
                () -> a.trySend(a.report().setStandbyTasks(tasks("0", 2))));
        a.beat();
        group.describe();
    }

    @Scenario
    static void taskOffsets(Group group) {
        Member a = group.member("a", stateful("two")).join();
        group.same("acceptable lag", a.response.acceptableRecoveryLag());
        group.same("interval", a.response.taskOffsetIntervalMs());
        var offsets = List.of(new TaskOffset().setSubtopologyId("0").setOffset(7));
        a.send(a.request().setTaskOffsets(offsets).setTaskEndOffsets(offsets));
        group.differs(
                "A member reports task offsets",
                "1",
                "0",
                group.description().members().get(0).taskOffsets()::size);
    }

    @Scenario
    static void warmUpTasks(Group group) {
        Member a = group.member("a", stateful("two")).join();
        group.differs(
                "A member reports warm-up tasks",
                "NONE",
                "INVALID_REQUEST",
                () -> a.trySend(a.report().setWarmupTasks(tasks("0", 0))));
    }

    @Scenario
    static void versions(Group group) {
        var apis = group.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), 0)
                .apiKeys();
        for (var api : List.of(ApiMessageType.STREAMS_GROUP_HEARTBEAT, ApiMessageType.STREAMS_GROUP_DESCRIBE)) {
            group.differs("The highest version of both APIs", "1", "0", apis.find(api.apiKey())::maxVersion);
        }
    }

    static void beatWithoutAGroup(Member member) {
        member.group.differs(
                "A member's group no longer exists",
                "GROUP_ID_NOT_FOUND",
                "UNKNOWN_MEMBER_ID",
                () -> member.trySend(member.request().setMemberEpoch(2)));
    }

    @Scenario
    static void unknownGroupsAndMembers(Group group) {
        Member stranger = group.member("stranger", stateful("two"));
        beatWithoutAGroup(stranger);
        stranger.trySend(stranger.request().setMemberEpoch(-1));
        group.state();
        Member a = group.member("a", stateful("two")).join();
        stranger.trySend(stranger.request().setMemberEpoch(2));
        stranger.trySend(stranger.request().setMemberEpoch(-1));
        a.beat().leave().trySend(a.request().setMemberEpoch(2));
        group.describe();
    }

    @Scenario
    static void changesOfTheProfile(Group group) {
        Member a = group.member("a", stateful("two")).join().beat().join();
        a.send(a.request().setRackId("rack"));
        a.send(a.request().setRackId("rack"));
        a.send(a.request().setClientTags(pair("zone", "west")));
        a.send(a.request().setRebalanceTimeoutMs(KafkaStreamsGroupsIT.NEVER_MS - 1));
        a.send(a.request().setUserEndpoint(new Endpoint().setHost("left").setPort(65_535)));
        a.beat();
        group.describe();
        a.with(join -> join.setRackId("rack")).in("another").join();
        group.describe();
        a.with(join -> join.setRackId(null));
        group.differs(
                "A member joins again without its rack",
                "rack",
                "null",
                () -> a.join().group.description().members().get(0).rackId());
        group.differs(
                "A member changes its process id without a join",
                "NONE",
                "INVALID_REQUEST",
                () -> a.trySend(a.request().setProcessId("third")));
    }

    @Scenario
    static void fencing(Group group) {
        Member a = group.member("a", stateful("two")).join();
        a.send(a.request().setRackId("rack"));
        Member b = group.member("b", stateful("two")).join();
        a.beat().confirm();
        b.beat();
        a.trySend(a.report().setMemberEpoch(5));
        a.trySend(a.report().setMemberEpoch(2));
        a.trySend(a.request().setMemberEpoch(3));
        a.trySend(a.report().setMemberEpoch(3).setActiveTasks(tasks("0", 0, 1)));
        a.trySend(a.report().setMemberEpoch(3).setStandbyTasks(tasks("0", 1)));
        a.trySend(a.report().setMemberEpoch(3));
        a.with(join -> join.setRackId("rack")).join();
        group.describe();
    }

    @Scenario
    static void rejoinWhileRevoking(Group group) {
        Member a = group.member("a", stateful("two")).join();
        Member b = group.member("b", stateful("two")).join();
        a.beat().join();
        b.beat();
        group.describe();
    }

    @Scenario
    static void lostResponses(Group group) {
        String situation = "A member reports its tasks again after a lost response";
        Member a = group.member("a", stateful("two")).join();
        Member b = group.member("b", stateful("two")).join();
        var beforeRevoking = a.report();
        a.send(beforeRevoking);
        group.differs(situation, "false", "true", () -> a.send(beforeRevoking).wasSentTasks());
        var revoked = a.report();
        a.send(revoked).send(revoked);
        var waiting = b.report();
        b.send(waiting);
        group.differs(situation, "false", "true", () -> b.send(waiting).wasSentTasks());
        group.describe();
    }

    @Scenario
    static void fullGroup(Group group) {
        Member first = group.member("first", stateful("one")).join();
        for (int i = 1; i < KafkaStreamsGroupsIT.MEMBERS_MAX; i++) {
            group.member("m" + i, stateful("one")).join();
        }
        Member late = group.member("late", stateful("one"));
        assertThat(late.tryJoin()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        first.beat().tryJoin();
        group.member("m1", stateful("one")).leave();
        late.join();
    }

    @Scenario
    static void sessionTimeout(Group group) {
        group.configure("streams.heartbeat.interval.ms", 100);
        group.configure("streams.session.timeout.ms", 200);
        Member a = group.member("a", stateful("two")).join();
        group.same("interval", a.response.heartbeatIntervalMs());
        group.repeat(group::state, "Empty"::equals);
        a.trySend(a.request());
        a.join();
    }

    @Scenario
    static void rebalanceTimeout(Group group) {
        Member a = group.member("a", stateful("two"))
                .with(join -> join.setRebalanceTimeoutMs(50))
                .join();
        Member b = group.member("b", stateful("two")).join();
        a.beat();
        group.repeat(group::description, described -> described.members().size() == 1);
        a.trySend(a.report());
        b.beat();
    }

    @Scenario
    static void shutdown(Group group) {
        Member a = group.member("a", stateful("one")).join();
        Member b = group.member("b", stateful("one")).join();
        b.trySend(b.request().setMemberEpoch(99).setShutdownApplication(true));
        a.beat().send(a.request().setShutdownApplication(true));
        b.beat().leave();
        Member c = group.member("c", stateful("one")).join();
        a.leave();
        c.beat().leave();
        a.join();
        b.join().send(b.request().setMemberEpoch(-1).setShutdownApplication(true));
        a.beat().send(a.request().setMemberEpoch(-1).setShutdownApplication(true));
        a.join();
    }

    @Scenario
    static void shutdownByAnUnknownMember(Group group) {
        Member a = group.member("a", stateful("one")).join();
        a.trySend(a.request().setMemberId("stranger").setMemberEpoch(-1).setShutdownApplication(true));
        group.differs(
                "An unknown member leaves and asks for a shutdown",
                "[SHUTDOWN_APPLICATION]",
                "[]",
                () -> a.beat().statuses());
    }

    @Scenario
    static void severalStatusesAtOnce(Group group) {
        group.configure("streams.initial.rebalance.delay.ms", KafkaStreamsGroupsIT.NEVER_MS);
        group.member("a", stateful("missing").setEpoch(1)).join();
        Member b = group.member("b", stateful("missing"))
                .with(join -> join.setShutdownApplication(true))
                .join();
        group.same("interval", b.response.heartbeatIntervalMs());
        group.describe();
    }
}
