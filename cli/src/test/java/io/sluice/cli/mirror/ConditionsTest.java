/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionsTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final String ID = Topics.ID.toString();
    private static final String REMEDY = ": orders; delete orders here, and run sluice mirror create again";

    private Mirror.Kind kind = Mirror.Kind.MIGRATE;
    private Topic source = Topics.orders(1, 1);
    private Map<String, Topic> copies = Map.of("orders", Topics.orders(1, 1));

    /** Markers and aborted records follow the last committed one. */
    private Survey.Progress progress = new Survey.Progress(0, 352, 352, 99, OptionalLong.empty(), 101);

    private Map<TopicPartition, StoredPosition> positions = position(ID, ID, false, 0);
    private Set<TopicPartition> cut = Set.of();
    private boolean hasMembers;
    private long committed = 7;
    private Set<String> activeHere = Set.of("another");
    private Set<String> users = Set.of("ann");

    @Test
    void aCompleteCopyIsSafeAlthoughItsOffsetsAreLower() {
        assertThat(unmet()).isEmpty();
        assertThat(Conditions.changes(survey(), survey())).isEmpty();
    }

    @Test
    void aTopicIsMissing() {
        copies = Map.of();
        positions = Map.of();

        assertThat(unmet()).containsExactly("orders does not exist here; run sluice mirror create again");
    }

    @Test
    void aPartitionIsMissing() {
        source = Topics.orders(2, 1);

        assertThat(unmet())
                .containsExactly("orders has 1 partition here and 2 in the source; run sluice mirror create again");
    }

    @Test
    void aDifferentSettingHoldsUpOnlyAMigration() {
        source = Topics.orders(1, 1, "retention.ms=5");

        assertThat(unmet()).containsExactly("orders lacks the source's retention.ms=5; run sluice mirror create again");
        kind = Mirror.Kind.KEEP_NAMES;
        assertThat(unmet()).isEmpty();
    }

    @Test
    void aUserCannotLogIn() {
        users = Set.of();

        assertThat(unmet()).singleElement().asString().startsWith("users without a password here: ann;");
        assertThat(Conditions.unmet(survey(), "ann"::equals)).isEmpty();
    }

    @Test
    void aTransactionIsOpen() {
        progress = new Survey.Progress(0, 352, 351, 99, OptionalLong.empty(), 101);

        assertThat(unmet()).singleElement().asString().startsWith("open transactions in the source: orders-0;");
    }

    @Test
    void aRecordIsNotCopied() {
        progress = new Survey.Progress(0, 352, 352, 99, OptionalLong.of(1000), 101);

        assertThat(unmet()).singleElement().asString().startsWith("records that are not copied yet: orders-0;");
        assertThat(survey().age(source, 4000)).hasSeconds(3);
        assertThat(survey().age(source, 0)).as("by a clock that is behind").isPositive();
    }

    @ParameterizedTest
    @CsvSource({"99,101", "352,0"})
    void theSourceOrTheCopyWasCreatedAgain(long end, long copyEnd) {
        progress = new Survey.Progress(0, end, end, 99, OptionalLong.empty(), copyEnd);

        assertThat(unmet()).singleElement().asString().contains("were deleted").endsWith(REMEDY);
    }

    @Test
    void aLongerSourceHasAnotherIdSoWaitingIsNotAdvised() {
        positions = position("earlier", ID, false, 0);
        progress = new Survey.Progress(0, 352, 352, 99, OptionalLong.of(1000), 101);

        assertThat(unmet()).containsExactly("topics that were deleted and created again in the source" + REMEDY);
    }

    @Test
    void aSourceWithoutIdsHasLostAPartition() {
        positions = Map.of(new TopicPartition("orders", 1), new StoredPosition(5, null, null, false, false, 0, false));

        assertThat(unmet()).containsExactly("topics that were deleted and created again in the source" + REMEDY);
    }

    @Test
    void anEmptyCopyIsNotDamagedIfItsRecordsMayGoElsewhere() {
        positions = Map.of(PARTITION, new StoredPosition(99, ID, ID, true, false, 0, true));
        progress = new Survey.Progress(0, 352, 352, 99, OptionalLong.empty(), 0);

        assertThat(new Integrity(survey()).faults()).isEmpty();
    }

    @Test
    void aCopyWithRecordsHasAnotherId() {
        positions = position(ID, "earlier", false, 0);

        assertThat(unmet()).containsExactly("topics whose copies were deleted" + REMEDY);
    }

    @Test
    void aSourceWasCutAndHasGrownAgain() {
        positions = position(ID, ID, true, 0);

        assertThat(unmet())
                .singleElement()
                .asString()
                .contains("cut in the source")
                .endsWith(REMEDY);
    }

    @Test
    void aCopyWasCut() {
        cut = Set.of(PARTITION);

        assertThat(unmet())
                .singleElement()
                .asString()
                .contains("have lost records")
                .endsWith(REMEDY);
    }

    @Test
    void aPositionWithoutIdsIsNeitherAFaultNorTrusted() {
        assertThat(new Integrity(survey()).unidentified()).isEmpty();
        positions = position(null, null, false, 0);

        assertThat(unmet()).isEmpty();
        assertThat(new Integrity(survey()).unidentified()).containsExactly("orders");
    }

    @Test
    void recordsThatTheSourceDeletedTooEarlyAreOnlyMentioned() {
        assertThat(new Integrity(survey()).missed()).isEmpty();
        positions = position(ID, ID, false, 3);
        progress = new Survey.Progress(120, 352, 352, 99, OptionalLong.empty(), 101);

        assertThat(unmet()).isEmpty();
        assertThat(new Integrity(survey()).missed().orElseThrow()).contains("orders-0 (up to 23 records)");
    }

    @Test
    void aGroupHasMembersInBothClusters() {
        hasMembers = true;
        activeHere = Set.of("billing");

        assertThat(unmet())
                .containsExactly(
                        "groups with members in the source: billing; stop their consumers",
                        "groups with members in this cluster: billing; stop their consumers");
    }

    @Test
    void clientsStillWriteAndCommit() {
        Survey before = survey();
        progress = new Survey.Progress(0, 353, 353, 352, OptionalLong.empty(), 103);
        committed++;

        assertThat(Conditions.changes(before, survey()))
                .containsExactly(
                        "partitions that still grow in the source: orders-0; stop their producers",
                        "groups that still commit in the source: billing; stop their consumers");
    }

    private static Map<TopicPartition, StoredPosition> position(
            String sourceId, String copyId, boolean isRewound, long missed) {
        return Map.of(PARTITION, new StoredPosition(99, sourceId, copyId, sourceId != null, isRewound, missed, false));
    }

    private List<String> unmet() {
        return Conditions.unmet(survey(), user -> false);
    }

    private Survey survey() {
        var billing = new Survey.Group(hasMembers, Map.of(PARTITION, new OffsetAndMetadata(committed)));
        return new Survey(
                MirrorTest.mirror(kind, null),
                Set.of("orders"),
                new TreeMap<>(Map.of("orders", source)),
                copies,
                Map.of(PARTITION, progress),
                positions,
                cut,
                new TreeMap<>(Map.of("billing", billing)),
                activeHere,
                new Acls(List.of(AclsTest.acl("ann", "ALLOW READ TOPIC LITERAL orders")), Set.of()),
                users);
    }
}
