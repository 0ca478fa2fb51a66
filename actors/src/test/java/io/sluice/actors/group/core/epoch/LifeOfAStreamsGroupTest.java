/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.StreamsBeat.active;
import static io.sluice.actors.group.core.epoch.StreamsBeat.beat;
import static io.sluice.actors.group.core.epoch.StreamsBeat.join;
import static io.sluice.actors.group.core.epoch.StreamsBeat.topology;
import static io.sluice.actors.group.core.epoch.TestCoordinator.GROUP;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.ClusterView.StreamsSettings;
import io.sluice.actors.group.ConsumerProtocol;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.DeleteOffsets;
import io.sluice.actors.group.GroupRequest.Describe;
import io.sluice.actors.group.GroupRequest.Join;
import io.sluice.actors.group.GroupRequest.Leave;
import io.sluice.actors.group.GroupRequest.Leaver;
import io.sluice.actors.group.GroupRequest.NewOffset;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupResponse.Described;
import io.sluice.actors.group.GroupResponse.ListedGroup;
import io.sluice.actors.group.GroupResponse.StreamsGroupDescribed;
import io.sluice.actors.group.GroupResponse.StreamsMemberDescribed;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.GroupState;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.actors.group.record.GroupPart.StoredTopology;
import io.sluice.actors.group.record.PartKey;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.Status.Code;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.partition.Enrolment;
import io.sluice.log.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LifeOfAStreamsGroupTest {
    private final TestCoordinator coordinator = new TestCoordinator();

    @BeforeEach
    void createTopics() {
        resize(2);
    }

    private void resize(int partitions) {
        coordinator.resize("t", partitions);
        coordinator.resize("log", partitions);
        coordinator.pass(1_000);
    }

    private static Join classicJoin() {
        List<Protocol> protocols = List.of(new Protocol("stream", ConsumerProtocol.subscription(List.of("t"))));
        return new Join(GROUP, "", null, "old", "/host", false, false, 30_000, 10_000, "consumer", protocols, null);
    }

    private void commitAndLeave() {
        coordinator.send(join("a").at("one"));
        coordinator.commit("a", 2, 0);
        coordinator.send(beat("a", -1));
    }

    @Test
    void olderEpochCommitsOnlyForTasksThatHaveStayedActive() {
        coordinator.configure(new StreamsSettings(0, 1));
        coordinator.send(join("a"));
        coordinator.send(join("b"));
        coordinator.send(beat("a", 2));
        assertThat(coordinator.commit("a", 2, 1)).isEqualTo(ErrorCode.NONE);
        coordinator.send(beat("a", 2).owning(active(0)));

        coordinator.send(beat("a", 3).tagged("raises the epoch"));

        assertThat(coordinator.describeStreams().members().get(0).assignment().standby())
                .containsEntry("0", List.of(1));
        assertThat(coordinator.commit("a", 3, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(coordinator.commit("a", 3, 1)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(coordinator.commit("", -1, 0)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void transactionCommitsForATaskUntilItsMemberHasRevokedIt() {
        coordinator.send(join("a"));
        coordinator.send(join("b"));
        assertThat(commitInTransaction("a", 2, 1)).isEqualTo(ErrorCode.NONE);
        assertThat(coordinator.send(beat("a", 2)).tasks()).isEqualTo(active(0));
        assertThat(commitInTransaction("a", 2, 1)).isEqualTo(ErrorCode.NONE);

        coordinator.send(beat("a", 2).owning(active(0)));

        assertThat(commitInTransaction("a", 2, 1)).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(commitInTransaction("a", 2, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(commitInTransaction("a", 3, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(commitInTransaction("a", 4, 0)).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(commitInTransaction("gone", 3, 0)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(coordinator.committed()).isEmpty();
    }

    private ErrorCode commitInTransaction(String member, int epoch, int partition) {
        Enrolment producer = new Enrolment("app", 1, (short) 0, Enrolment.Mode.ADD);
        NewOffset offset = new NewOffset("t", TestCoordinator.id("t"), partition, 7, -1, "");
        return coordinator
                .ask(new TransactionalCommit(GROUP, producer, epoch, member, null, List.of(offset)))
                .error();
    }

    @Test
    void membersProtectTheGroupAndTheOffsetsOfItsInputs() {
        PartitionKey input = new PartitionKey("t", 0);
        PartitionKey other = new PartitionKey("log", 0);

        coordinator.send(join("a"));

        assertThat(coordinator
                        .ask(new DeleteOffsets(GROUP, List.of(input, other)))
                        .partitions())
                .isEqualTo(Map.of(input, ErrorCode.GROUP_SUBSCRIBED_TO_TOPIC, other, ErrorCode.NONE));
        assertThat(coordinator.ask(new DeleteGroup(GROUP)).error()).isEqualTo(ErrorCode.NON_EMPTY_GROUP);
        assertThat(coordinator.ask(classicJoin()).error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(coordinator.send(Beat.join("consumer")).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void deletedGroupLeavesNoRecordAndNoMemory() {
        commitAndLeave();

        coordinator.ask(new DeleteGroup(GROUP));

        Map<PartKey, Object> last = new HashMap<>();
        coordinator.log.stream()
                .filter(PartSaved.class::isInstance)
                .map(PartSaved.class::cast)
                .forEach(part -> last.put(part.key(), part.value()));
        assertThat(last.values()).containsOnlyNulls();
        assertThat(coordinator.metrics.memoryBytes().sum()).isZero();
    }

    @Test
    void membersThatComeAndGoLeaveNoMemoryBehind() {
        commitAndLeave();
        long bytes = coordinator.metrics.memoryBytes().sum();
        coordinator.send(join("b").at("two").tagged("x"));

        coordinator.pass(45_000);

        assertThat(coordinator.metrics.memoryBytes().sum()).isEqualTo(bytes);
    }

    @Test
    void changesOfTopicsDoNotPostponeTheExpiryOfAnEmptyGroup() {
        commitAndLeave();
        long halfMs = GroupSettings.DEFAULTS.offsetsRetentionMs() / 2;
        coordinator.pass(halfMs);
        resize(3);

        coordinator.pass(halfMs);

        assertThat(coordinator.describeStreams().error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void emptyGroupTakesAnotherTopologyAndKeepsItsOffsets() {
        commitAndLeave();

        coordinator.send(join("b").with(topology(0, "t", "u")));

        coordinator.failOver();
        assertThat(coordinator.describeStreams().topology()).isEqualTo(topology(0, "t", "u"));
        assertThat(coordinator.committed()).hasSize(1);
    }

    @Test
    void groupWithOnlyOffsetsBecomesAStreamsGroup() {
        coordinator.commit("", -1, 0);

        coordinator.send(join("a"));

        coordinator.failOver();
        assertThat(coordinator.shard.list(Set.of(), Set.of("Streams")))
                .containsExactly(new ListedGroup(GROUP, "streams", "Stable", "streams"));
        assertThat(coordinator.committed()).hasSize(1);
    }

    @Test
    void emptyGroupMovesToTheClassicProtocolAndBack() {
        commitAndLeave();

        String classic = coordinator.ask(classicJoin()).memberId();

        assertThat(coordinator.send(join("b")).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        coordinator.ask(new Leave(GROUP, List.of(new Leaver(classic, null, null))));
        coordinator.failOver();
        assertThat(coordinator.type()).isEqualTo(GroupType.CLASSIC);
        assertThat(coordinator.send(join("b")).tasks()).isEqualTo(active(0, 1));
        StreamsGroupDescribed before = coordinator.describeStreams();
        for (int seed = 0; seed < 5; seed++) {
            coordinator.compact(new Random(seed));
            coordinator.failOver();
            assertThat(coordinator.describeStreams()).isEqualTo(before);
            assertThat(coordinator.committed()).hasSize(1);
        }
    }

    @Test
    void classicDescriptionNamesTheInputsOfActiveTasks() {
        resize(1);
        coordinator.configure(new StreamsSettings(0, 1));
        coordinator.send(join("a"));
        coordinator.send(join("b"));

        Described described = coordinator.ask(new Describe(GROUP));

        assertThat(described.members().stream()
                        .map(member -> ConsumerProtocol.assigned(member.assignment()))
                        .toList())
                .isEqualTo(List.of(Map.of("t", List.of(0)), Map.of()));
        assertThat(ConsumerProtocol.topics(described.members().get(1).metadata()))
                .containsExactly("t");
    }

    @Test
    void coordinatorWhoseMetadataLagsRevokesNothing() {
        int known = coordinator.send(join("a").at("one")).endpointsEpoch();

        coordinator.failOverWithout("log");

        assertThat(coordinator.send(beat("a", 2)).error()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        assertThat(coordinator.commit("a", 2, 0)).isEqualTo(ErrorCode.NONE);
        resize(2);
        assertThat(coordinator.send(beat("a", 2).knowingEndpoints(known)))
                .isEqualTo(new TasksAssigned(
                        ErrorCode.NONE, null, "a", 2, 5_000, List.of(), null, known, null, List.of()));
        assertThat(coordinator.metrics.groups(GroupState.STABLE)).isEqualTo(1);
    }

    @Test
    void topicThatWasDeletedDuringAFailoverIsReportedBeforeSessionsExpire() {
        coordinator.send(join("a"));
        coordinator.failOverWithout("t");

        coordinator.pass(15_000);

        TasksAssigned answer = coordinator.send(beat("a", 2));
        assertThat(answer.statuses()).extracting(Status::code).containsExactly(Code.MISSING_SOURCE_TOPICS);
        assertThat(answer.tasks()).isEqualTo(Tasks.NONE);
    }

    @Test
    void membersJoinAgainIfTheTopologyIsNotInTheLog() {
        coordinator.send(join("a"));
        coordinator.log.removeIf(event -> event instanceof PartSaved part && part.value() instanceof StoredTopology);

        coordinator.failOver();

        assertThat(coordinator.describeStreams().state()).isEqualTo("Empty");
        assertThat(coordinator.send(beat("a", 2)).error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(coordinator.send(join("a")).tasks()).isEqualTo(active(0, 1));
    }

    @Test
    void memberThatHasRejoinedWithItsOldEpochCannotCommitForItsOldTasks() {
        resize(1_000);
        coordinator.configure(new StreamsSettings(1_000, 0));
        coordinator.send(join("a"));
        coordinator.send(join("b"));
        coordinator.pass(1_000);
        TasksAssigned before = coordinator.send(beat("a", 1));
        coordinator.send(beat("a", -1));
        assertThat(coordinator.send(join("a")).memberEpoch()).isEqualTo(before.memberEpoch());

        coordinator.pass(1_000);

        assertThat(coordinator.commit(
                        "a",
                        before.memberEpoch(),
                        before.tasks().active().get("0").get(0)))
                .isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
    }

    @Test
    void staticMemberReturnsToItsTasksWithoutARebalance() {
        coordinator.send(join("a").instance("i"));
        coordinator.send(beat("a", -2).instance("i"));
        coordinator.failOver();

        TasksAssigned answer = coordinator.send(join("b").instance("i").process("a"));

        assertThat(answer.memberEpoch()).isEqualTo(2);
        assertThat(answer.tasks()).isEqualTo(active(0, 1));
        coordinator.failOver();
        assertThat(coordinator.describeStreams().members())
                .extracting(StreamsMemberDescribed::instanceId)
                .containsExactly("i");
    }

    @Test
    void staticMemberTakesItsTasksToANewProcess() {
        resize(1);
        coordinator.send(join("a").instance("i"));
        coordinator.send(join("b"));
        coordinator.send(beat("a", -2).instance("i"));

        assertThat(coordinator.send(join("z").instance("i")).tasks()).isEqualTo(active(0));
    }

    @Test
    void shutdownEndsWhenAllStaticMembersHaveStopped() {
        coordinator.send(join("a").instance("i"));

        coordinator.send(beat("a", -2).instance("i").shuttingDown());

        assertThat(coordinator.send(join("b").instance("i")).statuses()).isEmpty();
    }

    @Test
    void administratorRemovesAStaticMember() {
        coordinator.send(join("a").instance("i"));

        coordinator.ask(new Leave(GROUP, List.of(new Leaver("", "i", null))));

        assertThat(coordinator.describeStreams().state()).isEqualTo("Empty");
    }
}
