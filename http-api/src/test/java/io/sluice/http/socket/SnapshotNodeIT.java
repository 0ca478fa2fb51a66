/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.testing.NodeScript;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Snapshots and {@code caught_up} of a whole node, over WebSocket and HTTP streams. Partition 1 stays empty. */
class SnapshotNodeIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private static Web web;

    private final String topic = UUID.randomUUID().toString();

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        web = Web.start(data, Map.of("sluice.snapshot.max.bytes", "500000"));
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    @BeforeEach
    void createTopic() throws Exception {
        post("/v1/topics", "{'name':'" + topic + "','partitions':2}", 201);
    }

    @ParameterizedTest
    @EnumSource(FrameFormat.class)
    void aSnapshotHasTheLatestValuesAndThenRemovesOnlyKeysThatItHasSent(FrameFormat format) throws Exception {
        put("ann", "1");
        put("bob", "2");
        put("ann", "null");
        put("bob", null);
        put("eve", "13");

        try (TestSocket socket =
                subscribe(format, "'from':'snapshot','value':'json','filter':'value != \\'13\\''", 9)) {
            socket.expect("subscribed");
            JsonNode state = socket.expect("records").get("records");
            assertThat(state.findValuesAsText("o")).containsExactly("2");
            assertThat(state.get(0).has("removed")).as("JSON's null is a value").isFalse();
            assertThat(caughtUp(socket)).isEqualTo(5);
            put("eve", null);
            put("ann", "13");
            assertThat(socket.expect("records").get("records"))
                    .hasToString(json("[{'o':6,'k':'ann','v':null,'removed':true}]"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"earliest", "latest", "snapshot"})
    void withNothingToSendItCatchesUpWithoutCredit(String from) throws Exception {
        for (int end = 0; end < 2; end++) {
            try (TestSocket socket = subscribe(
                    FrameFormat.JSON, "'from':'" + from + "','caught_up':true,'filter':'key == \\'bob\\''", 0)) {
                socket.expect("subscribed");
                assertThat(caughtUp(socket)).isEqualTo(end);
            }
            put("ann", "1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"earliest", "snapshot"})
    void itPassesAMarkerAfterTheLastCredit(String from) throws Exception {
        post("/v1/transactions", "{'records':[{'topic':'" + topic + "','partition':0,'key':'ann','value':'1'}]}", 200);
        // The record can be read once its marker is written.
        web.send(stream("from=earliest&limit=1"));

        try (TestSocket socket = subscribe(FrameFormat.CBOR, "'from':'" + from + "','caught_up':true", 1)) {
            socket.expect("subscribed");
            socket.expect("records");
            assertThat(caughtUp(socket)).isEqualTo(2);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'caught_up':true,'from':{'group':'g'}",
                "'caught_up':true,'from':{'share':'q'}",
                "'from':'snapshot','fields':['value']",
                "'from':'snapshot','policy':'drop'"
            })
    void aSocketRefusesOptionsThatConflict(String members) throws Exception {
        try (TestSocket socket = subscribe(FrameFormat.JSON, members, 1)) {
            assertThat(socket.expectError("INVALID_REQUEST").get("fatal").asBoolean())
                    .isTrue();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"conflate=true", "from=snapshot&positions=t:0=1", "from=snapshot&policy=drop"})
    void aStreamRefusesOptionsThatConflict(String query) throws Exception {
        Web.problem(web.send(stream(query)), 400, "bad-parameter");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text/event-stream", "application/x-ndjson"})
    void aStreamThatReconnectsGetsANewSnapshot(String mediaType) throws Exception {
        put("ann", "old");
        put("ann", "new");

        try (Stream<String> body = lines(stream("from=snapshot&conflate=true")
                .header("Accept", mediaType)
                .header("Last-Event-ID", topic + ":0=2,1=0"))) {
            Iterator<String> lines = body.iterator();
            assertThat(upTo("caught_up", lines))
                    .containsSubsequence("snapshot", "subscribed", json("'new'"))
                    .doesNotContain(json("'old'"));
            put("ann", null);
            assertThat(upTo("removed", lines))
                    .endsWith(json("'partition':0,'offset':2,'key':'ann','value':null,'removed':true}"))
                    .doesNotContain("caught_up");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&filter=key==%22ann%22"})
    void aStreamThatResumesBeyondTheEndsCatchesUpAfterReadingAgain(String filter) throws Exception {
        put("ann", "first");
        put("ann", "last");

        try (Stream<String> body =
                lines(stream("caught_up=true" + filter).header("Last-Event-ID", topic + ":0=9,1=9"))) {
            Iterator<String> lines = body.iterator();

            assertThat(upTo("caught_up", lines)).containsSubsequence("first", "last");
            assertThat(lines.next()).contains(":0=2,1=0");
        }
    }

    @Test
    void aStreamOfAnEmptyTopicCatchesUp() throws Exception {
        try (Stream<String> body = lines(stream("caught_up=true"))) {
            assertThat(upTo("caught_up", body.iterator()))
                    .contains("subscribed")
                    .doesNotContain("snapshot");
        }
    }

    @Test
    void aStreamThatAsksForNeitherHasOnlyTombstones() throws Exception {
        put("ann", null);

        String body = web.send(stream("from=earliest&limit=1")).body();

        assertThat(body).contains(json("'value':null")).doesNotContain("caught_up", "snapshot", "removed");
    }

    @Test
    void aTopicThatDoesNotFitIsRefusedWithTheNameOfTheLimit(@TempDir Path folder) throws Exception {
        put("ann", "a".repeat(300_000));
        put("bob", "b".repeat(300_000));

        String body = web.send(stream("from=snapshot")).body();
        List<String> output = script(folder, """
                const store = table(url, { topic });
                store.subscribe(() => {
                  const { status, rows, error } = store.getSnapshot();
                  console.log(status, rows.size, error.code, error.message.includes('sluice.snapshot.max.bytes'));
                });
                """);

        assertThat(body)
                .contains("snapshot-too-large", json("'status':507"), "sluice.snapshot.max.bytes")
                .doesNotContain("caught_up");
        assertThat(output).containsExactly("failed 0 SNAPSHOT_TOO_LARGE true");
    }

    @Test
    void twoTopicsCatchUpTogetherAndKeepTheirKeysApart(@TempDir Path folder) throws Exception {
        post("/v1/topics", "{'name':'second','partitions':1}", 201);
        post("/v1/topics/second/records", "[{'key':'ann','value':'paid'},{'key':'ann','value':'open'}]", 200);
        put("ann", "open");

        List<String> output = script(folder, """
                const change = (name, value) => produce(url, name, [{ partition: 0, key: 'ann', value }]);
                const onCaughtUp = (ends) => {
                  console.log('caught up', ends[topic][0], ends.second[0]);
                  change('second', 'paid');
                };
                const options = { topics: [topic, 'second'], from: 'snapshot', filter: 'value == "open"', onCaughtUp };
                for await (const record of subscribe(url, options)) {
                  console.log(record.removed ? `left ${record.topic}` : record.value);
                  if (record.removed && record.topic === topic) break;
                  if (record.removed) await change(topic, null);
                }
                """);

        assertThat(output).containsExactly("open", "open", "caught up 1 2", "left second", "left " + topic);
    }

    @Test
    void aSlowLoopSkipsReplacedValuesWithConflate(@TempDir Path folder) throws Exception {
        put("ann", "0");

        List<String> output = script(folder, """
                const records = subscribe(url, { topic, from: 'snapshot', conflate: true, window: { records: 1 } });
                await records.next();
                let written = 0, read = 1;
                const change = () => ({ partition: 0, key: 'ann', value: String(++written) });
                while (written < 200) await produce(url, topic, Array.from({ length: 10 }, change));
                while ((await records.next()).value.value !== '200') read++;
                records.close();
                console.log(read);
                """);

        assertThat(Integer.parseInt(String.join("\n", output))).isLessThan(200);
    }

    private List<String> script(Path folder, String text) throws Exception {
        String start = "import { produce, subscribe, table } from './sluice.mjs';\n"
                + "const url = '%s', topic = '%s';\n".formatted(web.uri("/"), topic);
        return NodeScript.start(folder, start + text).output();
    }

    private static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    private static void post(String path, String body, int status) throws Exception {
        Web.json(web.send("POST", path, json(body)), status);
    }

    private void put(String key, String value) throws Exception {
        String record =
                "[{'partition':0,'key':'%s','value':%s}]".formatted(key, value == null ? null : "'" + value + "'");
        post("/v1/topics/" + topic + "/records", record, 200);
    }

    private TestSocket subscribe(FrameFormat format, String members, int credit) {
        var socket =
                new TestSocket(URI.create(web.uri("/v1/subscribe").toString().replace("http:", "ws:")), format);
        socket.say("{'type':'subscribe','id':'a','topics':['%s'],%s,'credit':{'records':%d}}"
                .formatted(topic, members, credit));
        return socket;
    }

    private int caughtUp(TestSocket socket) throws InterruptedException {
        return socket.expect("caught_up").get("positions").get(topic).get("0").asInt();
    }

    private HttpRequest.Builder stream(String query) {
        return web.request("/v1/topics/" + topic + "/stream?" + query);
    }

    private static Stream<String> lines(HttpRequest.Builder request) throws Exception {
        return HTTP.send(request.build(), BodyHandlers.ofLines()).body();
    }

    private static String upTo(String word, Iterator<String> lines) {
        List<String> read = new ArrayList<>();
        do {
            assertThat(lines.hasNext()).as("%s after %s", word, read).isTrue();
            read.add(lines.next());
        } while (!read.get(read.size() - 1).contains(word));
        return String.join("\n", read);
    }
}
