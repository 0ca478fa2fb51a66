/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.access;

import static io.sluice.security.acl.Operation.DESCRIBE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.access.RightsTable.Kind;
import io.sluice.kafka.access.RightsTable.Row;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Every API in every version, with and without the rights that its rule declares. */
@Tag("slow")
class RightsIT {
    private static final int UNKNOWN_TOPIC = 3;
    private static final int NOT_ATTEMPTED = 55;
    private static final int UNKNOWN_TOPIC_ID = 100;

    private static RightsTable table;

    @BeforeAll
    static void sendAllRequests(@TempDir Path folder) throws Exception {
        table = RightsTable.ofSluice(folder);
    }

    @ParameterizedTest
    @EnumSource(names = {"LACKING", "DENIED"})
    void eachRightIsNecessary(Kind kind) {
        each(kind, (row, answer) -> {
            int error = row.use().errorWithout(row.need());
            if (error == 0) {
                assertThat(answer.errors()).isEmpty();
                assertThat(answer.text()).doesNotContain(listed(row), Scene.HIDDEN);
            } else {
                assertThat(answer.errors()).containsOnly(error);
            }
        });
    }

    @Test
    void refusedRequestsChangeNothing() {
        assertThat(table.after()).isNotEmpty().containsExactlyElementsOf(table.before());
    }

    @Test
    void theSuperUserIsNeverRefused() {
        each(Kind.ROOT, (row, answer) -> {
            assertThat(answer.denials()).isEmpty();
            assertThat(answer.errors()).doesNotContain(-1, 35);
        });
    }

    @Test
    void theDeclaredRightsAreSufficient() {
        each(Kind.EXACT, (row, answer) -> {
            if (row.use().variant().startsWith("creating")) {
                // Metadata waits only briefly for a new topic.
                assertThat(answer.errors()).isSubsetOf(UNKNOWN_TOPIC);
            } else {
                assertThat(answer.errors()).isEqualTo(answer(row, Kind.ROOT).errors());
            }
        });
    }

    @Test
    void listsShowOnlyWhatTheClientMayDescribe() {
        each(Kind.EXACT, (row, answer) -> {
            List<Need> needs = row.use().needs();
            if (!needs.isEmpty() && row.use().lastError() == 0) {
                assertThat(answer(row, Kind.ROOT).text()).contains(listed(row), Scene.HIDDEN);
                assertThat(answer.text()).contains(listed(row));
                assertThat(answer.text().contains(Scene.HIDDEN)).isEqualTo(needs.contains(Need.onCluster(DESCRIBE)));
            }
        });
    }

    @Test
    void aHiddenResourceLooksLikeAMissingOne() {
        each(Kind.HIDDEN, (row, answer) -> {
            Answer missing = answer(row, Kind.MISSING);
            assertThat(answer.errors()).containsExactly(Need.error(row.use().items()));
            if (missing.errors().contains(UNKNOWN_TOPIC_ID)) {
                // A client cannot guess an id. If it has one, it must not learn the name.
                assertThat(answer.text()).doesNotContain("'" + Scene.HIDDEN);
            } else {
                assertThat(answer.text().replace(Scene.HIDDEN, Scene.MISSING)).isEqualTo(missing.text());
            }
        });
    }

    @Test
    void aMixedRequestGetsBothResultsInOrder() {
        each(Kind.MIXED, (row, answer) -> {
            List<Integer> errors = new ArrayList<>(answer(row, Kind.HIDDEN).errors());
            errors.addAll(
                    row.use().rule() == ApiRule.ADD_PARTITIONS_TO_TXN
                            ? List.of(NOT_ATTEMPTED)
                            : answer(row, Kind.EXACT).errors());
            assertThat(answer.errors()).isEqualTo(errors);
            switch (row.use().rule()) {
                case CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT, STREAMS_GROUP_HEARTBEAT ->
                    assertThat(answer).isEqualTo(answer(row, Kind.HIDDEN));
                // These do not promise the order of the request.
                case DESCRIBE_TOPIC_PARTITIONS, SHARE_FETCH ->
                    assertThat(answer.text()).contains(Scene.HIDDEN, Scene.OWN);
                default -> assertThat(answer.text()).containsSubsequence(Scene.HIDDEN, Scene.OWN);
            }
        });
    }

    /** The numbers are sets of bits: 256 is DESCRIBE, and the others are all operations of a topic, a group and the cluster. */
    @ParameterizedTest
    @CsvSource({
        "METADATA, 256, 3576",
        "DESCRIBE_TOPIC_PARTITIONS, 256, 3576",
        "DESCRIBE_GROUPS, 256, 3400",
        "CONSUMER_GROUP_DESCRIBE, 256, 3400",
        "SHARE_GROUP_DESCRIBE, 256, 3400",
        "STREAMS_GROUP_DESCRIBE, 256, 3400",
        "DESCRIBE_CLUSTER, 0, 8096"
    })
    void responsesReportTheOperationsOfTheClient(ApiRule rule, int exact, int root) {
        assertThat(newest(rule, Kind.EXACT).reportedRights()).endsWith(exact);
        assertThat(newest(rule, Kind.ROOT).reportedRights()).endsWith(root);
    }

    @Test
    void creatingATopicDoesNotShowItsSettings() {
        assertThat(newest(ApiRule.CREATE_TOPICS, Kind.EXACT).text())
                .contains("errorCode=0, topicConfigErrorCode=29, numPartitions=-1, replicationFactor=-1, configs=[]");
        assertThat(newest(ApiRule.CREATE_TOPICS, Kind.ROOT).text()).contains("numPartitions=1", "retention.ms");
    }

    private static Answer newest(ApiRule rule, Kind kind) {
        Case use = RightsTable.CASES.stream()
                .filter(one -> one.rule() == rule)
                .findFirst()
                .orElseThrow();
        return table.answers().get(new Row(use, use.maxVersion(), kind, 0));
    }

    private static String listed(Row row) {
        return switch (row.use().rule()) {
            case LIST_GROUPS -> Scene.GROUP;
            case LIST_TRANSACTIONS -> Scene.TRANSACTION;
            default -> Scene.TOPIC;
        };
    }

    private static Answer answer(Row row, Kind kind) {
        return table.answers().get(row.as(kind));
    }

    private static void each(Kind kind, BiConsumer<Row, Answer> check) {
        Assertions.assertAll(RightsTable.ROWS.stream()
                .filter(row -> row.kind() == kind)
                .map(row -> () -> {
                    Answer answer = table.answers().get(row);
                    Assertions.assertDoesNotThrow(() -> check.accept(row, answer), () -> row + ": " + answer.text());
                }));
    }
}
