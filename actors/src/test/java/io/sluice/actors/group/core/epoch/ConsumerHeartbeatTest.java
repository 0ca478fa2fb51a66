/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.Beat.beat;
import static io.sluice.actors.group.core.epoch.Beat.join;
import static io.sluice.actors.group.core.epoch.TestCoordinator.GROUP;
import static io.sluice.actors.group.core.epoch.TestCoordinator.partitions;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.ClusterView.Timing;
import io.sluice.actors.group.EpochSettings;
import io.sluice.actors.group.EpochSettings.MigrationPolicy;
import io.sluice.actors.group.GroupRequest.Commit;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.FetchOffsets;
import io.sluice.actors.group.GroupRequest.TransactionalCommit;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.GroupState;
import io.sluice.actors.group.record.GroupEvent;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.actors.group.record.GroupPart;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.GroupEpoch;
import io.sluice.actors.group.record.GroupPart.TargetEpoch;
import io.sluice.actors.group.record.GroupRecords;
import io.sluice.actors.partition.Enrolment;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConsumerHeartbeatTest {
    private static final PartitionSet ALL = partitions("t", 0, 1, 2);
    private static final PartitionSet KEPT = partitions("t", 0, 1);

    private final TestCoordinator coordinator = new TestCoordinator();

    @BeforeEach
    void createTopic() {
        coordinator.resize("t", 3);
    }

    private static Assigned assigned(String member, int epoch, int intervalMs, PartitionSet partitions) {
        return new Assigned(ErrorCode.NONE, null, member, epoch, intervalMs, partitions);
    }

    /** Member a has epoch 2 and was told to give partition 2 to b. */
    private void startRebalance() {
        coordinator.send(join("a"));
        coordinator.send(join("b"));
        coordinator.send(beat("a", 2));
    }

    @Test
    void firstResponseHasTheAssignmentAndLaterHeartbeatsWriteNothing() {
        assertThat(coordinator.send(join("a"))).isEqualTo(assigned("a", 2, 5_000, ALL));
        coordinator.log.clear();

        assertThat(coordinator.send(beat("a", 2))).isEqualTo(assigned("a", 2, 5_000, null));
        assertThat(coordinator
                        .send(beat("a", 2).withTimeout().topics("t").owning(ALL))
                        .assignment())
                .isEqualTo(ALL);
        assertThat(coordinator.log).isEmpty();
    }

    @Test
    void storedGroupAtEpochOneKeepsIt() {
        coordinator.send(join("a"));
        coordinator.log.replaceAll(ConsumerHeartbeatTest::atEpochOne);

        coordinator.failOver();

        assertThat(coordinator.send(beat("a", 1))).isEqualTo(assigned("a", 1, 5_000, null));
        assertThat(coordinator.send(join("b")).memberEpoch()).isEqualTo(2);
    }

    /** The record as versions wrote it whose groups began with epoch 1. */
    private static GroupEvent atEpochOne(GroupEvent event) {
        PartSaved saved = (PartSaved) event;
        GroupPart part = saved.value();
        if (part instanceof GroupEpoch epoch) {
            part = new GroupEpoch(1, epoch.topicsHash());
        } else if (part instanceof TargetEpoch target) {
            part = new TargetEpoch(1, target.timeMs());
        } else if (part instanceof Current current) {
            part = Reconciler.restart(current.assigned(), 1);
        }
        return new PartSaved(saved.key(), part);
    }

    @Test
    void partitionMovesOnlyAfterItsOwnerConfirmsTheRevocation() {
        coordinator.send(join("a"));

        assertThat(coordinator.send(join("b"))).isEqualTo(assigned("b", 3, 500, PartitionSet.EMPTY));
        assertThat(coordinator.send(beat("a", 2))).isEqualTo(assigned("a", 2, 500, KEPT));
        assertThat(coordinator.send(beat("a", 2).owning(ALL)).memberEpoch()).isEqualTo(2);
        assertThat(coordinator.send(beat("b", 3)).assignment()).isNull();
        assertThat(coordinator.describe().state()).isEqualTo("Reconciling");
        assertThat(coordinator.send(beat("a", 2).owning(KEPT))).isEqualTo(assigned("a", 3, 5_000, null));
        assertThat(coordinator.send(beat("b", 3))).isEqualTo(assigned("b", 3, 5_000, partitions("t", 2)));
        assertThat(coordinator.metrics.groups(GroupState.STABLE)).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void memberThatDoesNotRevokeIsRemovedAfterItsRebalanceTimeout(boolean failOver) {
        startRebalance();
        if (failOver) {
            coordinator.failOver();
        }
        coordinator.pass(Beat.REBALANCE_TIMEOUT_MS - 1);
        assertThat(coordinator.send(beat("a", 2)).error()).isEqualTo(ErrorCode.NONE);

        coordinator.pass(1);

        assertThat(coordinator.send(beat("a", 2)).error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(coordinator.send(beat("b", 3)).assignment()).isEqualTo(ALL);
    }

    @Test
    void onlyTheCurrentThePreviousAndTheJoinEpochAreAccepted() {
        coordinator.send(join("a"));
        for (int epoch = 2; epoch < 6; epoch++) {
            coordinator.send(beat("a", epoch).topics("t", "missing" + epoch));
        }

        assertThat(List.of(
                        beat("a", 7).owning(ALL),
                        beat("a", 4).owning(ALL),
                        beat("a", 5),
                        beat("a", 5).owning(partitions("t", 9))))
                .extracting(each -> coordinator.send(each).error())
                .containsOnly(ErrorCode.FENCED_MEMBER_EPOCH);
        assertThat(coordinator.send(beat("a", 5).owning(KEPT))).isEqualTo(assigned("a", 6, 5_000, ALL));
        assertThat(coordinator.send(join("a").topics("t", "missing5"))).isEqualTo(assigned("a", 6, 5_000, ALL));
    }

    @Test
    void staticMemberReturnsWithoutANewEpoch() {
        coordinator.send(join("a").instance("i"));
        assertThat(coordinator.send(join("a").instance("i")))
                .as("a repeated join")
                .isEqualTo(assigned("a", 2, 5_000, ALL));
        assertThat(coordinator.send(join("a").instance("other")).error()).isEqualTo(ErrorCode.INVALID_REQUEST);
        assertThat(coordinator.send(join("b").instance("i")).error()).isEqualTo(ErrorCode.UNRELEASED_INSTANCE_ID);
        assertThat(coordinator.send(beat("a", -2).instance("i")).memberEpoch()).isEqualTo(-2);
        coordinator.pass(44_000);

        assertThat(coordinator.send(join("b").instance("i"))).isEqualTo(assigned("b", 2, 5_000, ALL));

        assertThat(coordinator.send(beat("a", 2).instance("i")).error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
    }

    @Test
    void sessionFollowsTheSettingsOfTheGroupAndAnEmptyGroupHasEqualEpochs() {
        coordinator.timing = new Timing(50_000, 7_000, 0);
        assertThat(coordinator.send(join("a")).heartbeatIntervalMs()).isEqualTo(7_000);
        coordinator.pass(49_999);
        assertThat(coordinator.describe().members()).hasSize(1);

        coordinator.pass(1);

        assertThat(coordinator.describe())
                .extracting("state", "groupEpoch", "assignmentEpoch")
                .containsExactly("Empty", 3, 3);
    }

    @Test
    void refusedHeartbeatSaysWhyAndCreatesNoGroup() {
        assertThat(Stream.of(
                                beat("a", 0),
                                beat("a", 0).withTimeout(),
                                beat("a", 0).withTimeout().owning(PartitionSet.EMPTY),
                                beat("a", -2),
                                beat("a", -3),
                                join("a").instance(""),
                                join("a".repeat(10_001)),
                                join("a").assignor("x"),
                                beat("a", 2),
                                beat("a", -1))
                        .map(coordinator::send)
                        .map(refusal -> refusal.error() + ": " + refusal.message()))
                .containsExactly(
                        "INVALID_REQUEST: RebalanceTimeoutMs must be provided in first request.",
                        "INVALID_REQUEST: TopicPartitions must be empty when (re-)joining.",
                        "INVALID_REQUEST: Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining.",
                        "INVALID_REQUEST: InstanceId can't be null.",
                        "INVALID_REQUEST: MemberEpoch is invalid.",
                        "INVALID_REQUEST: InstanceId can't be empty.",
                        "INVALID_REQUEST: MemberId is longer than 10000 characters.",
                        "UNSUPPORTED_ASSIGNOR: ServerAssignor x is not supported. Supported assignors: uniform, range.",
                        "UNKNOWN_MEMBER_ID: Member a is not a member of group g.",
                        "GROUP_ID_NOT_FOUND: Group g not found.");
        assertThat(coordinator.metrics.memoryBytes().sum()).isZero();
    }

    @Test
    void limitsRefuseNewcomersAndNameTheirSetting() {
        TestCoordinator small = new TestCoordinator(
                new EpochSettings(1, 1, List.of("range"), MigrationPolicy.DISABLED, 1, 1_000, 1, 1));
        small.send(join("a").regex("x"));

        assertThat(small.send(join("b")).message()).contains("group.consumer.max.size");
        assertThat(small.send(join("b").regex("y")).message()).contains("sluice.group.regex.max");
        assertThat(small.send(join("b").topics("t".repeat(1_000))).message()).contains("sluice.group.unit.max.bytes");
        assertThat(small.metrics.refusedForLimit().sum()).isEqualTo(3);
    }

    @Test
    void membersContinueWhenMemoryIsFull() {
        coordinator.send(join("a"));

        coordinator.metrics.memoryBytes().add(GroupSettings.DEFAULTS.maxMemoryBytes());

        assertThat(coordinator.send(join("b")).error()).isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(coordinator.send(beat("a", 2).topics("t", "u")).error()).isEqualTo(ErrorCode.POLICY_VIOLATION);
        assertThat(coordinator.send(join("a")).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void assignorIsTheOneThatMostMembersName() {
        coordinator.send(join("a"));

        coordinator.send(join("b").assignor("range"));

        assertThat(coordinator.describe().assignor()).isEqualTo("range");
    }

    @Test
    void olderEpochMayCommitOnlyPartitionsOwnedSinceThen() {
        startRebalance();
        assertThat(coordinator.commit("a", 2, 2)).as("while revoking").isEqualTo(ErrorCode.NONE);
        coordinator.send(beat("a", 2).owning(KEPT));
        coordinator.send(beat("b", 3));
        coordinator.failOver();

        assertThat(coordinator.commit("a", 2, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(List.of(
                        coordinator.commit("a", 2, 2),
                        coordinator.commit("b", 2, 2),
                        coordinator.commit("a", 4, 0),
                        coordinator
                                .ask(new FetchOffsets(GROUP, null, false, "a", 4))
                                .error()))
                .containsOnly(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(coordinator.commit("", -1, 0)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(coordinator
                        .ask(new Commit(GROUP, 3, "a", null, -1, false, List.of()))
                        .error())
                .isEqualTo(ErrorCode.UNSUPPORTED_VERSION);
        Enrolment producer = new Enrolment("tx", 1, (short) 0, Enrolment.Mode.ADD);
        assertThat(Stream.of(3, 4)
                        .map(epoch -> coordinator
                                .ask(new TransactionalCommit(GROUP, producer, epoch, "a", null, List.of()))
                                .error()))
                .containsExactly(ErrorCode.NONE, ErrorCode.ILLEGAL_GENERATION);
    }

    @Test
    void offsetsExpireOnlyAfterTheGroupHasBeenEmptyForTheRetentionTime() {
        long retentionMs = GroupSettings.DEFAULTS.offsetsRetentionMs();
        coordinator.timing = new Timing(Integer.MAX_VALUE, 5_000, 0);
        coordinator.send(join("a"));
        coordinator.commit("a", 2, 0);
        assertThat(coordinator.ask(new DeleteGroup(GROUP)).error()).isEqualTo(ErrorCode.NON_EMPTY_GROUP);
        coordinator.pass(2 * retentionMs);
        coordinator.send(beat("a", -1));
        coordinator.failOver();
        coordinator.pass(retentionMs / 2);
        assertThat(coordinator.committed()).hasSize(1);

        coordinator.pass(retentionMs / 2);

        coordinator.failOver();
        assertThat(coordinator.shard.list(Set.of(), Set.of())).isEmpty();
    }

    @Test
    void largeGroupSharesComputationsAndSurvivesAFailoverUnchanged() {
        coordinator.resize("t", 2_000);
        List<String> members = IntStream.range(0, 1_000).mapToObj(i -> "m" + i).toList();
        members.forEach(member -> coordinator.send(join(member)));
        assertThat(coordinator.describe().state()).isEqualTo("Assigning");
        coordinator.pass(1_000);
        members.forEach(member -> coordinator.send(join(member)));
        EpochGroupDescribed before = coordinator.describe();
        assertThat(before.state()).isEqualTo("Stable");

        coordinator.failOver();

        assertThat(members)
                .allSatisfy(member -> assertThat(coordinator.send(beat(member, 1_001)))
                        .isEqualTo(assigned(member, 1_001, 5_000, null)));
        assertThat(coordinator.describe()).isEqualTo(before);
        assertThat(coordinator.metrics.rebalances().sum()).isEqualTo(3);
    }

    @Test
    void memberWhoseTombstonesTheLoaderMissedBlocksNobodyForLong() {
        coordinator.send(join("a"));
        coordinator.send(beat("a", -1));
        int epoch = coordinator.send(join("b")).memberEpoch();
        coordinator.log.removeIf(GroupRecords::removes);

        coordinator.failOver();

        coordinator.pass(30_000);
        assertThat(coordinator.send(beat("b", epoch))).isEqualTo(assigned("b", epoch, 5_000, null));
        coordinator.pass(30_000);
        assertThat(coordinator.describe().members()).extracting("memberId").containsExactly("b");
        assertThat(coordinator.send(join("c")).assignment())
                .as("b still owns all")
                .isEqualTo(PartitionSet.EMPTY);
    }

    @Test
    void memberThatRejoinsALargeGroupCannotCommitWithItsOldEpoch() {
        coordinator.resize("t", 2_000);
        int old = coordinator.send(join("a")).memberEpoch();
        int other = coordinator.send(join("b")).memberEpoch();
        old = coordinator.send(beat("a", old).owning(PartitionSet.EMPTY)).memberEpoch();
        coordinator.send(beat("a", -1));

        int current = coordinator.send(join("a").topics("u")).memberEpoch();
        current = coordinator.send(beat("a", current)).memberEpoch();
        coordinator.pass(1_000);

        assertThat(coordinator.send(beat("b", other)).assignment().size()).isEqualTo(2_000);
        assertThat(coordinator.commit("a", old, 0)).isEqualTo(ErrorCode.STALE_MEMBER_EPOCH);
        assertThat(coordinator.commit("a", current, 0)).isEqualTo(ErrorCode.NONE);
        assertThat(coordinator.send(beat("a", current)).memberEpoch()).isGreaterThan(old);
    }
}
