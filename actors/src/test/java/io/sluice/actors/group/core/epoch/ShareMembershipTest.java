/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.Beat.beat;
import static io.sluice.actors.group.core.epoch.Beat.join;
import static io.sluice.actors.group.core.epoch.TestCoordinator.GROUP;
import static io.sluice.actors.group.core.epoch.TestCoordinator.partitions;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.GroupRequest.AlterShareOffsets;
import io.sluice.actors.group.GroupRequest.DeleteGroup;
import io.sluice.actors.group.GroupRequest.DeleteShareOffsets;
import io.sluice.actors.group.GroupRequest.EpochHeartbeat;
import io.sluice.actors.group.GroupRequest.PartitionKey;
import io.sluice.actors.group.GroupResponse.Assigned;
import io.sluice.actors.group.GroupResponse.Committed;
import io.sluice.actors.group.GroupSettings;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShareMembershipTest {
    private static final AlterShareOffsets RESET = new AlterShareOffsets(GROUP, Map.of(new PartitionKey("t", 0), 5L));

    private final TestCoordinator coordinator = new TestCoordinator();

    @BeforeEach
    void createTopic() {
        coordinator.resize("t", 2);
    }

    /** Leaves an empty group at epoch 4. */
    private void joinAndLeave() {
        coordinator.send(join("a").share());
        coordinator.send(beat("a", -1).share());
        coordinator.stateCalls.clear();
    }

    @Test
    void partitionsAreAssignedOnceTheyHaveState() {
        assertThat(coordinator.send(join("a").share()))
                .isEqualTo(new Assigned(ErrorCode.NONE, null, "a", 2, 500, PartitionSet.EMPTY));

        for (int lostResponses = 0; lostResponses < 2; lostResponses++) {
            assertThat(coordinator.send(beat("a", 2).share()))
                    .isEqualTo(new Assigned(ErrorCode.NONE, null, "a", 3, 5_000, partitions("t", 0, 1)));
        }
        assertThat(coordinator.stateCalls).containsExactly("initialize {0=-1, 1=-1} at 2");
    }

    @Test
    void addedPartitionsStartAtZero() {
        coordinator.send(join("a").share());

        coordinator.resize("t", 3);
        coordinator.settle();

        assertThat(coordinator.stateCalls).endsWith("initialize {2=0} at 3");
        assertThat(coordinator.describe().groupEpoch()).isEqualTo(4);
    }

    @Test
    void initializationIsRetriedAlsoByTheNextCoordinator() {
        coordinator.stateResult = CompletableFuture.completedFuture(ErrorCode.NOT_COORDINATOR);
        coordinator.send(join("a").share());
        coordinator.pass(100);
        assertThat(coordinator.stateCalls).hasSize(2);
        coordinator.stateResult = CompletableFuture.completedFuture(ErrorCode.NONE);

        coordinator.failOver();

        assertThat(coordinator.send(beat("a", 2).share()).assignment()).isEqualTo(partitions("t", 0, 1));
    }

    @Test
    void memberThatReadsAllPartitionsTakesNoneAway() {
        coordinator.ask(EpochHeartbeat.shareAll(GROUP, "desk", 0, "c", "h", Set.of("t")));
        coordinator.failOver();

        coordinator.send(join("a").share());

        assertThat(coordinator.describe().members())
                .hasSize(2)
                .extracting("target")
                .containsOnly(partitions("t", 0, 1));
    }

    @Test
    void groupWithMembersRefusesAdministrationAndOtherProtocols() {
        coordinator.send(join("a").share());

        assertThat(List.of(
                        coordinator.ask(RESET).error(),
                        coordinator.ask(new DeleteGroup(GROUP)).error(),
                        coordinator
                                .ask(new DeleteShareOffsets(GROUP, List.of("t")))
                                .error()))
                .containsOnly(ErrorCode.NON_EMPTY_GROUP);
        assertThat(List.of(coordinator.send(join("b")).error(), coordinator.commit("", -1, 0)))
                .containsOnly(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Test
    void resetRaisesTheEpochFirstAndKeepsMembersOutUntilItEnds() {
        joinAndLeave();
        coordinator.stateResult = new CompletableFuture<>();

        List<Committed> answer = coordinator.submit(RESET);

        assertThat(coordinator.stateCalls).containsExactly("initialize {0=5} at 5");
        assertThat(coordinator.send(join("a").share()).error()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);
        coordinator.failOver();
        assertThat(answer).extracting(Committed::error).containsExactly(ErrorCode.NOT_COORDINATOR);
    }

    @Test
    void stateIsCreatedAgainWithAHigherEpochAfterItWasDeleted() {
        joinAndLeave();

        assertThat(coordinator
                        .ask(new DeleteShareOffsets(GROUP, List.of("t", "x")))
                        .topics())
                .isEqualTo(Map.of("t", ErrorCode.NONE, "x", ErrorCode.UNKNOWN_TOPIC_OR_PARTITION));

        coordinator.send(join("a").share());
        assertThat(coordinator.stateCalls).containsExactly("delete [0, 1] at 4", "initialize {0=-1, 1=-1} at 6");
    }

    @Test
    void emptyGroupStaysUntilItIsDeletedWithItsState() {
        joinAndLeave();
        coordinator.pass(2 * GroupSettings.DEFAULTS.offsetsRetentionMs());

        assertThat(coordinator.ask(new DeleteGroup(GROUP)).error()).isEqualTo(ErrorCode.NONE);

        assertThat(coordinator.stateCalls).containsExactly("delete [0, 1] at 4");
        coordinator.failOver();
        assertThat(coordinator.shard.list(Set.of(), Set.of())).isEmpty();
    }

    @Test
    void deletedTopicIsForgotten() {
        joinAndLeave();

        coordinator.resize("t", 0);

        assertThat(coordinator.describe().initialized()).isEqualTo(PartitionSet.EMPTY);
    }

    @Test
    void failedDeletionIsCompletedBeforeOffsetsCanBeReset() {
        joinAndLeave();
        coordinator.stateResult = CompletableFuture.completedFuture(ErrorCode.NOT_COORDINATOR);
        coordinator.ask(new DeleteShareOffsets(GROUP, List.of("t")));
        coordinator.stateResult = CompletableFuture.completedFuture(ErrorCode.NONE);
        assertThat(coordinator.ask(RESET).error()).isEqualTo(ErrorCode.COORDINATOR_LOAD_IN_PROGRESS);

        coordinator.pass(100);

        assertThat(coordinator.stateCalls).containsExactly("delete [0, 1] at 4", "delete [0, 1] at 5");
        assertThat(coordinator.ask(RESET).error()).isEqualTo(ErrorCode.NONE);
    }
}
