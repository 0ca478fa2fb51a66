/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.user.ClusterSecret;
import io.sluice.security.user.Logouts;
import io.sluice.settings.value.Principal;
import io.sluice.settings.value.Secret;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MetadataCodecTest {
    private static final UUID ID = new UUID(0x0102030405060708L, 0x090a0b0c0d0e0f10L);

    static Stream<MetadataRecord> everyRecord() {
        return Stream.of(
                new MetadataRecord.AclAdded(SecuritySamples.READ),
                new MetadataRecord.AclRemoved(SecuritySamples.NO_WRITE),
                new MetadataRecord.UserSet("a", List.of(SecuritySamples.SHA_256, SecuritySamples.SHA_512)),
                new MetadataRecord.ClientQuotaSet(SecuritySamples.QUOTA),
                new MetadataRecord.ClusterSecretSet(new ClusterSecret(Secret.of("1"), Secret.of("2"), Secret.of("3"))),
                new MetadataRecord.KafkaGroupPlacement(),
                new MetadataRecord.TierStoreSet(ID),
                new MetadataRecord.TierEnabled(ID, 3),
                new MetadataRecord.TierEnded(new TierImage.Ended(ID, 2)),
                new MetadataRecord.TierForgotten(new TierImage.Ended(ID, 1)),
                new MetadataRecord.RestoringSet(true),
                new MetadataRecord.SubjectRevoked(new SubjectId(1, 2, 3), 4, 5),
                new MetadataRecord.RevocationsExpired(6),
                new MetadataRecord.VotersSet(new ReplicaSet(4, List.of(3, 0, 1))),
                new MetadataRecord.LogoutsSet(Principal.user("a"), new Logouts(List.of(1L, 2L), 3)),
                new MetadataRecord.ClusterCreated("kXb2tV5oQzK0pJ7H1n6v9w", 64),
                new MetadataRecord.BrokerRegistered(1, "höst", 9092, null, 17, ID, MetadataLevels.FIRST),
                new MetadataRecord.BrokerRegistered(2, "", 0, "rack-1", Long.MAX_VALUE, ID, MetadataLevels.FIRST),
                new MetadataRecord.BrokerRegistered(
                        3,
                        "h",
                        9092,
                        null,
                        1,
                        ID,
                        MetadataLevels.KNOWN,
                        List.of(
                                new MetadataImage.Endpoint("INSIDE", "h", 9092),
                                new MetadataImage.Endpoint("OUTSIDE", "broker3.example", 19092))),
                new MetadataRecord.PlacementGroupsSet(List.of(List.of(1, 2), List.of(2, 1), List.of())),
                new MetadataRecord.TopicCreated(
                        ID,
                        "orders",
                        true,
                        List.of(
                                new MetadataImage.PartitionInfo(0, 5, List.of(1)),
                                new MetadataImage.PartitionInfo(1, 6, List.of(1))),
                        Map.of("cleanup.policy", "compact", "retention.ms", "1")),
                new MetadataRecord.PartitionsAdded(ID, List.of(new MetadataImage.PartitionInfo(2, 7, List.of(1)))),
                new MetadataRecord.TopicDeleted(ID),
                new MetadataRecord.ConfigSet(Controller.ResourceType.TOPIC, ID.toString(), Map.of("a", "")),
                new MetadataRecord.ConfigSet(Controller.ResourceType.BROKER, "", Map.of()),
                new MetadataRecord.ConfigSet(Controller.ResourceType.GROUP, "g", Map.of("a", "b")),
                new MetadataRecord.ProducerIdsAllocated(1_000),
                new MetadataRecord.FeatureLevelSet("metadata.version", (short) 25),
                new MetadataRecord.PartitionsChanged(
                        ID,
                        List.of(
                                new MetadataImage.PartitionInfo(2, 7, List.of(1, 2), 5, List.of(3), null),
                                new MetadataImage.PartitionInfo(
                                        3,
                                        64,
                                        List.of(1),
                                        0,
                                        List.of(),
                                        new MetadataImage.Reassignment(List.of(1), List.of(2, 1))))),
                new MetadataRecord.PartitionsChanged(
                        ID,
                        List.of(
                                new MetadataImage.PartitionInfo(
                                        2,
                                        7,
                                        List.of(1),
                                        5,
                                        List.of(),
                                        new MetadataImage.Reassignment(List.of(1, 2), List.of(1, 2)),
                                        List.of(1, 2)),
                                new MetadataImage.PartitionInfo(3, 7, List.of(1, 2), 0, List.of(), null))),
                new MetadataRecord.BrokerUnregistered(7));
    }

    @ParameterizedTest
    @MethodSource("everyRecord")
    void isReadAsItWasWritten(MetadataRecord record) {
        // When
        MetadataRecord read = MetadataCodec.decode(ByteBuffer.wrap(MetadataCodec.encode(record)));

        // Then
        assertThat(read).isEqualTo(record);
    }

    @Test
    void everyKindOfRecordIsAmongTheTested() {
        assertThat(everyRecord().map(Object::getClass).distinct())
                .containsExactlyInAnyOrder(
                        SecuritySamples.kindsOf(MetadataRecord.class).toArray(Class<?>[]::new));
    }

    @Test
    void theBytesOfAUserStayWhatTheyAre() {
        assertThat(MetadataCodec.encode(new MetadataRecord.UserSet("a", List.of(SecuritySamples.SHA_512))))
                .asHexString()
                .isEqualTo("000E 00 0000000161 00000001 02 00001000 0000000131 0000000132 0000000133".replace(" ", ""));
    }

    @Test
    void theBytesOfTieringStayWhatTheyAre() {
        String id = "0102030405060708090a0b0c0d0e0f10";
        assertThat(Stream.of(
                                new MetadataRecord.TierStoreSet(ID),
                                new MetadataRecord.TierEnabled(ID, 3),
                                new MetadataRecord.TierEnded(new TierImage.Ended(ID, 2)),
                                new MetadataRecord.TierForgotten(new TierImage.Ended(ID, 1)),
                                new MetadataRecord.RestoringSet(true))
                        .map(record -> HexFormat.of().formatHex(MetadataCodec.encode(record))))
                .containsExactly(
                        "001300" + id,
                        "001400" + id + "00000003",
                        "001500" + id + "00000002",
                        "001600" + id + "00000001",
                        "00170001");
    }

    @Test
    void aBrokerWithoutEndpointsIsRead() {
        MetadataRecord record = new MetadataRecord.BrokerRegistered(1, "h", 9092, null, 2, ID, MetadataLevels.FIRST);

        String bytes = "0002" + "01" + "00000001" + "0000000168" + "00002384" + "ffffffff" + "0000000000000002"
                + "0102030405060708090a0b0c0d0e0f10" + "0001" + "0001";

        assertThat(MetadataCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(bytes))))
                .isEqualTo(record);
    }

    @Test
    void aPartitionOfTheFirstLevelIsRead() {
        MetadataRecord record = new MetadataRecord.PartitionsChanged(
                ID, List.of(new MetadataImage.PartitionInfo(2, 7, List.of(1), 5, List.of(3), null)));

        String bytes = "000a" + "00" + "0102030405060708090a0b0c0d0e0f10" + "00000001" + "00000002" + "00000007"
                + "0000000100000001" + "00000005" + "0000000100000003" + "00";

        assertThat(MetadataCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(bytes))))
                .isEqualTo(record);
    }

    @Test
    void aBrokerThatWasRegisteredByAnOlderProgramKnowsTheFirstLevel() {
        // Given
        String bytes = "0002" + "00" + "00000001" + "0000000168" + "00002384" + "ffffffff" + "0000000000000002"
                + "0102030405060708090a0b0c0d0e0f10";

        // When
        MetadataRecord read =
                MetadataCodec.decode(ByteBuffer.wrap(HexFormat.of().parseHex(bytes)));

        // Then
        assertThat(read)
                .isEqualTo(new MetadataRecord.BrokerRegistered(1, "h", 9092, null, 2, ID, MetadataLevels.FIRST));
    }

    @Test
    void theBytesOfABrokerWithSeveralListenersStayWhatTheyAre() {
        // Given
        MetadataRecord record = new MetadataRecord.BrokerRegistered(
                1,
                "h",
                9092,
                null,
                2,
                ID,
                new MetadataLevels(1, 2),
                List.of(new MetadataImage.Endpoint("A", "h", 9092), new MetadataImage.Endpoint("B", "o", 1)));

        // When
        String bytes = HexFormat.of().formatHex(MetadataCodec.encode(record));

        // Then
        assertThat(bytes)
                .isEqualTo("0002" + "02" + "00000001" + "0000000168" + "00002384" + "ffffffff" + "0000000000000002"
                        + "0102030405060708090a0b0c0d0e0f10" + "0001" + "0002" + "00000002" + "0000000141"
                        + "0000000168" + "00002384" + "0000000142" + "000000016f" + "00000001");
    }

    @Test
    void theBytesOfAChangedPartitionStayWhatTheyAre() {
        // Given
        MetadataRecord record = new MetadataRecord.PartitionsChanged(
                ID,
                List.of(new MetadataImage.PartitionInfo(
                        3, 64, List.of(1), 2, List.of(5), new MetadataImage.Reassignment(List.of(1), List.of(2)))));

        // When
        String bytes = HexFormat.of().formatHex(MetadataCodec.encode(record));

        // Then
        assertThat(bytes)
                .isEqualTo("000a" + "01" + "0102030405060708090a0b0c0d0e0f10" + "00000001" + "00000003" + "00000040"
                        + "0000000100000001" + "00000002" + "0000000100000005" + "01" + "0000000100000001"
                        + "0000000100000002" + "0000000100000001");
    }

    @Test
    void aNewerVersionIsRefusedByName() {
        // Given
        byte[] bytes = MetadataCodec.encode(new MetadataRecord.ProducerIdsAllocated(1));
        bytes[2] = 3;

        // When, then
        assertThatThrownBy(() -> MetadataCodec.decode(ByteBuffer.wrap(bytes)))
                .isInstanceOf(MetadataFormatException.class)
                .hasMessageContaining("PRODUCER_IDS_ALLOCATED has version 3");
    }

    @Test
    void anUnknownTypeIsRefusedByNumber() {
        assertThatThrownBy(() -> MetadataCodec.decode(ByteBuffer.wrap(new byte[] {0, 99, 0})))
                .isInstanceOf(MetadataFormatException.class)
                .hasMessageContaining("type 99");
    }

    @Property(tries = 500)
    void damageNeverDoesMoreThanRefuse(@ForAll byte[] garbage, @ForAll int seed) {
        // Given
        List<MetadataRecord> records = everyRecord().toList();
        byte[] bytes = MetadataCodec.encode(records.get(Math.floorMod(seed, records.size())));
        for (int i = 0; i < Math.min(garbage.length, 3); i++) {
            bytes[Math.floorMod(seed * (i + 7), bytes.length)] = garbage[i];
        }

        // When, then
        for (ByteBuffer input : List.of(ByteBuffer.wrap(bytes), ByteBuffer.wrap(garbage))) {
            try {
                MetadataCodec.decode(input);
            } catch (MetadataFormatException refused) {
                assertThat(refused).hasMessageNotContaining("null");
            }
        }
    }
}
