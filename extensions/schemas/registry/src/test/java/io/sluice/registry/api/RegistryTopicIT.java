/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.kafka.testing.Cluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The life of the topic {@code _schemas}. */
class RegistryTopicIT {
    @TempDir
    Path data;

    @Test
    void anotherRegistrysTopicIsFollowedUntilItIsTakenOver() throws Exception {
        try (Cluster broker = Api.start(data, 1, Map.of("sluice.schemas.versions.max", "4"));
                KafkaProducer<String, String> other = producer(broker)) {
            Api api = new Api(broker.member(1), null);
            api.expect("GET /subjects => []\nDELETE /subjects/s => 40401\nGET /v1/topics/_schemas => {status: 404}");
            other.initTransactions();
            other.beginTransaction();
            write(other, "aborted", 6, "");
            other.abortTransaction();
            other.beginTransaction();
            write(other, "s", 7, ", team: 'billing'");
            write(other, ":.eu:s", 1, "");
            write(other, "ruled", 8, ", ruleSet: {domainRules: [{name: 'encrypt'}]}");
            other.send(new ProducerRecord<>("_schemas", "rubbish", "x")).get();
            other.send(new ProducerRecord<>(
                            "_schemas",
                            "{\"keytype\":\"CONFIG\",\"subject\":\"secret\"}",
                            "{\"defaultRuleSet\":{\"domainRules\":[{\"name\":\"encrypt\"}]}}"))
                    .get();
            other.send(new ProducerRecord<>(
                            "_schemas", "{\"keytype\":\"MODE\",\"subject\":\"frozen\"}", "{\"mode\":\"READONLY\"}"))
                    .get();
            other.send(new ProducerRecord<>(
                            "_schemas", "{\"keytype\":\"MODE\",\"subject\":null}", "{\"mode\":\"READONLY\"}"))
                    .get();
            other.commitTransaction();
            await().untilAsserted(() -> api.expect("GET /mode => {mode: 'READONLY'}"));
            api.expect("""
                GET /subjects => ['ruled', 's']
                GET /schemas/ids/1 => 40403
                GET /schemas/ids/8 => {ruleSet: {domainRules: [{name: 'encrypt'}]}}
                POST /subjects/s/versions {schema: '"int"'} => {id: 7, team: 'billing'}
                POST /v1/schemas/take-over?dryRun=true => {owner: 'other', versions: 3}
                PUT /mode {mode: 'READWRITE'} => 42205
                """);

            JsonNode report = api.send("POST", "/v1/schemas/take-over", null);

            assertThat(report.get("warnings").toString())
                    .contains("skipped: 1", "in a context", "has rules", "has a GUID", "keeps its own mode, READONLY")
                    .contains("defaultRuleSet");
            api.expect("""
                POST /subjects/ruled/versions {schema: '"long"'} => 42205
                POST /subjects/secret/versions {schema: '"long"'} => 42205
                POST /subjects/s/versions {schema: '"long"'} => {id: 9, version: 2}
                POST /subjects/beyond-the-limit/versions {schema: '"long"'} => 42205
                DELETE /subjects/s => [1, 2]
                DELETE /subjects/s?permanent=true => [1, 2]
                """);
        }
        try (Cluster restarted = Api.start(data, 1, Map.of())) {
            new Api(restarted.member(1), null)
                    .expect("POST /subjects/s/versions {schema: ['long']} => {id: 10, version: 1}");
        }
    }

    @Test
    void aFullRegistryRefusesNewSchemasUntilOneIsDeleted() throws Exception {
        try (Cluster broker = Api.start(data, 1, Map.of("sluice.schemas.total.max.bytes", "10000"))) {
            Api api = new Api(broker.member(1), null);
            String note = "x".repeat(4_800);

            api.expect("""
                POST /subjects/a/versions {schema: {type: 'int', note: 'a%1$s'}} => {id: 1}
                POST /subjects/b/versions {schema: {type: 'int', note: 'b%1$s'}} => {id: 2}
                POST /subjects/c/versions {schema: {type: 'int', note: '%2$s'}} => 42205
                DELETE /subjects/a => [1]
                DELETE /subjects/a?permanent=true => [1]
                POST /subjects/c/versions {schema: {type: 'int', note: '%2$s'}} => {id: 3}
                """.formatted(note, "x".repeat(400)));

            assertThat(api.text("/metrics")).contains("{limit=\"sluice.schemas.total.max.bytes\",node=\"1\"} 1");
        }
    }

    @Test
    void aWriteThatTheLogRefusesFailsAndUsesNoId() throws Exception {
        try (Cluster broker = Api.start(data, 1, Map.of("offsets.topic.segment.bytes", "1048576"))) {
            // The schema is within its own limit, but its batch is larger than a segment.
            String note = "x".repeat(1_048_576 - 30);

            new Api(broker.member(1), null).expect("""
                POST /subjects/s/versions {schema: {type: 'int', note: '%s'}} => 50001
                POST /subjects/s/versions {schema: ['int']} => {id: 1, version: 1}
                """.formatted(note));
        }
    }

    @Test
    void aStoredSchemaBecomesUsableWhenItsReferenceArrives() throws Exception {
        try (Cluster broker = Api.start(data, 1, Map.of());
                KafkaProducer<String, String> other = producer(broker)) {
            Api api = new Api(broker.member(1), null);
            String part = "{\"type\": \"fixed\", \"name\": \"P\", \"size\": 1}";
            String check = "POST /compatibility/subjects/whole/versions/1 {schema: [" + part + "]} => ";
            other.initTransactions();
            other.beginTransaction();
            write(other, "whole", 2, ", schema: '[\"P\"]', references: [{name: 'P', subject: 'part', version: 1}]");
            other.commitTransaction();
            await().untilAsserted(() -> api.expect(check + "42201"));

            other.beginTransaction();
            write(other, "part", 1, ", schema: '" + part + "'");
            other.commitTransaction();

            await().untilAsserted(() -> api.expect(check + "{is_compatible: true}"));
        }
    }

    @Test
    void theRegistryTakesNoSubscriptionFromClients() throws Exception {
        try (Cluster broker = Api.start(data, 1, Map.of("sluice.subscriptions.max", "1"))) {
            Api api = new Api(broker.member(1), null);
            api.expect("GET /v1/cluster => {hasSchemas: false}");

            api.expect("POST /subjects/t-value/versions {schema: ['int']} => {id: 1}");

            api.expect("""
                GET /v1/cluster => {hasSchemas: true}
                POST /v1/topics {name: 't'} => {}
                POST /v1/topics/t/records?value=schema {value: 41} => {}
                """);
            assertThat(api.text("/v1/topics/t/stream?from=earliest&value=schema&limit=1"))
                    .contains("\"value\":41");
        }
    }

    @Test
    void aForeignTopicAboveTheLimitsNeverGivesA404AndCanBeReplaced() throws Exception {
        try (Cluster broker = Api.start(data, 1, Map.of("sluice.schemas.total.max.bytes", "200"));
                KafkaProducer<String, String> other = producer(broker)) {
            Api api = new Api(broker.member(1), null);
            other.initTransactions();
            other.beginTransaction();
            write(other, "s", 7, ", note: '" + "x".repeat(200) + "'");

            other.commitTransaction();

            await().untilAsserted(() -> api.expect("GET /schemas/ids/7 => 50003"));
            api.expect("POST /v1/topics {name: 't'} => {}\nPOST /v1/topics/t/records {valueBase64: 'AAAAAAcC'} => {}");
            api.expect("POST /v1/topics/t/records?value=schema {value: 1} => {status: 503}");
            assertThat(api.text("/v1/topics/t/stream?from=earliest&value=schema&filter=$.a%3E1&limit=1"))
                    .contains("retry later");
            String wanted = "{subject: 'ann', read: [{topic: 't', filter: '$.a != 1', value: 'schema'}]}";
            String grant = api.send("POST", "/v1/grants", wanted).get("grant").asText();
            assertThat(api.text("/v1/topics/t/stream?from=earliest&value=schema&limit=1&ticket=" + grant))
                    .as("a grant neither passes nor skips the record")
                    .contains("urn:sluice:problem:no-leader")
                    .doesNotContain("AAAAAAcC");
            api.expect("""
                POST /v1/topics {name: 'checked', configs: {'confluent.value.schema.validation': 'true'}} => {}
                POST /v1/topics/checked/records {valueBase64: 'AAAAAAcC'} => {type: 'urn:sluice:problem:not-enough-replicas'}
                """);
            var node = broker.member(1).node();
            node.controller()
                    .deleteTopics(
                            List.of(node.metadata()
                                    .topic("_schemas")
                                    .orElseThrow()
                                    .id()),
                            60_000)
                    .toCompletableFuture()
                    .get();
            api.expect("POST /subjects/s/versions {schema: ['int']} => {id: 1}");
        }
    }

    @Test
    @Tag("slow")
    void everyNodeSeesAWriteAtOnceEvenIfItIsLargerThanAMessageBetweenNodes() throws Exception {
        try (Cluster cluster = Api.start(data, 3, Map.of())) {
            List<Cluster.Member> brokers = cluster.members();
            for (int id = 1; id <= brokers.size(); id++) {
                String schema =
                        "{schema: {type: 'int', note: '" + Integer.toString(id).repeat(1_000_000) + "'}}";

                new Api(brokers.get(id - 1), null)
                        .expect("POST /subjects/s/versions " + schema + " => {id: " + id + "}");

                for (Cluster.Member member : brokers) {
                    new Api(member, null).expect("GET /subjects/s/versions/latest => {id: " + id + "}");
                }
            }
        }
    }

    private static KafkaProducer<String, String> producer(Cluster broker) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrap(), "transactional.id", "mirror"),
                new StringSerializer(),
                new StringSerializer());
    }

    private static void write(KafkaProducer<String, String> other, String subject, int id, String more)
            throws Exception {
        JsonNode key = Api.JSON.readTree("{keytype: 'SCHEMA', subject: '" + subject + "', version: 1, magic: 1}");
        JsonNode value =
                Api.JSON.readTree("{subject: '" + subject + "', version: 1, schema: '\"int\"', id: " + id + more + "}");
        other.send(new ProducerRecord<>("_schemas", key.toString(), value.toString()))
                .get();
    }
}
