/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.mirror;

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

    private Mirror.Kind kind = Mirror.Kind.MIGRATE;
    private Topic source = Topics.orders(1, 1);
    private Map<String, Topic> copies = Map.of("orders", Topics.orders(1, 1));

    /** Markers and aborted records follow the last committed one. */
    private Survey.Progress progress = new Survey.Progress(352, 352, 99, OptionalLong.empty(), 101);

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
        progress = new Survey.Progress(352, 351, 99, OptionalLong.empty(), 101);

        assertThat(unmet()).singleElement().asString().startsWith("open transactions in the source: orders-0;");
    }

    @Test
    void aRecordIsNotCopied() {
        progress = new Survey.Progress(352, 352, 99, OptionalLong.of(1000), 101);

        assertThat(unmet()).singleElement().asString().startsWith("records that are not copied yet: orders-0;");
        assertThat(survey().age(source, 4000)).hasSeconds(3);
        assertThat(survey().age(source, 0)).as("by a clock that is behind").isPositive();
    }

    @ParameterizedTest
    @CsvSource({"99,101", "352,0"})
    void theSourceOrTheCopyWasCreatedAgain(long end, long copyEnd) {
        progress = new Survey.Progress(end, end, 99, OptionalLong.empty(), copyEnd);

        assertThat(unmet()).singleElement().asString().startsWith("partitions that were deleted or cut");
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
        progress = new Survey.Progress(353, 353, 352, OptionalLong.empty(), 103);
        committed++;

        assertThat(Conditions.changes(before, survey()))
                .containsExactly(
                        "partitions that still grow in the source: orders-0; stop their producers",
                        "groups that still commit in the source: billing; stop their consumers");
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
                new TreeMap<>(Map.of("billing", billing)),
                activeHere,
                new Acls(List.of(AclsTest.acl("ann", "ALLOW READ TOPIC LITERAL orders")), Set.of()),
                users);
    }
}
