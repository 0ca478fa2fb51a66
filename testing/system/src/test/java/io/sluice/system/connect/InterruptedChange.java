/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** A change that has several records. Its source fails at the last of them, and then continues. */
enum InterruptedChange {
    NEW_KEY("HasHeaderKey", "UPDATE t SET id = 3 WHERE id = 2", "r1 c2 d2 tombstone2 c3"),
    DELETE("RecordIsTombstone", "DELETE FROM t WHERE id = 2", "r1 c2 d2 tombstone2");

    static final String TABLE = "CREATE TABLE t (id int PRIMARY KEY); INSERT INTO t VALUES (1)";
    private static final String LAST_ID = "987654321";

    private final String predicate;
    private final String statement;
    private final String records;

    InterruptedChange(String predicate, String statement, String records) {
        this.predicate = predicate;
        this.statement = statement;
        this.records = records;
    }

    String database() {
        return "interrupted_" + name().toLowerCase(Locale.ROOT);
    }

    /** Each poll of Debezium has one record, and the transformation fails where the predicate holds. */
    Map<String, String> settings() {
        return Map.of(
                "max.batch.size", "1",
                "poll.interval.ms", "50",
                "transforms", "fail",
                "transforms.fail.type", "org.apache.kafka.connect.transforms.ExtractField$Key",
                "transforms.fail.field", "missing",
                "transforms.fail.predicate", "last",
                "predicates", "last",
                "predicates.last.type", "org.apache.kafka.connect.transforms.predicates." + predicate,
                "predicates.last.name", "__debezium.oldkey");
    }

    /** The source has the {@link #settings}, and writes {@link #TABLE} to the topic. */
    void assertThatEachRecordArrivesOnce(OwnConnectors sluice, String source, String topic, Consumer<String> sql) {
        // Given
        ConnectNode node = sluice.node;
        String path = "/connect/connectors/" + source;
        sluice.read(topic, 1);
        sql.accept("INSERT INTO t VALUES (2); " + statement);
        await().untilAsserted(
                        () -> assertThat(node.get(path + "/status").body()).contains("Unknown field: missing"));

        // When
        await().until(() -> node.send("PATCH", path + "/config", Map.of("transforms", "")), r -> r.status() != 409)
                .ok();
        sql.accept("INSERT INTO t VALUES (" + LAST_ID + ")");

        // Then
        await().untilAsserted(() -> {
            assertThat(node.get("/v1/topics/" + topic + "/partitions/0/records?offset=0")
                            .body())
                    .contains(LAST_ID);
            assertThat(node.get(path + "/status").body()).doesNotContain("FAILED");
        });
        String[] expected = (records + " c" + LAST_ID).split(" ", -1);
        assertThat(sluice.read(topic, expected.length))
                .extracting(InterruptedChange::describe)
                .containsExactly(expected);
    }

    private static String describe(ConsumerRecord<String, String> record) throws IOException {
        String operation = record.value() == null
                ? "tombstone"
                : ConnectNode.JSON.readTree(record.value()).path("op").asText();
        return operation + ConnectNode.JSON.readTree(record.key()).path("id");
    }
}
