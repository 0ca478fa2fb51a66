/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.system.clients.Command;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("connect")
@Tag("soak")
class ElasticsearchSinkIT {
    private static OpenSearch search;
    private static OwnConnectors sluice;

    @BeforeAll
    static void start(@TempDir Path folder, @TempDir Path data) throws IOException {
        search = new OpenSearch(folder);
        sluice = new OwnConnectors(data, "elasticsearch");
        sluice.createTopics("Stock", "blocked", "newer");
        sluice.create("search", "--to", "elasticsearch://127.0.0.1:" + search.port(), "--topics=Stock,blocked,newer");
    }

    @AfterAll
    static void stop() {
        try {
            sluice.close();
        } finally {
            search.close();
        }
    }

    @Test
    void documentsFollowTheirKeysAndARefusedOneGoesToTheDeadLetters() {
        sluice.send("Stock", new String[] {
            "'../_all/a?b\\nc'",
            "{'n':1}",
            "{'id':2}",
            "{'op':'c','source':{'connector':'mysql'},'after':{'n':2}}",
            "3",
            "{'n':'three'}",
            "4",
            "{'n':4}",
            "4",
            null,
            "5",
            "{'n':5}",
            "{'id':5}",
            "{'op':'d','source':{'connector':'mysql'},'after':null}",
            "''",
            "{'n':6}",
            null,
            "{'n':7}"
        });

        awaitDocuments("stock", Map.of("../_all/a?b\nc", 1, "2", 2, "Stock-0@8", 7));
        assertThat(sluice.deadLetters("search", 2))
                .satisfiesExactly(
                        line -> assertThat(line).hasLineCount(1).contains("Stock-0@2", "failed to parse field [n]"),
                        line -> assertThat(line).contains("Stock-0@7", "0 bytes"));
    }

    @Test
    void aSkippedRecordIsAnnouncedUntilItsDocumentIsWrittenAgain() throws Exception {
        search.call("PUT", "/newer/_doc/1?version=2&version_type=external", "{\"n\":5}");

        sluice.send("newer", "1", "{'n':0}", "2", "{'n':2}");

        awaitDocuments("newer", Map.of("1", 5, "2", 2));
        var sink = new DocumentSink(sluice, "search");
        sink.awaitWarning("index newer skips records from newer-0@0");

        sluice.send("newer", "1", "{'n':6}");

        awaitDocuments("newer", Map.of("1", 6, "2", 2));
        await().untilAsserted(() -> assertThat(sink.warnings()).doesNotContain("skips records"));
        assertThat(search.call("GET", "/sluice_notes/_search?q=kind:warning", "")
                        .toString())
                .doesNotContain("skips records");
    }

    @Test
    void aRenamedColumnIsAnnouncedAndAWiderOneWaits() throws Exception {
        search.call("PUT", "/altered", "{\"mappings\":{\"properties\":{\"w\":{\"type\":\"integer\"}}}}");
        try (var sink = sink("altered", "altered")) {
            sluice.send("altered", "1", DocumentSink.envelope("c", "eu", "{'n':1,'v':1}"));
            awaitDocuments("altered", Map.of("1", 1));
            sink.restart();

            sluice.send("altered", "1", DocumentSink.envelope("u", "eu", "{'n':'__debezium_unavailable_value','w':1}"));
            sink.acceptDifference("documents in altered", "columns v, w");
            sluice.send("altered", "2", DocumentSink.envelope("c", "eu", "{'n':2,'w':3000000000}"));

            sink.awaitProblem("index altered", "out of range");
            assertThat(search.call("GET", "/altered/_doc/1", "").get("_source")).hasToString("{\"n\":1,\"w\":1}");
        }
    }

    @Test
    void aColumnWithAReservedNameWaits() {
        try (var sink = sink("reserved", "reserved")) {
            sluice.send("reserved", "1", DocumentSink.envelope("c", "eu", "{'_id':2}"));

            sink.awaitProblem("index reserved", "column _id");
        }
    }

    @Test
    void anExternalTargetIsNotCreated() throws Exception {
        try (var sink = sink(
                "outer",
                "outer",
                "external.resource.usage=datastream",
                "topic.to.external.resource.mapping=outer:own")) {
            sluice.send("outer", "1", "{'n':1}");
            sink.awaitProblem("Create own");

            search.call("PUT", "/_index_template/own", "{\"index_patterns\":[\"own\"],\"data_stream\":{}}");
            search.call("PUT", "/_data_stream/own", "");
            sink.restart();

            await().until(() ->
                    search.call("GET", "/own/_count", "").path("count").asInt() == 1);
        }
    }

    @Test
    void recordsWaitWhileTheirIndexIsBlocked() throws Exception {
        search.call("PUT", "/blocked", "{\"settings\":{\"index.blocks.write\":true}}");
        sluice.send("blocked", "1", "{'n':1}");
        sluice.awaiting().until(() -> sluice.node.workerLog().contains("cluster_block_exception"));

        search.call("PUT", "/blocked/_settings", "{\"index.blocks.write\":false}");

        awaitDocuments("blocked", Map.of("1", 1));
    }

    @Test
    void aWrongAddressIsNamedInOneLine() {
        String address = "127.0.0.1:" + ReservedPorts.next();

        Command.Result result = sluice.tryCreate("", "wrong", "--to", "elasticsearch://" + address, "--topics=Stock");

        assertThat(result.exitCode()).isOne();
        assertThat(result.errors()).hasLineCount(1).contains(address, "Connection refused");
    }

    @Test
    void aDataStreamGetsEveryChangeOfAKeyAndRefusesADelete() throws Exception {
        search.call("PUT", "/_index_template/logs", "{\"index_patterns\":[\"logs-*\"],\"data_stream\":{}}");
        try (var sink = sink("stream", "logs-app-prod")) {
            sluice.send(
                    "logs-app-prod",
                    "1",
                    "{'n':1}",
                    "1",
                    "{'n':2,'@timestamp':'2020-01-02'}",
                    "1",
                    null,
                    "2",
                    "{'@timestamp':'never'}");

            assertThat(sluice.deadLetters(sink.name(), 2))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("@2", "index logs-app-prod", "cannot delete"),
                            line -> assertThat(line).contains("@3", "@timestamp"));
            search.call("POST", "/logs-app-prod/_refresh", "");
            assertThat(search.call("GET", "/logs-app-prod/_search?sort=@timestamp", "")
                            .findValuesAsText("n"))
                    .containsExactly("2", "1");
        }
    }

    @Test
    void recordsWaitForEachProblemOfTheirIndexAndARefusedOneIsDeliveredAgain() throws Exception {
        search.call("PUT", "/narrow", """
                {"settings": {"default_pipeline": "gone", "mapping.total_fields.limit": 1},
                 "mappings": {"dynamic": "strict", "properties": {"a": {"type": "long"}}}}""");
        String[][] cures = {
            {"pipeline with id [gone]", "PUT", "/_settings", "{\"default_pipeline\":null}"},
            {"index_closed", "POST", "/_open", ""},
            {"mapping set to strict", "PUT", "/_mapping", "{\"dynamic\":true}"},
            {"Limit of total fields", "PUT", "/_settings", "{\"mapping.total_fields.limit\":99}"}
        };
        search.call("POST", "/narrow/_close", "");
        try (var sink = sink("narrow", "narrow")) {
            sluice.send("narrow", "1", "{'n':1}", "2", "{'n':2,'a':'text'}");
            for (String[] cure : cures) {
                sink.awaitProblem("index narrow", cure[0]);
                search.call(cure[1], "/narrow" + cure[2], cure[3]);
                sink.restart();
            }
            sink.awaitRunning();
            awaitDocuments("narrow", Map.of("1", 1));
            assertThat(sluice.deadLetters("narrow", 1))
                    .singleElement()
                    .asString()
                    .contains("narrow-0@1");

            search.call(
                    "PUT",
                    "/narrow/_mapping",
                    "{\"properties\":{\"a\":{\"type\":\"long\",\"ignore_malformed\":true}}}");
            sink.redeliver();

            awaitDocuments("narrow", Map.of("1", 1, "2", 2));
        }
    }

    @Test
    void aTruncateIsAnnouncedAndTopicsThatDifferInCaseStayApart() throws Exception {
        try (var sink = sink("cases", "users,Users")) {
            sluice.send(
                    "users",
                    "1",
                    DocumentSink.envelope("c", "eu", "{'n':1}"),
                    null,
                    DocumentSink.envelope("t", "eu", null));
            sink.acceptDifference("index users", "TRUNCATE");
            awaitDocuments("users", Map.of("1", 1));
            sink.restart();
            sink.awaitWarning("index users", "TRUNCATE");

            sluice.send("Users", "1", null);

            sink.awaitProblem("topic users", "topic Users");
            sluice.node.send("PUT", "/connect/connectors/cases/stop", null);
            await().until(() -> sluice.node
                            .send("DELETE", "/connect/connectors/cases/offsets", null)
                            .status()
                    == 200);
            assertThat(search.call("GET", "/sluice_notes/_count?q=target:users", "")
                            .get("count")
                            .asInt())
                    .isZero();
        }
    }

    @Test
    void aFileForConfluentsSinkGetsItsIdsMappingsAndUpserts() throws Exception {
        String typed =
                "{'schema':{'type':'struct','fields':[{'field':'%1$s','type':'int16'}]},'payload':{'%1$s':%2$d}}";
        sluice.createTopics("events", "parts");
        String urls = "127.0.0.1:" + ReservedPorts.next() + ",127.0.0.1:" + search.port();
        try (var sink = DocumentSink.create(
                sluice,
                "file",
                "io.confluent.connect.elasticsearch.ElasticsearchSinkConnector",
                urls,
                "events,parts",
                "type.name=_doc",
                "truncate.enabled=false",
                "connection.username=me",
                "connection.compression=true",
                "topic.key.ignore=events",
                "topic.schema.ignore=parts",
                "write.method=UPSERT",
                "behavior.on.null.values=delete",
                "behavior.on.malformed.documents=warn",
                "drop.invalid.message=true",
                "errors.tolerance=none",
                "value.converter=org.apache.kafka.connect.json.JsonConverter",
                "value.converter.schemas.enable=true")) {
            sluice.send("events", "1", typed.formatted("n", 1), "1", typed.formatted("n", 2));
            sluice.send(
                    "parts",
                    "1",
                    typed.formatted("n", 1),
                    "1",
                    typed.formatted("other", 2),
                    "2",
                    typed.formatted("n", 2),
                    "2",
                    null,
                    null,
                    typed.formatted("n", 9),
                    "3",
                    typed.formatted("n", 3));

            awaitDocuments("events", Map.of("events+0+0", 1, "events+0+1", 2));
            awaitDocuments("parts", Map.of("1", 1, "3", 3));
            JsonNode mappings = search.call("GET", "/events,parts/_mapping", "");
            assertThat(mappings.at("/events/mappings/properties/n/type").asText())
                    .isEqualTo("short");
            assertThat(mappings.at("/parts/mappings/properties/n/type").asText())
                    .isEqualTo("long");
            sink.awaitWarning("index parts", "dropped");
        }
    }

    private static DocumentSink sink(String name, String topics, String... settings) {
        sluice.createTopics(topics.split(",", -1));
        return DocumentSink.create(
                sluice, name, DocumentSink.ELASTICSEARCH, "http://127.0.0.1:" + search.port(), topics, settings);
    }

    private static void awaitDocuments(String index, Map<String, Integer> expected) {
        sluice.awaiting().untilAsserted(() -> {
            search.call("POST", "/" + index + "/_refresh", "");
            var documents = new HashMap<String, Integer>();
            for (JsonNode hit : search.call("GET", "/" + index + "/_search", "").at("/hits/hits")) {
                documents.put(hit.get("_id").asText(), hit.at("/_source/n").asInt());
            }
            assertThat(documents).isEqualTo(expected);
        });
    }
}
