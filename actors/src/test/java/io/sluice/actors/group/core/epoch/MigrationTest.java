/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.Beat.beat;
import static io.sluice.actors.group.core.epoch.Beat.join;
import static io.sluice.actors.group.core.epoch.TestCoordinator.GROUP;
import static io.sluice.actors.group.core.epoch.TestCoordinator.partitions;
import static org.apache.kafka.clients.consumer.internals.ConsumerProtocol.serializeSubscription;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.Bytes;
import io.sluice.actors.group.ConsumerProtocol;
import io.sluice.actors.group.EpochSettings;
import io.sluice.actors.group.EpochSettings.MigrationPolicy;
import io.sluice.actors.group.GroupRequest.DescribeEpochGroup;
import io.sluice.actors.group.GroupRequest.Heartbeat;
import io.sluice.actors.group.GroupRequest.Join;
import io.sluice.actors.group.GroupRequest.Leave;
import io.sluice.actors.group.GroupRequest.Leaver;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.GroupRequest.Sync;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.EpochGroupDescribed;
import io.sluice.actors.group.GroupResponse.Joined;
import io.sluice.actors.group.GroupType;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class MigrationTest {
    private static final Bytes EVERYTHING = ConsumerProtocol.assignment(Map.of("t", List.of(0, 1)));

    private TestCoordinator coordinator = coordinator(MigrationPolicy.BIDIRECTIONAL);

    private static TestCoordinator coordinator(MigrationPolicy policy) {
        TestCoordinator created =
                new TestCoordinator(new EpochSettings(10, 10, List.of("uniform"), policy, 1, 1 << 20, 1, 1));
        created.resize("t", 2);
        return created;
    }

    private static Join classicJoin(String member, String instance, Integer... owned) {
        ByteBuffer metadata = serializeSubscription(new Subscription(
                List.of("t"),
                ByteBuffer.allocate(4),
                Stream.of(owned).map(number -> new TopicPartition("t", number)).toList()));
        return new Join(
                GROUP,
                member,
                instance,
                "old",
                "/host",
                false,
                false,
                30_000,
                10_000,
                "consumer",
                List.of(new Protocol("custom", Bytes.of(Utils.toArray(metadata)))),
                null);
    }

    /** Creates a classic group with one member at generation 1, and returns its id. */
    private String classicGroup(String instance, Bytes assignment) {
        String member = coordinator.ask(classicJoin("", instance)).memberId();
        coordinator.ask(new Sync(GROUP, 1, member, instance, null, null, Map.of(member, assignment)));
        coordinator.commit(member, 1, 0);
        return member;
    }

    private List<Integer> rejoin(String member, Integer... owned) {
        Joined joined = coordinator.ask(classicJoin(member, null, owned));
        assertThat(joined.leader()).isEmpty();
        return ConsumerProtocol.assigned(coordinator
                        .ask(new Sync(GROUP, joined.generation(), member, null, "consumer", "custom", Map.of()))
                        .assignment())
                .get("t");
    }

    private ErrorCode heartbeat(String member, int generation) {
        return coordinator.ask(new Heartbeat(GROUP, generation, member, null)).error();
    }

    @Test
    void cooperativeMemberHandsAPartitionToANewConsumerAndGetsTheGroupBack() {
        String old = classicGroup(null, EVERYTHING);

        assertThat(coordinator.send(join("new")).assignment()).isEqualTo(PartitionSet.EMPTY);

        assertThat(heartbeat(old, 1)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(rejoin(old, 0, 1)).containsExactly(0);
        assertThat(coordinator.send(beat("new", 2)).assignment()).isNull();
        assertThat(rejoin(old, 0)).containsExactly(0);
        assertThat(heartbeat(old, 2)).isEqualTo(ErrorCode.NONE);
        assertThat(coordinator.commit(old, 1, 0)).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
        assertThat(coordinator.send(beat("new", 2)).assignment()).isEqualTo(partitions("t", 1));
        coordinator.send(beat("new", -1));
        assertThat(coordinator.type()).isEqualTo(GroupType.CLASSIC);
        assertThat(heartbeat(old, 2)).isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(coordinator.ask(classicJoin(old, null, 0)).leader()).isEqualTo(old);
    }

    @Test
    void failoverRightAfterADowngradeStillRebalances() {
        String old = classicGroup(null, EVERYTHING);
        coordinator.send(join("new"));
        rejoin(old);
        coordinator.send(beat("new", -1));

        coordinator.failOver();

        assertThat(heartbeat(old, 2)).as("nobody reads partition 1").isEqualTo(ErrorCode.REBALANCE_IN_PROGRESS);
    }

    @Test
    void upgradeDuringARebalanceKeepsWhatMembersStillRead() {
        String old = classicGroup(null, EVERYTHING);
        coordinator.ask(classicJoin(old, null, 0, 1));
        List<Joined> waiting = coordinator.submit(classicJoin("", null));

        assertThat(coordinator.send(join("new")).assignment()).isEqualTo(PartitionSet.EMPTY);

        assertThat(waiting).extracting(Joined::error).containsExactly(ErrorCode.REBALANCE_IN_PROGRESS);
        assertThat(coordinator.describe().members().get(0).assignment()).isEqualTo(partitions("t", 0, 1));
    }

    @Test
    void downgradeWaitsUntilAllMembersHaveTheSameGeneration() {
        String old = classicGroup(null, EVERYTHING);
        coordinator.send(join("new"));
        String second = coordinator.ask(classicJoin("", null)).memberId();

        coordinator.send(beat("new", -1));

        assertThat(coordinator.commit(old, 1, 0)).isEqualTo(ErrorCode.NONE);
        rejoin(old);
        assertThat(coordinator.type()).isEqualTo(GroupType.CONSUMER);
        rejoin(second);
        assertThat(coordinator.type()).isEqualTo(GroupType.CLASSIC);
    }

    @Test
    void classicMemberThatDoesNotRejoinIsRemoved() {
        String old = classicGroup(null, EVERYTHING);
        coordinator.send(join("new"));
        heartbeat(old, 1);

        coordinator.pass(10_000);

        assertThat(heartbeat(old, 1)).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
        assertThat(coordinator.ask(classicJoin(old, null, 0)).error()).isEqualTo(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void staticMemberChangesItsProtocolAndKeepsItsPartitions() {
        classicGroup("i", EVERYTHING);

        assertThat(coordinator.send(join("new").instance("i")))
                .extracting("memberEpoch", "assignment")
                .containsExactly(1, partitions("t", 0, 1));
    }

    @Property(tries = 30)
    void migratedGroupSurvivesAnyCompaction(@ForAll long seed) {
        coordinator = coordinator(MigrationPolicy.BIDIRECTIONAL);
        classicGroup(null, EVERYTHING);
        coordinator.send(join("new"));
        coordinator.send(beat("new", -1));
        coordinator.send(join("newer"));
        EpochGroupDescribed before = coordinator.describe();

        coordinator.compact(new Random(seed));
        coordinator.failOver();

        assertThat(coordinator.describe().members()).hasSize(2).hasSameElementsAs(before.members());
        assertThat(coordinator.describe().groupEpoch()).isEqualTo(before.groupEpoch());
        assertThat(coordinator.committed()).hasSize(1);
    }

    @Test
    void customAssignorWithUserDataPreventsTheUpgrade() {
        String old = classicGroup(null, Bytes.of(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 42}));

        Assigned refused = coordinator.send(join("new"));

        assertThat(refused.error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(refused.message()).contains("custom assignor");
        assertThat(heartbeat(old, 1)).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void groupKeepsTheConsumerProtocolIfOnlyUpgradesAreAllowed() {
        coordinator = coordinator(MigrationPolicy.UPGRADE);
        coordinator.send(join("new"));
        assertThat(coordinator.ask(classicJoin("", "i")).error()).isEqualTo(ErrorCode.NONE);

        coordinator.send(beat("new", -1));

        assertThat(coordinator.type()).isEqualTo(GroupType.CONSUMER);
    }

    @Test
    void withoutMigrationOnlyEmptyGroupsChangeTheirType() {
        coordinator = coordinator(MigrationPolicy.DISABLED);
        String old = classicGroup(null, EVERYTHING);
        assertThat(coordinator.send(join("new")).error()).isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);
        assertThat(coordinator
                        .ask(new DescribeEpochGroup(GROUP, GroupType.CONSUMER))
                        .error())
                .isEqualTo(ErrorCode.GROUP_ID_NOT_FOUND);

        coordinator.ask(new Leave(GROUP, List.of(new Leaver(old, null, null))));

        assertThat(coordinator.send(join("new")).memberEpoch()).isEqualTo(2);
        assertThat(coordinator.ask(classicJoin("", null)).error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        assertThat(coordinator.ask(classicJoin("", "i")).error()).isEqualTo(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
        coordinator.send(beat("new", -1));
        assertThat(coordinator.type()).isEqualTo(GroupType.CONSUMER);
        coordinator.ask(classicJoin("", null));
        assertThat(coordinator.type()).isEqualTo(GroupType.CLASSIC);
        assertThat(coordinator.committed()).hasSize(1);
    }

    @Test
    void classicMemberOfAnEarlierGenerationGetsNoAssignment() {
        String old = classicGroup(null, EVERYTHING);
        coordinator.send(join("new"));
        rejoin(old);

        var synced = coordinator.ask(new Sync(GROUP, 1, old, null, null, null, Map.of()));

        assertThat(synced.error()).isEqualTo(ErrorCode.ILLEGAL_GENERATION);
    }

    @Test
    void memberIdsAreNotValidInTheOtherProtocol() {
        String old = classicGroup(null, EVERYTHING);
        int epoch = coordinator.send(join("new")).memberEpoch();

        assertThat(List.of(
                        heartbeat("new", epoch),
                        coordinator.ask(classicJoin("new", null)).error(),
                        coordinator.send(beat(old, 1)).error()))
                .containsOnly(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Test
    void fencedStaticMemberCannotRemoveItsSuccessor() {
        String old = classicGroup("i", EVERYTHING);
        coordinator.send(join("new").instance("i"));

        var left = coordinator.ask(new Leave(GROUP, List.of(new Leaver(old, "i", null))));

        assertThat(left.members().get(0).error()).isEqualTo(ErrorCode.FENCED_INSTANCE_ID);
        assertThat(coordinator.describe().members()).hasSize(1);
    }
}
