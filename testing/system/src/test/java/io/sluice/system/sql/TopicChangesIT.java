/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Topics grow, lose records, vanish and come back under queries. All changes are made at the start, so that the waits
 * for them overlap. The node has stored data, because only earlier releases plan partitioned queries.
 */
@Tag("slow")
class TopicChangesIT {
    private static final Set<String> STORED = Set.of("BY_KEY", "BY_VALUE", "PAUSED_SUMS");

    /** Each of these tables sums the topic {@code NAME_IN}, and begins with the row {@code [a,1]}. */
    private static final List<String> SUMS = List.of(
            "GROWN",
            "TRIMMED",
            "NO_SOURCE",
            "NEW_SOURCE",
            "NEW_IN_PAUSE",
            "NO_SINK",
            "NO_STATE",
            "NO_STATE_IN_PAUSE",
            "MORE_TASKS",
            "NO_ERRORS",
            "BLOCKED");

    @TempDir
    static Path data;

    private static StoredNode sql;
    private static Admin admin;
    private static KafkaProducer<String, String> blocker;

    @BeforeAll
    static void start() throws Exception {
        sql = StoredNode.start("version-1-level-10-queries.zip", data);
        admin = Admin.create(Map.of("bootstrap.servers", sql.node().bootstrap()));
        createQueries();
        openTransaction();
        changeTopics();
    }

    private static void openTransaction() throws Exception {
        blocker = new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        sql.node().bootstrap(),
                        "transactional.id",
                        "blocker",
                        "transaction.timeout.ms",
                        900_000),
                new StringSerializer(),
                new StringSerializer());
        blocker.initTransactions();
        blocker.beginTransaction();
        blocker.send(new ProducerRecord<>("BLOCKED_IN", 0, "a", "a,10")).get();
    }

    private static void createQueries() throws Exception {
        sql.run("PAUSE ALL;"
                + queries()
                        .filter(query -> !STORED.contains(query.get("sink").asText()))
                        .map(query -> "TERMINATE " + query.get("id").asText() + ";")
                        .collect(Collectors.joining()));
        control("RESUME", "BY_KEY", "BY_VALUE");
        for (String name : SUMS) {
            sql.run("""
                    CREATE STREAM %1$s_IN (k STRING, n INT) WITH (kafka_topic = '%1$s_IN', partitions = 2, value_format = 'DELIMITED');
                    CREATE TABLE %1$s AS SELECT k, SUM(n) AS total FROM %1$s_IN GROUP BY k""".formatted(name));
            write(name + "_IN", 0, "a,1");
        }
        sql.run("""
                CREATE TABLE labels (k STRING PRIMARY KEY, label STRING) WITH (kafka_topic = 'labels', partitions = 2, value_format = 'DELIMITED');
                CREATE STREAM labelled AS SELECT g.k, n, label FROM grown_in g JOIN labels l ON g.k = l.k""");
        write("labels", 0, "old");
        write("NO_ERRORS_IN", 0, "a,first");
        await().untilAsserted(() -> assertThat(queries().filter(query -> !has(query, "paused")))
                .allMatch(query -> has(query, "running") && query.path("lag").asInt(1) == 0));
        await().until(() -> !errors("NO_ERRORS").isEmpty());
        control("PAUSE", "TRIMMED", "NEW_IN_PAUSE", "NO_STATE_IN_PAUSE");
    }

    private static void changeTopics() throws Exception {
        List<String> deleted = List.of(
                "NO_SOURCE_IN",
                "NEW_SOURCE_IN",
                "NEW_IN_PAUSE_IN",
                "NO_SINK",
                internal("NO_STATE", "changelog"),
                internal("NO_STATE_IN_PAUSE", "changelog"),
                internal("NO_ERRORS", "errors"));
        admin.deleteTopics(deleted).all().get();
        for (String topic : List.of("NEW_SOURCE_IN", "NEW_IN_PAUSE_IN")) {
            create(topic);
            write(topic, 0, "a,10", "a,100");
        }
        write("NO_SINK_IN", 0, "a,10");
        admin.createPartitions(Stream.of(
                                "GROWN_IN",
                                "GROWN",
                                "labels",
                                "TRIMMED_IN",
                                "orders",
                                "clicks",
                                internal("MORE_TASKS", "task"))
                        .collect(Collectors.toMap(topic -> topic, topic -> NewPartitions.increaseTo(4))))
                .all()
                .get();
        control("RESUME", "NEW_IN_PAUSE", "NO_STATE_IN_PAUSE", "PAUSED_SUMS");
    }

    @AfterAll
    static void stop() {
        blocker.close();
        admin.close();
        sql.close();
    }

    @Test
    void anAggregateAndAJoinReadNewPartitions() throws Exception {
        write("labels", 3, "new");
        await().until(() -> query("LABELLED").path("lag").asInt(1) == 0);

        write("GROWN_IN", 2, "a,10", "b,5");
        write("GROWN_IN", 3, "a,100");

        sql.awaitRows("SELECT * FROM grown", "[a,111] [b,5]");
        sql.awaitRows("SELECT n, label FROM labelled", "[10,new] [100,new]");
        assertThat(query("GROWN").has("advice")).isFalse();
    }

    @Test
    void aStoredQueryThatRepartitionsReadsNewPartitions() throws Exception {
        write("orders", 3, "{\"shop\": \"south\", \"amount\": 10}");

        sql.awaitRows("SELECT shop, total FROM by_value", "[south,11] [north,2]");
        assertThat(sql.rows("SHOW QUERIES"))
                .anyMatch(row -> row.contains("BY_VALUE") && row.endsWith("create it again]"));
    }

    /** No process has seen the source of the second before it grew. */
    @ParameterizedTest
    @ValueSource(strings = {"BY_KEY", "PAUSED_SUMS"})
    void aStoredQueryWhoseStateDependsOnThePartitionsStops(String sink) {
        assertThat(awaitStopped(sink)).contains("partitions", "create it again").doesNotContain("StreamsResetter");
    }

    @Test
    void theErrorsOfKafkaStreamsAreInTheLog() {
        awaitStopped("PAUSED_SUMS");

        await().untilAsserted(() -> assertThat(log())
                .contains("[Streams] ERROR InternalTopicManager")
                .doesNotContain("[Streams] WARN  StreamsConfig"));
    }

    @Test
    void recordsThatAreDeletedDuringAPauseStopTheQueryOnceAndAreCounted() throws Exception {
        // Given
        write("TRIMMED_IN", 0, "a,1000", "a,1000", "a,10");
        write("TRIMMED_IN", 3, "a,100");
        assertThat(query("TRIMMED").get("lag").asInt())
                .as("with the new partition")
                .isEqualTo(4);
        admin.deleteRecords(Map.of(new TopicPartition("TRIMMED_IN", 0), RecordsToDelete.beforeOffset(3)))
                .all()
                .get();

        // When
        control("RESUME", "TRIMMED");
        assertThat(awaitStopped("TRIMMED")).contains("of TRIMMED_IN-0 were deleted", "RESUME goes on");
        control("RESUME", "TRIMMED");

        // Then
        sql.awaitRows("SELECT * FROM trimmed", "[a,111]");
        control("PAUSE", "TRIMMED");
        assertThat(sql.rows("SHOW QUERIES"))
                .anyMatch(row -> row.contains("TRIMMED") && row.endsWith(",0,2,{retention:2},null]"));
        await().untilAsserted(() ->
                assertThat(errors("TRIMMED").findValuesAsText("kind")).containsExactly("retention"));
        await().untilAsserted(() -> assertThat(sql.node().get("/metrics").body())
                .containsPattern("sluice_sql_rows_dropped_total\\{.*reason=\"retention\".*} 2"));
    }

    @Test
    void aDeletedSourceStopsTheQueryUntilItIsBack() throws Exception {
        assertThat(awaitStopped("NO_SOURCE")).contains("NO_SOURCE_IN does not exist", "RESUME");
        create("NO_SOURCE_IN");
        write("NO_SOURCE_IN", 0, "a,10", "a,100");

        control("RESUME", "NO_SOURCE");

        sql.awaitRows("SELECT * FROM no_source", "[a,111]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NEW_SOURCE", "NEW_IN_PAUSE"})
    void oneResumeReadsASourceThatWasCreatedAgainFromItsStart(String sink) {
        assertThat(awaitStopped(sink)).contains(sink + "_IN", "RESUME reads it from its start");

        control("RESUME", sink);

        sql.awaitRows("SELECT * FROM " + sink, "[a,111]");
    }

    @Test
    void aDeletedSinkStaysDeletedAndNoRowIsLost() throws Exception {
        assertThat(awaitStopped("NO_SINK")).contains("NO_SINK does not exist", "RESUME");
        create("NO_SINK");

        control("RESUME", "NO_SINK");

        sql.awaitRows("SELECT * FROM no_sink", "[a,11]");
    }

    @ParameterizedTest
    @CsvSource({
        "NO_STATE, changelog was deleted",
        "NO_STATE_IN_PAUSE, changelog was deleted",
        "MORE_TASKS, task was given more partitions"
    })
    void aChangedInternalTopicStopsTheQuery(String sink, String cause) {
        assertThat(awaitStopped(sink)).contains(cause, "create it again");
    }

    @Test
    void resumeDoesNotGoOnWithoutTheState() {
        String reason = awaitStopped("NO_STATE");

        control("RESUME", "NO_STATE");

        assertThat(awaitStopped("NO_STATE")).isEqualTo(reason);
    }

    @Test
    void aDeletedErrorTopicComesBack() throws Exception {
        write("NO_ERRORS_IN", 0, "a,second", "a,10");

        sql.awaitRows("SELECT * FROM no_errors", "[a,11]");
        await().untilAsserted(() -> assertThat(errors("NO_ERRORS").findValuesAsText("place"))
                .containsExactly("NO_ERRORS_IN-0 at offset 2"));
    }

    @Test
    void aQueryBehindAnOpenTransactionSaysSoUntilThatEnds() throws Exception {
        // Given
        JsonNode stalled = await().until(() -> query("BLOCKED"), query -> query.has("reason"));
        assertThat(stalled.get("state").asText()).isEqualTo("running");
        assertThat(stalled.get("reason").asText()).contains("BLOCKED_IN-0", "transaction");
        await().until(() -> sql.node().metric("sluice_sql_stalled") == 1);
        String line = stalled.get("id").asText() + " is stalled";
        await().until(() -> log().contains(line));

        // When
        blocker.commitTransaction();

        // Then
        await().until(() -> query("BLOCKED"), query -> !query.has("reason"));
        assertThat(log()).containsOnlyOnce(line);
    }

    private static String log() throws Exception {
        return Files.readString(data.resolve("logs/sql.log"));
    }

    private static Stream<JsonNode> queries() {
        return sql.node().get("/v1/sql/queries").ok().get("queries").valueStream();
    }

    private static JsonNode query(String sink) {
        return queries()
                .filter(query -> query.get("sink").asText().equals(sink))
                .findFirst()
                .orElseThrow();
    }

    private static boolean has(JsonNode query, String state) {
        return query.get("state").asText().equals(state);
    }

    private static String awaitStopped(String sink) {
        return await().until(() -> query(sink), query -> has(query, "stopped"))
                .get("reason")
                .asText();
    }

    private static JsonNode errors(String sink) {
        return sql.node()
                .get("/v1/sql/queries/" + query(sink).get("id").asText() + "/errors")
                .ok()
                .get("errors");
    }

    private static void control(String action, String... sinks) {
        for (String sink : sinks) {
            sql.run(action + " " + query(sink).get("id").asText());
        }
    }

    private static String internal(String sink, String suffix) throws Exception {
        String prefix = query(sink).get("errorTopic").asText().replace("errors", "");
        return admin.listTopics().names().get().stream()
                .filter(topic -> topic.startsWith(prefix) && topic.endsWith(suffix))
                .findFirst()
                .orElseThrow();
    }

    private static void create(String topic) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1))).all().get();
    }

    /** A new producer knows the partitions as they are now. */
    private static void write(String topic, int partition, String... values) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", sql.node().bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (String value : values) {
                producer.send(new ProducerRecord<>(topic, partition, "a", value))
                        .get();
            }
        }
    }
}
