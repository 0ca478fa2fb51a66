/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.core.DeliveryState;
import io.sluice.actors.share.core.StateRange;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotKey;
import org.apache.kafka.coordinator.share.generated.ShareSnapshotValue;
import org.apache.kafka.coordinator.share.generated.ShareUpdateKey;
import org.apache.kafka.coordinator.share.generated.ShareUpdateValue;
import org.junit.jupiter.api.Test;

/** Compares the records with those of Kafka's generated classes, in both directions. */
class StateRecordsTest {
    private static final Uuid TOPIC = new Uuid(-5, 77);
    private static final ShareKey KEY = new ShareKey("workers", new UUID(-5, 77), 3);
    private static final StateEvent.Content CONTENT =
            new StateEvent.Content(2, 7, 100, 5, List.of(new StateRange(105, 109, DeliveryState.ACKNOWLEDGED, 4)));

    private final StateRecords format = new StateRecords();

    @Test
    void snapshot() {
        var batch = new ShareSnapshotValue.StateBatch()
                .setFirstOffset(105)
                .setLastOffset(109)
                .setDeliveryState((byte) 2)
                .setDeliveryCount((short) 4);
        var value = new ShareSnapshotValue()
                .setSnapshotEpoch(2)
                .setStateEpoch(6)
                .setLeaderEpoch(7)
                .setStartOffset(100)
                .setDeliveryCompleteCount(5)
                .setCreateTimestamp(1_000)
                .setWriteTimestamp(2_000)
                .setStateBatches(List.of(batch));
        value.unknownTaggedFields().add(new RawTaggedField(1000, new byte[] {0, 0, 0, 0, 0, 0, 0, 42}));
        value.unknownTaggedFields().add(new RawTaggedField(1001, new byte[] {0, 0, 0, 8, 0, 0, 0, 9}));

        assertSame(
                new StateEvent.Snapshot(
                        KEY, new StateEvent.Origin(new CoordinatorTerm(8, 9), 6, 42, 1_000), 2_000, CONTENT),
                snapshotKey(),
                value);
    }

    @Test
    void update() {
        var batch = new ShareUpdateValue.StateBatch()
                .setFirstOffset(105)
                .setLastOffset(109)
                .setDeliveryState((byte) 2)
                .setDeliveryCount((short) 4);
        var value = new ShareUpdateValue()
                .setSnapshotEpoch(2)
                .setLeaderEpoch(7)
                .setStartOffset(100)
                .setDeliveryCompleteCount(5)
                .setStateBatches(List.of(batch));

        assertSame(
                new StateEvent.Update(KEY, CONTENT),
                new ShareUpdateKey().setGroupId("workers").setTopicId(TOPIC).setPartition(3),
                value);
    }

    @Test
    void aDueTimeAndARedriveAreTagsThatKafkaSkips() {
        var batch = new ShareUpdateValue.StateBatch().setLastOffset(1).setDeliveryCount((short) 2);
        batch.unknownTaggedFields().add(new RawTaggedField(1000, new byte[] {0, 0, 0, 0, 0, 0, 0, 42}));
        batch.unknownTaggedFields().add(new RawTaggedField(1001, new byte[] {0, 0, 0, 3}));
        var value = new ShareUpdateValue().setDeliveryCompleteCount(0).setStateBatches(List.of(batch));
        var content =
                new StateEvent.Content(0, 0, 0, 0, List.of(new StateRange(0, 1, DeliveryState.AVAILABLE, 2, 42, 3)));
        StateEvent update = new StateEvent.Update(KEY, content);

        assertSame(
                update,
                new ShareUpdateKey().setGroupId("workers").setTopicId(TOPIC).setPartition(3),
                value);
        ByteBuffer written = ByteBuffer.wrap(format.value(update));
        short version = written.getShort();
        assertThat(new ShareUpdateValue(new ByteBufferAccessor(written), version))
                .isEqualTo(value);
    }

    @Test
    void tombstone() {
        assertSame(new StateEvent.Deleted(KEY), snapshotKey(), null);
    }

    @Test
    void laterTypesAndVersionsAreSkipped() {
        ByteBuffer nine = ByteBuffer.wrap(new byte[] {0, 9});

        assertThat(format.read(nine, null)).isNull();
        assertThat(format.read(ByteBuffer.wrap(format.key(new StateEvent.Deleted(KEY))), nine))
                .isNull();
    }

    @Test
    void keysArePlacedAsInKafka() {
        for (String group : List.of("a", "orders", "billing", "my-group")) {
            assertThat(StateCoordinators.partitionOf(new ShareKey(group, KEY.topicId(), 3), 50))
                    .isEqualTo(Utils.abs((group + ":" + TOPIC + ":3").hashCode()) % 50);
        }
    }

    private static ShareSnapshotKey snapshotKey() {
        return new ShareSnapshotKey().setGroupId("workers").setTopicId(TOPIC).setPartition(3);
    }

    private void assertSame(StateEvent event, ApiMessage kafkaKey, ApiMessage kafkaValue) {
        byte[] key = MessageUtil.toCoordinatorTypePrefixedBytes(kafkaKey);
        byte[] value = kafkaValue == null ? null : MessageUtil.toVersionPrefixedBytes((short) 0, kafkaValue);
        assertThat(format.key(event)).isEqualTo(key);
        assertThat(format.value(event)).isEqualTo(value);
        assertThat(format.read(ByteBuffer.wrap(key), value == null ? null : ByteBuffer.wrap(value)))
                .isEqualTo(event);
    }
}
