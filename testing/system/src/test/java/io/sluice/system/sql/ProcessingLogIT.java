/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.connect.ConnectNode;
import io.sluice.system.connect.ConnectNode.Response;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code KSQL_PROCESSING_LOG} on a node with ACLs. Each user has the topics that begin with their name, and one bad row. */
@Tag("slow")
class ProcessingLogIT {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";
    private static final String ERRORS =
            "SELECT logger, level, message->recordProcessingError->errorMessage FROM ksql_processing_log";
    private static final Map<String, String> EARLIEST = Map.of("auto.offset.reset", "earliest");

    private static ConnectNode node;
    private static String query;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        node = ConnectNode.start(
                data,
                Map.of(
                        "listener.security.protocol.map", "PLAINTEXT:SASL_PLAINTEXT",
                        "sasl.enabled.mechanisms", "PLAIN",
                        "sasl.jaas.config", PLAIN + "user_root=\"pw\" user_ann=\"pw\" user_bob=\"pw\" user_cy=\"pw\";",
                        "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "super.users", "User:root",
                        "sluice.sql.java.options", JvmOptions.SQL));
        try (Admin root = Admin.create(Map.of(
                "bootstrap.servers",
                node.bootstrap(),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                PLAIN + "username=\"root\" password=\"pw\";"))) {
            for (String user : List.of("ann", "bob", "cy")) {
                root.createAcls(List.of(new AclBinding(
                                new ResourcePattern(ResourceType.TOPIC, user, PatternType.PREFIXED),
                                new AccessControlEntry(
                                        "User:" + user, "*", AclOperation.ALL, AclPermissionType.ALLOW))))
                        .all()
                        .get();
                run(user, stream(user, user) + "INSERT INTO %s VALUES ('word of %<s');".formatted(user));
            }
        }
        query = run(
                        "ann",
                        "CREATE STREAM ann_out WITH (kafka_topic = 'ann_out') AS SELECT CAST(word AS INT) AS n FROM ann;")
                .at("/query/id")
                .asText();
        run("ann", "CREATE STREAM ann_errors WITH (kafka_topic = 'ann_errors') AS " + ERRORS);
        awaitRow("ann", ERRORS, "word of ann");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @Test
    void theOwnerFindsAnErrorInTheLogAndAtItsQuery() {
        assertThat(live("ann", ERRORS + " EMIT CHANGES LIMIT 1;").body())
                .contains("[\"processing." + query + ".error\",\"ERROR\"", "word of ann");
        assertThat(live("ann", "PRINT ksql_processing_log FROM BEGINNING LIMIT 1;")
                        .body())
                .contains("word of ann");
        assertThat(send("ann", "GET", "/v1/sql/queries/" + query + "/errors", null)
                        .body())
                .contains("\"kind\":\"error\"", "word of ann");
    }

    @Test
    void theErrorOfALiveQueryIsOnlyInTheLogOfItsUser() {
        live("bob", "SELECT CAST(word AS INT) FROM bob EMIT CHANGES LIMIT 1;");

        awaitRow("bob", ERRORS, "word of bob");
        assertThat(run("bob", ERRORS).toString()).doesNotContain("word of ann");
        assertThat(run("ann", ERRORS).toString()).doesNotContain("word of bob");
    }

    @Test
    void noOtherUserReadsItsTopicAndNoUserWritesIt() {
        String topic = logTopic("ann");
        run("ann", stream("second_name", topic));

        assertThat(List.of(
                        live("bob", "PRINT '" + topic + "' FROM BEGINNING LIMIT 1;"),
                        sql("bob", "SELECT * FROM second_name;"),
                        send("bob", "GET", "/v1/topics/" + topic + "/partitions/0/records", null),
                        sql("ann", "INSERT INTO second_name VALUES ('x');")))
                .allSatisfy(response ->
                        assertThat(response.status()).as(response.body()).isEqualTo(403));
    }

    @Test
    void aPersistentQueryReadsItAndDoesNotStoreItsName() {
        awaitRow("ann", "SELECT * FROM ann_errors", "word of ann");
        assertThat(run("root", "SHOW STREAMS;").toString()).doesNotContain("KSQL_PROCESSING_LOG");
    }

    @Test
    void itHasNoErrorsOfAQueryThatReadsItThroughAnother() {
        String second = run(
                        "ann",
                        "CREATE STREAM ann_again WITH (kafka_topic = 'ann_again') AS SELECT CAST(level AS INT) AS n FROM ann_errors;")
                .at("/query/id")
                .asText();
        await().untilAsserted(() -> assertThat(send("ann", "GET", "/v1/sql/queries/" + second + "/errors", null)
                        .body())
                .contains("\"kind\":\"error\""));

        run("ann", "DROP STREAM ann_again;");

        assertThat(run("ann", ERRORS).toString()).contains(query).doesNotContain(second);
    }

    @Test
    void aStreamOfThatNameComesFirstForThoseWhoSeeIt() {
        run("bob", stream("ksql_processing_log", "bob"));
        try {
            assertThat(run("bob", "SELECT * FROM ksql_processing_log;").get("rows"))
                    .hasToString("[[\"word of bob\"]]");
            assertThat(run("ann", ERRORS).toString()).contains("word of ann");
        } finally {
            run("bob", "DROP STREAM ksql_processing_log;");
        }
    }

    @Test
    void itGoesOnAfterItsTopicWasDeleted() {
        String failing = "SELECT CAST('%s ' + word AS INT) FROM cy EMIT CHANGES LIMIT 1;";
        live("cy", failing.formatted("earlier"));
        awaitRow("cy", ERRORS, "earlier word");

        send("root", "DELETE", "/v1/topics/" + logTopic("cy"), null);
        live("cy", failing.formatted("later"));

        awaitRow("cy", ERRORS, "later word");
        assertThat(run("cy", ERRORS).toString()).doesNotContain("earlier word");
    }

    @Test
    void itShowsARecordThatCannotBeRead() {
        run("root", stream("mixed", "mixed") + "CREATE STREAM good AS SELECT * FROM mixed WHERE word <> '';");

        send("root", "POST", "/v1/topics/mixed/records", Map.of("value", "no JSON"))
                .ok();

        assertThat(live("root", """
                SELECT message->deserializationError->errorMessage, message->deserializationError->`topic`,
                  encode(message->deserializationError->RECORDB64, 'base64', 'utf8') AS text
                FROM KSQL_PROCESSING_LOG EMIT CHANGES LIMIT 1;""").body()).contains("mixed-0 at offset 0", "\"mixed\",\"no JSON\"]");
    }

    private static String logTopic(String user) {
        return run(user, "DESCRIBE ksql_processing_log;").at("/source/topic").asText();
    }

    private static String stream(String name, String topic) {
        return "CREATE STREAM %s (word STRING) WITH (kafka_topic = '%s', partitions = 1, value_format = 'JSON');"
                .formatted(name, topic);
    }

    private static void awaitRow(String user, String select, String text) {
        await().untilAsserted(() ->
                assertThat(run(user, select).get("rows").toString()).contains(text));
    }

    private static JsonNode run(String user, String sql) {
        return sql(user, sql).ok().at("/results/0");
    }

    private static Response sql(String user, String sql) {
        return send(user, "POST", "/v1/sql", Map.of("sql", sql, "settings", EARLIEST));
    }

    private static Response live(String user, String sql) {
        return send(user, "POST", "/query-stream", Map.of("sql", sql, "properties", EARLIEST));
    }

    private static Response send(String user, String method, String path, Object body) {
        return node.send(
                method,
                path,
                body,
                "Authorization",
                "Basic " + Base64.getEncoder().encodeToString((user + ":pw").getBytes(UTF_8)));
    }
}
