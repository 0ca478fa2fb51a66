/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import static io.sluice.actors.group.record.GroupPartsTest.assertSame;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.GroupEpoch;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.actors.group.record.GroupPart.StoredTopology;
import io.sluice.actors.group.record.GroupPart.Target;
import io.sluice.actors.group.record.GroupPart.TargetEpoch;
import io.sluice.actors.group.streams.Endpoint;
import io.sluice.actors.group.streams.StreamsProfile;
import io.sluice.actors.group.streams.TaskTopics;
import io.sluice.actors.group.streams.Topology;
import io.sluice.actors.group.streams.Topology.CopartitionGroup;
import io.sluice.actors.group.streams.Topology.InternalTopic;
import io.sluice.actors.group.streams.Topology.Subtopology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTargetAssignmentMetadataValue;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyKey;
import org.apache.kafka.coordinator.group.generated.StreamsGroupTopologyValue;
import org.junit.jupiter.api.Test;

/** Each record of a streams group has the bytes that Kafka's generated classes write. */
class StreamsPartsTest {
    private static final UUID ACTIVE = TaskTopics.active("a");
    private static final UUID STANDBY = TaskTopics.standby("b");
    private static final Map<UUID, String> NAMES = Map.of(ACTIVE, "a", STANDBY, "b");
    private static final PartitionSet FIRST = PartitionSet.of(Map.of(ACTIVE, List.of(0, 1), STANDBY, List.of(2)));
    private static final PartitionSet SECOND = PartitionSet.of(Map.of(ACTIVE, List.of(3), STANDBY, List.of(4)));

    @Test
    void epochs() {
        assertSame(
                new GroupEpoch(3, 9),
                new StreamsGroupMetadataKey().setGroupId("g"),
                new StreamsGroupMetadataValue().setEpoch(3).setMetadataHash(9));
        assertSame(
                new TargetEpoch(3, 9),
                new StreamsGroupTargetAssignmentMetadataKey().setGroupId("g"),
                new StreamsGroupTargetAssignmentMetadataValue()
                        .setAssignmentEpoch(3)
                        .setAssignmentTimestamp(9));
    }

    @Test
    void members() {
        var key = new StreamsGroupMemberMetadataKey().setGroupId("g").setMemberId("m");
        var value = new StreamsGroupMemberMetadataValue()
                .setInstanceId(null)
                .setRackId("r")
                .setClientId("c")
                .setClientHost("h")
                .setRebalanceTimeoutMs(5)
                .setTopologyEpoch(2)
                .setProcessId("p");
        var endpoint =
                new StreamsGroupMemberMetadataValue.Endpoint().setHost("e").setPort(65_535);
        var tag = new StreamsGroupMemberMetadataValue.KeyValue().setKey("k").setValue("v");

        assertSame(profile(null, Map.of()), key, value);
        assertSame(
                profile(new Endpoint("e", 65_535), Map.of("k", "v")),
                key,
                value.setUserEndpoint(endpoint).setClientTags(List.of(tag)));
    }

    private static Profile profile(Endpoint endpoint, Map<String, String> tags) {
        var streams = new StreamsProfile(2, "p", endpoint, tags);
        return new Profile(null, "r", "c", "h", Set.of(), "", 5, null, null, null, streams);
    }

    @Test
    void target() {
        var active = new StreamsGroupTargetAssignmentMemberValue.TaskIds()
                .setSubtopologyId("a")
                .setPartitions(List.of(0, 1));
        var standby = active.duplicate().setSubtopologyId("b").setPartitions(List.of(2));

        assertSame(
                new Target(FIRST).named(NAMES),
                new Target(FIRST),
                new StreamsGroupTargetAssignmentMemberKey().setGroupId("g").setMemberId("m"),
                new StreamsGroupTargetAssignmentMemberValue()
                        .setActiveTasks(List.of(active))
                        .setStandbyTasks(List.of(standby)));
    }

    @Test
    void currentAssignmentInEachState() {
        var key = new StreamsGroupCurrentMemberAssignmentKey().setGroupId("g").setMemberId("m");
        var value = new StreamsGroupCurrentMemberAssignmentValue()
                .setMemberEpoch(5)
                .setPreviousMemberEpoch(4)
                .setActiveTasks(List.of(tasks("a", 0, 1).setAssignmentEpochs(List.of(3, 4))))
                .setStandbyTasks(List.of(tasks("b", 2)))
                .setActiveTasksPendingRevocation(List.of(tasks("a", 3).setAssignmentEpochs(List.of(2))))
                .setStandbyTasksPendingRevocation(List.of(tasks("b", 4)));
        var states = Map.of(Progress.STABLE, 1, Progress.UNREVOKED, 2, Progress.UNRELEASED, 3);

        states.forEach((progress, code) -> {
            var current = new Current(5, 4, progress, FIRST, SECOND, Map.of(ACTIVE, Map.of(0, 3, 1, 4, 3, 2)));
            assertSame(current.named(NAMES), current, key, value.setState(code.byteValue()));
        });
    }

    private static StreamsGroupCurrentMemberAssignmentValue.TaskIds tasks(String subtopology, Integer... partitions) {
        return new StreamsGroupCurrentMemberAssignmentValue.TaskIds()
                .setSubtopologyId(subtopology)
                .setPartitions(List.of(partitions));
    }

    @Test
    void topology() {
        var full = new Subtopology(
                "a",
                List.of("s", "t"),
                List.of(new InternalTopic("in", 4, (short) -1, Map.of())),
                List.of("out"),
                List.of(new InternalTopic("log", 0, (short) 3, Map.of("k", "v"))),
                List.of(new CopartitionGroup(List.of((short) 1), List.of((short) 0))));
        var bare = new Subtopology("b", List.of(), List.of(), List.of(), List.of(), List.of());
        var topology = new Topology(7, List.of(full, bare));
        var setting = new StreamsGroupTopologyValue.TopicConfig().setKey("k").setValue("v");
        var fullValue = new StreamsGroupTopologyValue.Subtopology()
                .setSubtopologyId("a")
                .setSourceTopics(List.of("s", "t"))
                .setRepartitionSourceTopics(List.of(topic("in", -1).setPartitions(4)))
                .setRepartitionSinkTopics(List.of("out"))
                .setStateChangelogTopics(List.of(topic("log", 3).setTopicConfigs(List.of(setting))))
                .setCopartitionGroups(List.of(new StreamsGroupTopologyValue.CopartitionGroup()
                        .setSourceTopics(List.of((short) 1))
                        .setRepartitionSourceTopics(List.of((short) 0))));
        var bareValue = new StreamsGroupTopologyValue.Subtopology().setSubtopologyId("b");
        var value = new StreamsGroupTopologyValue().setEpoch(7).setSubtopologies(List.of(fullValue, bareValue));

        assertSame(new StoredTopology(topology), new StreamsGroupTopologyKey().setGroupId("g"), value);
        assertThat(MessageUtil.toVersionPrefixedBytes((short) 0, value)).hasSize(StoredTopology.bytes(topology));
    }

    private static StreamsGroupTopologyValue.TopicInfo topic(String name, int replicas) {
        return new StreamsGroupTopologyValue.TopicInfo().setName(name).setReplicationFactor((short) replicas);
    }
}
