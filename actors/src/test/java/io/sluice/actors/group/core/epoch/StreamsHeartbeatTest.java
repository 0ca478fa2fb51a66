/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.StreamsBeat.active;
import static io.sluice.actors.group.core.epoch.StreamsBeat.beat;
import static io.sluice.actors.group.core.epoch.StreamsBeat.join;
import static io.sluice.actors.group.core.epoch.StreamsBeat.standby;
import static io.sluice.actors.group.core.epoch.StreamsBeat.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.ClusterView.StreamsSettings;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.GroupState;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.Status;
import io.sluice.actors.group.streams.Status.Code;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsHeartbeatTest {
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

    private static List<Code> codes(TasksAssigned answer) {
        assertThat(answer.error()).isEqualTo(ErrorCode.NONE);
        return answer.statuses().stream().map(Status::code).toList();
    }

    @Test
    void membersThatJoinDuringTheDelayShareTheFirstTarget() {
        coordinator.configure(new StreamsSettings(3_000, 0));
        TasksAssigned first = coordinator.send(join("a"));
        coordinator.pass(2_999);
        TasksAssigned second = coordinator.send(join("b"));

        coordinator.pass(1);

        assertThat(List.of(first, second)).allSatisfy(answer -> {
            assertThat(codes(answer)).containsExactly(Code.ASSIGNMENT_DELAYED);
            assertThat(answer.memberEpoch()).isEqualTo(1);
            assertThat(answer.tasks()).isEqualTo(Tasks.NONE);
            assertThat(answer.heartbeatIntervalMs()).isEqualTo(500);
        });
        assertThat(coordinator.send(beat("a", 1)).tasks()).isEqualTo(active(0));
        assertThat(coordinator.send(beat("b", 1)).tasks()).isEqualTo(active(1));
        assertThat(coordinator.metrics.groups(GroupState.STABLE)).isEqualTo(1);
    }

    @Test
    void delayStartsAgainAfterTheGroupWasEmpty() {
        coordinator.configure(new StreamsSettings(3_000, 0));
        coordinator.send(join("a"));
        coordinator.send(beat("a", -1));
        coordinator.pass(2_000);

        int epoch = coordinator.send(join("b")).memberEpoch();

        coordinator.pass(2_999);
        assertThat(codes(coordinator.send(beat("b", epoch)))).containsExactly(Code.ASSIGNMENT_DELAYED);
        coordinator.pass(1);
        assertThat(coordinator.send(beat("b", epoch)).tasks()).isEqualTo(active(0, 1));
    }

    @Test
    void taskMovesOnlyAfterItsOwnerHasRevokedIt() {
        coordinator.send(join("a"));

        TasksAssigned waiting = coordinator.send(join("b"));

        assertThat(waiting.tasks()).isEqualTo(Tasks.NONE);
        assertThat(waiting.heartbeatIntervalMs()).isEqualTo(500);
        assertThat(coordinator.send(beat("a", 2)).tasks()).isEqualTo(active(0));
        assertThat(coordinator.send(beat("b", 3)).tasks()).isNull();
        coordinator.send(beat("a", 2).owning(active(0)));
        assertThat(coordinator.send(beat("b", 3)).tasks()).isEqualTo(active(1));
    }

    @Test
    void lostAssignmentIsRepeatedWhenTheMemberReportsItsTasks() {
        coordinator.send(join("a"));
        coordinator.send(join("b"));
        coordinator.send(beat("a", 2));

        assertThat(coordinator.send(beat("a", 2).owning(active(0, 1))).tasks()).isEqualTo(active(0));
    }

    @Test
    void unchangedHeartbeatWritesAndRepeatsNothing() {
        int known = coordinator.send(join("a").at("one").tagged("x")).endpointsEpoch();
        int records = coordinator.log.size();

        TasksAssigned answer = coordinator.send(beat("a", 2).knowingEndpoints(known));

        assertThat(answer)
                .isEqualTo(new TasksAssigned(
                        ErrorCode.NONE, null, "a", 2, 5_000, List.of(), null, known, null, List.of()));
        assertThat(coordinator.log).hasSize(records);
    }

    @Test
    void changedNumberOfStandbysTakesEffectAtTheNextHeartbeat() {
        resize(1);
        coordinator.send(join("a"));
        coordinator.send(join("b"));

        coordinator.configure(new StreamsSettings(0, 1));

        assertThat(coordinator.send(beat("b", 3)).tasks()).isEqualTo(standby(0));
    }

    @Test
    void memberThatRejoinsFromTheProcessOfItsStandbyDoesNotKeepTheTask() {
        resize(1);
        coordinator.configure(new StreamsSettings(0, 1));
        coordinator.send(join("a"));
        coordinator.send(join("b"));

        assertThat(coordinator.send(join("a").process("b")).tasks()).isEqualTo(Tasks.NONE);
    }

    @Test
    void deletedSourceRevokesAllTasksWithoutShorteningTheInterval() {
        coordinator.send(join("a"));

        coordinator.resize("t", 0);
        coordinator.pass(1_000);

        TasksAssigned answer = coordinator.send(beat("a", 2));
        assertThat(codes(answer)).containsExactly(Code.MISSING_SOURCE_TOPICS);
        assertThat(answer.tasks()).isEqualTo(Tasks.NONE);
        assertThat(answer.heartbeatIntervalMs()).isEqualTo(5_000);
        assertThat(coordinator.metrics.groups(GroupState.NOT_READY)).isEqualTo(1);
    }

    @Test
    void missingInternalTopicIsRequestedUntilItExists() {
        coordinator.resize("log", 0);

        TasksAssigned answer = coordinator.send(join("a"));

        assertThat(codes(answer)).containsExactly(Code.MISSING_INTERNAL_TOPICS);
        assertThat(answer.missingTopics()).containsExactly(new InternalTopic("log", 2, (short) 0, Map.of()));
        assertThat(answer.heartbeatIntervalMs()).isEqualTo(500);
        resize(2);
        TasksAssigned later = coordinator.send(beat("a", 2));
        assertThat(later.tasks()).isEqualTo(active(0, 1));
        assertThat(later.missingTopics()).isEmpty();
    }

    @Test
    void memberMayReportATaskOfATopicThatWasLarger() {
        coordinator.send(join("a"));

        assertThat(coordinator.send(beat("a", 2).owning(active(0, 1, 2))).error())
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void shutdownReachesOldAndNewMembersUntilTheGroupIsEmpty() {
        coordinator.send(join("a"));
        coordinator.send(join("b"));

        coordinator.send(beat("a", -1).shuttingDown());

        assertThat(codes(coordinator.send(beat("b", 3)))).containsExactly(Code.SHUTDOWN_APPLICATION);
        assertThat(codes(coordinator.send(join("c")))).containsExactly(Code.SHUTDOWN_APPLICATION);
        coordinator.pass(45_000);
        assertThat(codes(coordinator.send(join("d")))).isEmpty();
    }

    @Test
    void olderTopologyEpochGetsAStatus() {
        coordinator.send(join("a").with(topology(1, "t")));

        assertThat(codes(coordinator.send(join("b")))).containsExactly(Code.STALE_TOPOLOGY);
    }

    @Test
    void endpointsNameATaskThatIsBetweenTwoMembers() {
        coordinator.send(join("a").at("one"));
        coordinator.send(join("b").at("two"));

        TasksAssigned revoking = coordinator.send(beat("a", 2));

        assertThat(revoking.endpoints())
                .containsExactly(
                        new Endpoint.Partitions(new Endpoint("one", 80), Map.of("t", List.of(0)), Map.of()),
                        new Endpoint.Partitions(new Endpoint("two", 80), Map.of("t", List.of(1)), Map.of()));
    }

    @Test
    void thousandMembersShareOneComputationOfTargetsAndEndpoints() {
        resize(10_000);
        coordinator.configure(new StreamsSettings(3_000, 1));
        List<String> ids = IntStream.range(0, 1_000).mapToObj(i -> "m" + i).toList();
        ids.forEach(id -> coordinator.send(join(id).at(id)));

        coordinator.pass(3_000);

        List<TasksAssigned> answers =
                ids.stream().map(id -> coordinator.send(beat(id, 1))).toList();
        assertThat(answers).allSatisfy(answer -> {
            assertThat(answer.tasks().active().get("0")).hasSize(10);
            assertThat(answer.endpoints())
                    .hasSize(1_000)
                    .isSameAs(answers.get(0).endpoints());
        });
        assertThat(coordinator.metrics.rebalances().sum()).isEqualTo(1);
    }

    /** Leaves b with epoch 3 and the standby of the only task, whose owner has left. */
    private void loseOwner() {
        resize(1);
        coordinator.configure(new StreamsSettings(0, 1));
        coordinator.send(join("a"));
        coordinator.send(join("b"));
        coordinator.send(beat("a", -1));
    }

    @Test
    void standbyIsPromotedInOneAssignmentEvenIfAResponseIsLost() {
        loseOwner();

        assertThat(coordinator.send(beat("b", 3)).tasks()).isEqualTo(active(0));
        assertThat(coordinator.send(beat("b", 3).owning(standby(0))).tasks()).isEqualTo(active(0));
    }

    @Test
    void memberThatHasMissedItsPromotionMustStillRevokeTheTask() {
        loseOwner();
        coordinator.send(beat("b", 3));
        resize(0);

        TasksAssigned answer = coordinator.send(beat("b", 3).owning(standby(0)));

        assertThat(answer.tasks()).isEqualTo(Tasks.NONE);
        assertThat(answer.memberEpoch()).isEqualTo(4);
        assertThat(coordinator.send(beat("b", 4).owning(Tasks.NONE)).memberEpoch())
                .isGreaterThan(4);
    }

    @Test
    void activeTaskIsDemotedInOneAssignment() {
        coordinator.configure(new StreamsSettings(0, 1));
        coordinator.send(join("a"));
        coordinator.send(join("b"));

        TasksAssigned answer = coordinator.send(beat("a", 2));

        assertThat(answer.tasks()).isEqualTo(new Tasks(Map.of("0", List.of(0)), Map.of("0", List.of(1))));
        assertThat(coordinator.send(beat("b", 3).owning(standby(0))).tasks()).isEqualTo(standby(0));
    }
}
