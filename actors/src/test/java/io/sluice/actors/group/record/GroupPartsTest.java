/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.group.record;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.PartitionSet;
import io.sluice.actors.coordinator.MalformedRecordException;
import io.sluice.actors.group.Bytes;
import io.sluice.actors.group.GroupRequest.Protocol;
import io.sluice.actors.group.GroupType;
import io.sluice.actors.group.record.GroupEvent.PartSaved;
import io.sluice.actors.group.record.GroupPart.ClassicProfile;
import io.sluice.actors.group.record.GroupPart.Current;
import io.sluice.actors.group.record.GroupPart.GroupEpoch;
import io.sluice.actors.group.record.GroupPart.Matches;
import io.sluice.actors.group.record.GroupPart.Profile;
import io.sluice.actors.group.record.GroupPart.Progress;
import io.sluice.actors.group.record.GroupPart.ShareTopics;
import io.sluice.actors.group.record.GroupPart.Target;
import io.sluice.actors.group.record.GroupPart.TargetEpoch;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupRegularExpressionKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupRegularExpressionValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.ConsumerGroupTargetAssignmentMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupCurrentMemberAssignmentValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMemberMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupStatePartitionMetadataValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMemberValue;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataKey;
import org.apache.kafka.coordinator.group.generated.ShareGroupTargetAssignmentMetadataValue;
import org.junit.jupiter.api.Test;

/** Each record has the bytes that Kafka's generated classes write. */
class GroupPartsTest {
    private static final UUID TOPIC = new UUID(1, 2);
    private static final Uuid ID = new Uuid(1, 2);
    private static final PartitionSet FIRST = PartitionSet.of(Map.of(TOPIC, List.of(0, 1)));
    private static final PartitionSet SECOND = PartitionSet.of(Map.of(TOPIC, List.of(2)));

    static void assertSame(GroupPart part, ApiMessage key, ApiMessage value) {
        assertSame(part, part, key, value);
    }

    static void assertSame(GroupPart written, GroupPart part, ApiMessage key, ApiMessage value) {
        byte[] keyBytes = MessageUtil.toCoordinatorTypePrefixedBytes(key);
        byte[] valueBytes = MessageUtil.toVersionPrefixedBytes((short) 0, value);
        PartSaved read = (PartSaved) GroupRecords.read(ByteBuffer.wrap(keyBytes), ByteBuffer.wrap(valueBytes));
        assertThat(read.value()).isEqualTo(part);
        assertThat(read.key().groupId()).isEqualTo("g");
        assertThat(key.getClass().getSimpleName())
                .startsWithIgnoringCase(read.key().type().label());
        assertThat(GroupRecords.key(read)).isEqualTo(keyBytes);
        assertThat(GroupRecords.value(new PartSaved(read.key(), written))).isEqualTo(valueBytes);
        assertThatThrownBy(() -> GroupRecords.read(
                        ByteBuffer.wrap(keyBytes), ByteBuffer.wrap(valueBytes, 0, valueBytes.length / 2)))
                .isInstanceOf(MalformedRecordException.class);
    }

    @Test
    void epochs() {
        assertSame(
                new GroupEpoch(3, 9),
                new ConsumerGroupMetadataKey().setGroupId("g"),
                new ConsumerGroupMetadataValue().setEpoch(3).setMetadataHash(9));
        assertSame(
                new GroupEpoch(3, 9),
                new ShareGroupMetadataKey().setGroupId("g"),
                new ShareGroupMetadataValue().setEpoch(3).setMetadataHash(9));
        assertSame(
                new TargetEpoch(3, 9),
                new ConsumerGroupTargetAssignmentMetadataKey().setGroupId("g"),
                new ConsumerGroupTargetAssignmentMetadataValue()
                        .setAssignmentEpoch(3)
                        .setAssignmentTimestamp(9));
        assertSame(
                new TargetEpoch(3, 0),
                new ShareGroupTargetAssignmentMetadataKey().setGroupId("g"),
                new ShareGroupTargetAssignmentMetadataValue().setAssignmentEpoch(3));
    }

    @Test
    void members() {
        var protocol = new ConsumerGroupMemberMetadataValue.ClassicProtocol()
                .setName("p")
                .setMetadata(new byte[] {1});
        assertSame(
                new Profile(
                        "i",
                        "r",
                        "c",
                        "h",
                        Set.of("t"),
                        "x",
                        5,
                        "range",
                        new ClassicProfile(6, List.of(new Protocol("p", Bytes.of(new byte[] {1})))),
                        null,
                        null),
                new ConsumerGroupMemberMetadataKey().setGroupId("g").setMemberId("m"),
                new ConsumerGroupMemberMetadataValue()
                        .setInstanceId("i")
                        .setRackId("r")
                        .setClientId("c")
                        .setClientHost("h")
                        .setSubscribedTopicNames(List.of("t"))
                        .setSubscribedTopicRegex("x")
                        .setRebalanceTimeoutMs(5)
                        .setServerAssignor("range")
                        .setClassicMemberMetadata(new ConsumerGroupMemberMetadataValue.ClassicMemberMetadata()
                                .setSessionTimeoutMs(6)
                                .setSupportedProtocols(List.of(protocol))));
        assertSame(
                new Profile(null, null, "c", "h", Set.of("t"), "", -1, null, null, null, null),
                new ShareGroupMemberMetadataKey().setGroupId("g").setMemberId("m"),
                new ShareGroupMemberMetadataValue()
                        .setRackId(null)
                        .setClientId("c")
                        .setClientHost("h")
                        .setSubscribedTopicNames(List.of("t")));
    }

    @Test
    void kafkaSkipsTheTagWithPermittedTopics() {
        byte[] value = GroupPartCodec.value(GroupType.CONSUMER, Profile.NONE.withPermitted(Set.of("t")));

        var read = new ConsumerGroupMemberMetadataValue(
                new ByteBufferAccessor(ByteBuffer.wrap(value).position(2)), (short) 0);

        assertThat(read.unknownTaggedFields()).hasSize(1);
    }

    @Test
    void targets() {
        assertSame(
                new Target(FIRST),
                new ConsumerGroupTargetAssignmentMemberKey().setGroupId("g").setMemberId("m"),
                new ConsumerGroupTargetAssignmentMemberValue()
                        .setTopicPartitions(List.of(new ConsumerGroupTargetAssignmentMemberValue.TopicPartition()
                                .setTopicId(ID)
                                .setPartitions(List.of(0, 1)))));
        assertSame(
                new Target(FIRST),
                new ShareGroupTargetAssignmentMemberKey().setGroupId("g").setMemberId("m"),
                new ShareGroupTargetAssignmentMemberValue()
                        .setTopicPartitions(List.of(new ShareGroupTargetAssignmentMemberValue.TopicPartition()
                                .setTopicId(ID)
                                .setPartitions(List.of(0, 1)))));
    }

    @Test
    void currentAssignments() {
        var assigned = new ConsumerGroupCurrentMemberAssignmentValue.TopicPartitions()
                .setTopicId(ID)
                .setPartitions(List.of(0, 1))
                .setAssignmentEpochs(List.of(3, 4));
        var revoking = assigned.duplicate().setPartitions(List.of(2)).setAssignmentEpochs(List.of(1));
        assertSame(
                new Current(5, 4, Progress.UNREVOKED, FIRST, SECOND, Map.of(TOPIC, Map.of(0, 3, 1, 4, 2, 1))),
                new ConsumerGroupCurrentMemberAssignmentKey().setGroupId("g").setMemberId("m"),
                new ConsumerGroupCurrentMemberAssignmentValue()
                        .setMemberEpoch(5)
                        .setPreviousMemberEpoch(4)
                        .setState((byte) 1)
                        .setAssignedPartitions(List.of(assigned))
                        .setPartitionsPendingRevocation(List.of(revoking)));
        assertSame(
                new Current(5, 4, Progress.STABLE, SECOND, PartitionSet.EMPTY, Map.of()),
                new ShareGroupCurrentMemberAssignmentKey().setGroupId("g").setMemberId("m"),
                new ShareGroupCurrentMemberAssignmentValue()
                        .setMemberEpoch(5)
                        .setPreviousMemberEpoch(4)
                        .setAssignedPartitions(List.of(new ShareGroupCurrentMemberAssignmentValue.TopicPartitions()
                                .setTopicId(ID)
                                .setPartitions(List.of(2)))));
    }

    @Test
    void topics() {
        assertSame(
                new Matches(Set.of("t"), 7, 8),
                new ConsumerGroupRegularExpressionKey().setGroupId("g").setRegularExpression("t.*"),
                new ConsumerGroupRegularExpressionValue()
                        .setTopics(List.of("t"))
                        .setVersion(7)
                        .setTimestamp(8));
        var first = new ShareGroupStatePartitionMetadataValue.TopicPartitionsInfo()
                .setTopicId(ID)
                .setTopicName("t")
                .setPartitions(List.of(0, 1));
        assertSame(
                new ShareTopics(FIRST, SECOND, Set.of(TOPIC), Map.of(TOPIC, "t")),
                new ShareGroupStatePartitionMetadataKey().setGroupId("g"),
                new ShareGroupStatePartitionMetadataValue()
                        .setInitializingTopics(List.of(first))
                        .setInitializedTopics(List.of(first.duplicate().setPartitions(List.of(2))))
                        .setDeletingTopics(List.of(new ShareGroupStatePartitionMetadataValue.TopicInfo()
                                .setTopicId(ID)
                                .setTopicName("t"))));
    }
}
