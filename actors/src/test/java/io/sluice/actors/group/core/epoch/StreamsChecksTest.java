/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.core.epoch;

import static io.sluice.actors.group.core.epoch.StreamsBeat.active;
import static io.sluice.actors.group.core.epoch.StreamsBeat.beat;
import static io.sluice.actors.group.core.epoch.StreamsBeat.join;
import static io.sluice.actors.group.core.epoch.StreamsBeat.standby;
import static io.sluice.actors.group.core.epoch.StreamsBeat.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.group.EpochSettings;
import io.sluice.actors.group.GroupResponse.TasksAssigned;
import io.sluice.actors.group.GroupSettings;
import io.sluice.actors.group.streams.Status.Code;
import io.sluice.actors.group.streams.Tasks;
import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class StreamsChecksTest {
    private final TestCoordinator coordinator = new TestCoordinator(
            new EpochSettings(9, 9, List.of("uniform"), EpochSettings.DEFAULTS.migration(), 1, 1 << 20, 2, 4));

    @BeforeEach
    void createTopics() {
        resize(2);
    }

    private void resize(int partitions) {
        coordinator.resize("t", partitions);
        coordinator.resize("log", partitions);
        coordinator.pass(1_000);
    }

    private void assertRefused(StreamsBeat beat, ErrorCode error, String words) {
        int records = coordinator.log.size();
        long bytes = coordinator.metrics.memoryBytes().sum();
        TasksAssigned answer = coordinator.send(beat);
        assertThat(answer.error()).as(words).isEqualTo(error);
        assertThat(answer.message()).contains(words);
        assertThat(coordinator.log).hasSize(records);
        assertThat(coordinator.metrics.memoryBytes().sum()).isEqualTo(bytes);
    }

    @Test
    void invalidFieldsAreNamed() {
        coordinator.send(join("a"));

        Map.of(
                        "MemberId",
                        join(""),
                        "MemberEpoch",
                        beat("a", -3),
                        "ActiveTasks",
                        join("b").owning(active(0)),
                        "Topology must",
                        join("b").with(null),
                        "Topology can only",
                        beat("a", 2).with(topology(0, "t")),
                        "ProcessId",
                        beat("a", 2).process("other"),
                        "UserEndpoint",
                        join("b").at("h".repeat(10_001)),
                        "ClientTags",
                        join("b").tagged("x".repeat(1 << 20)),
                        "negative",
                        beat("a", 2).owning(standby(-1)),
                        "Subtopology 7",
                        beat("a", 2).owning(new Tasks(Map.of("7", List.of(0)), Map.of())))
                .forEach((words, beat) -> assertRefused(beat, ErrorCode.INVALID_REQUEST, words));
    }

    @Test
    void unknownMembersAndEpochsAreToldToJoinAgain() {
        assertRefused(beat("a", 2), ErrorCode.UNKNOWN_MEMBER_ID, "Member a");
        coordinator.send(join("a"));

        assertRefused(beat("b", 2).shuttingDown(), ErrorCode.UNKNOWN_MEMBER_ID, "Member b");
        assertRefused(beat("a", 3).shuttingDown(), ErrorCode.FENCED_MEMBER_EPOCH, "epoch 3");
        assertThat(coordinator.describeStreams().statuses()).isEmpty();
    }

    @Test
    void groupWithMembersRefusesAnotherTopology() {
        coordinator.send(join("a"));

        assertRefused(join("b").with(topology(0, "u")), ErrorCode.INVALID_REQUEST, "Stop all instances");
        assertRefused(join("b").with(topology(1, "t")), ErrorCode.INVALID_REQUEST, "Stop all instances");
    }

    @Test
    void invalidTopologyCreatesNoGroup() {
        assertRefused(
                join("a").with(topology(0, "__consumer_offsets")),
                ErrorCode.STREAMS_INVALID_TOPOLOGY,
                "__consumer_offsets");
    }

    @Test
    void topologyBeyondALimitCreatesNoGroup() {
        String[] many = IntStream.range(0, 5_000).mapToObj(i -> "t" + i).toArray(String[]::new);
        coordinator.resize("wide", 5);
        coordinator.metrics.memoryBytes().add(GroupSettings.DEFAULTS.maxMemoryBytes() - 100);

        Map.of(
                        "sluice.group.unit.max.bytes",
                        topology(0, many),
                        "sluice.group.streams.tasks.max",
                        topology(0, "wide"),
                        "sluice.group.memory.max.bytes",
                        topology(0, "t"))
                .forEach((setting, topology) ->
                        assertRefused(join("a").with(topology), ErrorCode.STREAMS_INVALID_TOPOLOGY, setting));

        assertThat(coordinator.metrics.refusedForLimit().sum()).isEqualTo(3);
    }

    @Test
    void topicsThatOutgrowTheTaskLimitGiveAStatus() {
        coordinator.send(join("a"));

        resize(5);

        assertThat(coordinator.send(beat("a", 2)).statuses()).singleElement().satisfies(status -> {
            assertThat(status.code()).isEqualTo(Code.INCORRECTLY_PARTITIONED_TOPICS);
            assertThat(status.detail()).contains("sluice.group.streams.tasks.max");
        });
    }

    @Test
    void fullGroupLetsOnlyItsMembersJoinAgain() {
        coordinator.send(join("a"));
        coordinator.send(join("b"));

        assertRefused(join("c"), ErrorCode.GROUP_MAX_SIZE_REACHED, "group.streams.max.size");
        assertThat(coordinator.send(join("b")).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void fullMemoryRefusesGrowthButKeepsMembersRunning() {
        coordinator.send(join("a"));

        coordinator.metrics.memoryBytes().add(GroupSettings.DEFAULTS.maxMemoryBytes());

        assertRefused(join("b"), ErrorCode.POLICY_VIOLATION, "sluice.group.memory.max.bytes");
        assertRefused(beat("a", 2).tagged("more"), ErrorCode.POLICY_VIOLATION, "sluice.group.memory.max.bytes");
        assertThat(coordinator.send(join("a")).tasks()).isEqualTo(active(0, 1));
    }

    @Test
    void consumerGroupRefusesAStreamsMember() {
        coordinator.send(Beat.join("consumer"));

        assertRefused(join("a"), ErrorCode.GROUP_ID_NOT_FOUND, "not a streams group");
    }

    @Test
    void reportOfMoreTasksThanTheLimitIsRefused() {
        coordinator.send(join("a"));

        assertRefused(
                beat("a", 2).owning(active(0, 1, 2, 3, 4)),
                ErrorCode.INVALID_REQUEST,
                "sluice.group.streams.tasks.max");
    }

    @Test
    void tasksMustFitTheMemoryToo() {
        coordinator.metrics.memoryBytes().add(GroupSettings.DEFAULTS.maxMemoryBytes() - Sizes.of(topology(0, "t")));

        assertRefused(join("a"), ErrorCode.STREAMS_INVALID_TOPOLOGY, "sluice.group.memory.max.bytes");
    }

    @Test
    void instanceIdBelongsToOneMember() {
        coordinator.send(join("a").instance("i"));

        assertRefused(join("b").instance("i"), ErrorCode.UNRELEASED_INSTANCE_ID, "in use");
        assertRefused(beat("b", 2).instance("i"), ErrorCode.FENCED_INSTANCE_ID, "taken over");
        assertRefused(beat("a", -2), ErrorCode.INVALID_REQUEST, "InstanceId");
    }
}
