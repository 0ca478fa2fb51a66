/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.StreamsBeat.active;
import static io.sluice.actors.group.core.epoch.StreamsBeat.beat;
import static io.sluice.actors.group.core.epoch.StreamsBeat.join;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.ClusterView.StreamsSettings;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.streams.Status.Code;
import io.sluice.actors.group.streams.Tasks;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StreamsMemoryTest {
    private static final long LIMIT = GroupSettings.DEFAULTS.maxMemoryBytes();

    private final TestCoordinator coordinator = new TestCoordinator();
    private int epoch;

    private void resize(int partitions) {
        coordinator.resize("t", partitions);
        coordinator.resize("log", partitions);
        coordinator.pass(1_000);
    }

    private TasksAssigned heartbeat() {
        TasksAssigned answer =
                coordinator.send(epoch == 0 ? join("a") : beat("a", epoch).owning(Tasks.NONE));
        epoch = answer.memberEpoch();
        return answer;
    }

    private void assertWaits() {
        TasksAssigned answer = heartbeat();
        assertThat(answer.statuses()).singleElement().satisfies(status -> {
            assertThat(status.code()).isEqualTo(Code.ASSIGNMENT_DELAYED);
            assertThat(status.detail()).contains("sluice.group.memory.max.bytes");
        });
        assertThat(answer.tasks()).isEqualTo(Tasks.NONE);
        assertThat(coordinator.describeStreams().state()).isEqualTo("NotReady");
        assertThat(coordinator.metrics.memoryBytes().sum()).isLessThan(LIMIT);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void newTasksWaitUntilThereIsRoom(int partitionsAtFirst) {
        resize(partitionsAtFirst);
        heartbeat();
        coordinator.useMemoryElsewhere(LIMIT - 20_000);

        resize(400);

        assertWaits();
        int records = coordinator.log.size();
        coordinator.resize("unrelated", 1);
        coordinator.pass(1_000);
        assertWaits();
        assertThat(coordinator.metrics.refusedForMemory().sum()).isEqualTo(1);
        coordinator.failOver();
        assertWaits();
        assertThat(coordinator.log).hasSize(records);

        coordinator.useMemoryElsewhere(0);

        TasksAssigned answer = heartbeat();
        assertThat(answer.statuses()).isEmpty();
        assertThat(answer.tasks().active().get("0")).hasSize(400);
    }

    @Test
    void groupThatDoesNotGrowKeepsItsTasksWhenMemoryIsFull() {
        resize(2);
        heartbeat();
        coordinator.useMemoryElsewhere(LIMIT);

        resize(2);
        coordinator.configure(new StreamsSettings(0, 1));
        coordinator.failOver();
        coordinator.failOverWithout("t");
        resize(2);

        assertThat(heartbeat().tasks()).isEqualTo(active(0, 1));
        assertThat(coordinator.metrics.refusedForMemory().sum()).isZero();
    }

    @Test
    void tasksThatWereAdmittedButNotYetAssignedSurviveAFailover() {
        resize(2);
        coordinator.configure(new StreamsSettings(3_000, 0));
        heartbeat();
        coordinator.useMemoryElsewhere(LIMIT);

        coordinator.failOver();

        assertThat(heartbeat().tasks()).isEqualTo(active(0, 1));
    }
}
