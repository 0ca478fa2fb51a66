/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.api;

import static io.sluice.registry.api.EncodingNode.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.client.Produce;
import io.sluice.client.Record;
import io.sluice.client.RecordSubscriber;
import io.sluice.client.StartFrom;
import io.sluice.client.Subscribe;
import io.sluice.schemas.Json;
import io.sluice.testing.Patience;
import io.sluice.testing.Requirement;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The encoding {@code schema} on every way in and out of a node. */
@Tag("slow")
class SchemaEncodingIT {
    private static final String ORDER =
            "{'type':'record','name':'Order','fields':[{'name':'item','type':'string'},{'name':'amount','type':'long'}%s]}";
    private static final String PEN = json("{'item':'pen','amount':120}");
    private static final String INK = json("{'item':'ink','amount':3}");
    private static final AtomicInteger NAMES = new AtomicInteger();

    private static EncodingNode node;

    private String topic;
    private int id;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        node = new EncodingNode(data);
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    @BeforeEach
    void createOrders() throws Exception {
        newTopic(1, "");
        id = register("AVRO", ORDER.formatted(""));
    }

    private void newTopic(int partitions, String configs) throws Exception {
        topic = "orders-" + NAMES.incrementAndGet();
        node.createTopic(topic, partitions, configs);
    }

    private int register(String type, String schema) throws Exception {
        return node.register(topic + "-value", type, schema);
    }

    private String write(String query, String body, int status) throws Exception {
        return node.post("/v1/topics/" + topic + "/records?" + query, body, status)
                .path("detail")
                .asText();
    }

    private void writeValues(List<String> values) throws Exception {
        write("body=values&value=schema", values.toString(), 200);
    }

    private JsonNode page(String query) throws Exception {
        return Json.MAPPER.readTree(node.get("/v1/topics/" + topic + "/partitions/0/records?" + query));
    }

    private static List<String> each(JsonNode page, String member) {
        return page.get("records")
                .valueStream()
                .map(record -> record.path(member).toString())
                .toList();
    }

    private static String base64(String hex) {
        return Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex));
    }

    private static String stored(int schema, String payload) {
        return "{'valueBase64':'" + base64("00%08x%s".formatted(schema, payload)) + "'}";
    }

    private Subscribe decoded() {
        return Subscribe.to(topic).from(StartFrom.earliest()).decodeValues();
    }

    private static <T> T result(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
    }

    private static List<Record> read(Subscribe what) throws Exception {
        return result(Source.fromPublisher(node.client.subscribe(what))
                .runWith(Sink.seq(), node.broker.member(1).node().actorSystem()));
    }

    private void produce(List<Record> records) throws Exception {
        RecordSubscriber producer = node.client.produce(Produce.to(topic));
        Source.from(records)
                .runWith(
                        Sink.fromSubscriber(producer),
                        node.broker.member(1).node().actorSystem());
        result(producer.done());
    }

    private void createQueue() throws Exception {
        node.send("PATCH", "/v1/queues/" + topic, "json", "{'configs':{'share.auto.offset.reset':'earliest'}}", 200);
    }

    private CompletableFuture<HttpResponse<Stream<String>>> stream(String path) {
        return node.http.sendAsync(
                HttpRequest.newBuilder(node.base.resolve(path)).build(), HttpResponse.BodyHandlers.ofLines());
    }

    @Test
    void aPageHasJsonOrTheReasonAndCanBeWrittenAgain() throws Exception {
        int keyId = node.register(topic + "-key", "AVRO", "'int'");
        write("key=schema&value=schema", "[{'key':7,'value':" + PEN + "},{'valueBase64':'aGk='},{'key':8}]", 200);
        JsonNode page = page("key=schema&value=schema");

        write("key=schema&value=schema", page.toString(), 200);

        assertThat(each(page, "key")).containsExactly("7", "null", "8");
        assertThat(each(page, "value")).containsExactly(PEN, "", "null");
        assertThat(page.at("/records/0/keySchema").asInt()).isEqualTo(keyId);
        assertThat(page.at("/records/0/valueSchema").asInt()).isEqualTo(id);
        assertThat(page.at("/records/1/valueError").asText()).isEqualTo("It does not begin with the id of a schema");
        assertThat(page("value=base64&offset=3").findValuesAsText("value"))
                .containsExactly(base64("00%08x0670656ef001".formatted(id)), "aGk=", "null");
    }

    @Test
    void theIdsOfAnotherRegistryAreNotDecoded() throws Exception {
        writeValues(List.of(PEN));
        String origin = "{'configs':{'sluice.schemas.origin':'%s'}}";
        String schema = "/schemas/ids/" + id;

        node.send("PATCH", "/v1/topics/" + topic, "json", origin.formatted("elsewhere"), 200);

        assertThat(page("value=schema").at("/records/0/valueError").asText()).contains("another cluster's registry");
        for (String query : List.of("?topic=" + topic, "?subject=" + topic + "-value")) {
            assertThat(node.send("GET", schema + query, "json", "", 422)).contains("sluice.schemas.origin=local");
        }
        assertThat(node.get(schema)).contains("Order");

        node.send("PATCH", "/v1/topics/" + topic, "json", origin.formatted("local"), 200);

        assertThat(each(page("value=schema"), "value")).containsExactly(PEN);
        assertThat(node.get(schema + "?topic=" + topic)).contains("Order");
    }

    @Test
    void aRegistryDecodesTheTopicsOfItsOwnOrigin() throws Exception {
        writeValues(List.of(PEN));

        for (String copy : List.of(topic, "_schemas")) {
            node.send("PATCH", "/v1/topics/" + copy, "json", "{'configs':{'sluice.schemas.origin':'followed'}}", 200);
        }

        assertThat(each(page("value=schema"), "value")).containsExactly(PEN);
    }

    @Test
    void aGrantSeesDecodedValuesAndPassesNoOthers() throws Exception {
        write(
                "value=schema",
                "[{'key':'a','value':%s},{'key':'b','valueBase64':'e30='},{'key':'c','value':%s}]".formatted(INK, PEN),
                200);
        String read = "{'topic':'" + topic + "','filter':'$.item != :i','parameters':{'i':'ink'},'value':'schema'}";
        String grant = node.post("/v1/grants", "{'subject':'ann','read':[" + read + "]}", 201)
                .get("grant")
                .asText();

        for (String path : List.of("/partitions/0/records?", "/stream?from=earliest&", "/stream?from=snapshot&")) {
            assertThat(getWith(grant, path + "limit=1&value=schema"))
                    .contains(PEN)
                    .doesNotContain(INK, "valueError");
            assertThat(getWith(grant, path + "limit=1&value=json")).contains("its encoding must be schema");
        }
    }

    private String getWith(String grant, String path) throws Exception {
        var request = HttpRequest.newBuilder(node.base.resolve("/v1/topics/" + topic + path))
                .header("Authorization", "Bearer " + grant);
        return result(node.http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()))
                .body();
    }

    @Test
    void anIdInAHeaderIsReadAndDoesNotSpoilACopy() throws Exception {
        String guid = Json.MAPPER
                .readTree(node.get("/subjects/" + topic + "-value/versions/1"))
                .get("guid")
                .asText();
        write(
                "",
                "{'valueBase64':'%s','headers':{'__value_schema_id':{'base64':'%s'}}}"
                        .formatted(base64("0670656ef001"), base64("01" + guid.replace("-", ""))),
                200);

        write("value=schema", page("value=schema").toString(), 200);

        assertThat(each(page("value=schema"), "value")).containsExactly(PEN, PEN);
    }

    @Test
    void theLatestVersionIsUsedUnlessAnIdIsGiven() throws Exception {
        int latest = register("AVRO", ORDER.formatted(",{'name':'note','type':'string','default':''}"));

        writeValues(List.of(PEN));
        write(
                "value=schema&value_schema=" + id,
                "[{'value':%s},{'value':%s,'valueSchema':%d}]".formatted(PEN, PEN, latest),
                200);

        assertThat(page("value=schema").findValues("valueSchema"))
                .extracting(JsonNode::asInt)
                .containsExactly(latest, id, latest);
    }

    @Test
    void whatCannotBeEncodedIsRefusedWithItsPlace() throws Exception {
        String wrong = "{'item':'pen','amount':true}";

        assertThat(write("body=values&value=schema", List.of(PEN, wrong).toString(), 422))
                .contains("value of record 1", "$.amount");
        assertThat(node.send(
                        "POST",
                        "/v1/topics/" + topic + "/records?body=values&value=schema",
                        "x-ndjson",
                        "\n" + wrong,
                        422))
                .contains("line 2", "$.amount");
        assertThat(write("key=schema", "{'key':1}", 422)).contains("subject " + topic + "-key");
        assertThat(write("value_schema=1", "{'value':'a'}", 400)).contains("value=schema");
        assertThat(write("value=json", "{'value':1,'valueSchema':1}", 400)).contains("value=schema");
        assertThatThrownBy(() -> produce(List.of(Record.of(topic, null, "{").withLatestValueSchema())))
                .hasMessageContaining("not valid JSON");
        assertThat(page("").get("end").asInt()).isZero();
    }

    @Test
    void aForeignIdIsDecodedOnlyOnceTheSubjectHasIt() throws Exception {
        newTopic(1, "");
        String path = "/v1/topics/" + topic + "/stream?value=schema";
        // Two subscribers make the node cache the batch.
        try (Stream<String> first = result(stream(path)).body();
                Stream<String> second = result(stream(path)).body()) {
            write("", stored(id, "0670656ef001"), 200);
            assertThat(first.filter(line -> line.contains("offset")).findFirst().orElseThrow())
                    .contains("has no schema with the id " + id);
            assertThat(second.anyMatch(line -> line.contains("valueError"))).isTrue();
            assertThat(write("value=schema&value_schema=" + id, "{'value':{}}", 422))
                    .contains("has no schema");

            register("AVRO", ORDER.formatted(""));

            assertThat(read(decoded().limit(1)))
                    .extracting(Record::valueAsString)
                    .containsExactly(PEN);
        }
    }

    @Test
    void aRecordNameStrategyAllowsTheSubjectOfTheRecord() throws Exception {
        newTopic(
                1,
                "'confluent.value.subject.name.strategy':'io.confluent.kafka.serializers.subject.TopicRecordNameStrategy'");
        String record = "{'value':" + PEN + "}";
        assertThat(write("value=schema", record, 422)).contains("give the id");
        assertThat(write("value=schema&value_schema=" + id, record, 422)).contains("naming strategy");
        assertThat(write("value=schema&value_schema=999999", record, 422)).contains("naming strategy");

        node.register(topic + "-Order", "AVRO", ORDER.formatted(""));

        write("value=schema&value_schema=" + id, record, 200);
        assertThat(each(page("value=schema"), "value")).containsExactly(PEN);
    }

    @Test
    void oneDecodingServesAllSubscribersAndTheirFilters() throws Exception {
        List<Stream<String>> streams = new ArrayList<>();
        for (int i = 0; i < 20; i++) {
            streams.add(result(stream("/v1/topics/" + topic + "/stream?value=schema&filter=$.amount%3E" + (100 + i)))
                    .body());
        }
        long before = node.metric("schemas_decoded_total");

        writeValues(Stream.concat(Collections.nCopies(1999, INK).stream(), Stream.of(PEN))
                .toList());

        assertThat(streams)
                .allSatisfy(lines -> assertThat(lines.filter(line -> line.contains("offset"))
                                .findFirst()
                                .orElseThrow())
                        .contains(PEN));
        assertThat(node.metric("schemas_decoded_total") - before).isEqualTo(2000);
        streams.forEach(Stream::close);
    }

    @Test
    void aSmallBatchThatExpandsIsDecodedOnlyAsFarAsItIsRead() throws Exception {
        newTopic(1, "");
        int nulls = register("AVRO", "{'type':'array','items':'null'}");
        // 100 million nulls, and then 1000 times 16,384.
        write("", stored(nulls, "8084af5f00"), 200);
        write("", Collections.nCopies(1000, stored(nulls, "80800200")).toString(), 200);
        long before = node.metric("schemas_decoded_total");

        List<Record> records = read(decoded().limit(3));

        assertThat(records.get(0).valueError().orElseThrow()).contains("sluice.schemas.decoded.max.bytes");
        assertThat(records.get(2).value()).hasSize(5 * 16_384 + 1);
        assertThat(page("value=schema&offset=1&max_bytes=200000").get("next").asInt())
                .isEqualTo(3);
        assertThat(node.metric("schemas_decoded_total") - before).isLessThan(30);
    }

    @Test
    void defaultsMayEnlargeARequestOnlyUpToTheLimit() throws Exception {
        register("AVRO", ORDER.formatted(",{'name':'note','type':'string','default':'" + "x".repeat(100_000) + "'}"));

        writeValues(Collections.nCopies(10, PEN));

        assertThat(write(
                        "body=values&value=schema", Collections.nCopies(11, PEN).toString(), 422))
                .contains("sluice.schemas.decoded.max.bytes");
    }

    @Test
    void theJavaClientKeepsEveryDigitAndMixesRecords() throws Exception {
        newTopic(1, "");
        int any = register("JSON", "{}");
        String value = json(
                "{'a':[9007199254740993,-123456789012345678901234,-1234567890123456789.012345,0.1,true,null],'é':'😀\\n'}");
        byte[] binary = {-1, 0};
        Record plain = Record.of(topic, binary, binary).withHeader("b", binary).withHeader("t", new byte[] {'x'});
        produce(List.of(Record.of(topic, "k", value).withLatestValueSchema(), plain));

        result(result(node.client.writer(topic)).commit(read(decoded().limit(2))));

        List<Record> records = read(decoded()
                .decodeKeys()
                .filter(json("value contains '😀' || headers.t"))
                .limit(4));
        assertThat(List.of(records.get(0), records.get(2))).allSatisfy(record -> {
            assertThat(record.valueAsString()).isEqualTo(value);
            assertThat(record.valueSchema()).hasValue(any);
            assertThat(record.keyError()).isPresent();
        });
        assertThat(List.of(records.get(1), records.get(3))).allSatisfy(record -> {
            assertThat(binary).isEqualTo(record.key()).isEqualTo(record.value()).isEqualTo(record.header("b"));
            assertThat(record.header("t")).containsExactly('x');
        });
    }

    @Test
    void aSnapshotDecodesALateSchemaAndTheKeyOfARemoval() throws Exception {
        newTopic(1, "");
        node.register(topic + "-key", "AVRO", "'int'");
        write("key=schema", "{'key':7,'valueBase64':'" + base64("00%08x0670656ef001".formatted(id)) + "'}", 200);
        String path = "/v1/topics/" + topic + "/stream?from=snapshot&key=schema&value=schema";
        try (Stream<String> early = result(stream(path)).body()) {
            assertThat(early.filter(line -> line.contains("keySchema"))
                            .findFirst()
                            .orElseThrow())
                    .contains("valueError");
        }

        register("AVRO", ORDER.formatted(""));

        try (Stream<String> late =
                result(stream(path + "&filter=$.amount%3D%3D120")).body()) {
            var records = late.filter(line -> line.contains("\"key")).iterator();
            assertThat(records.next()).contains(PEN);
            write("key=schema&value=schema", "{'key':7,'value':" + INK + "}", 200);
            assertThat(records.next())
                    .contains(json("'key':7"), "removed")
                    .doesNotContain("ink", "valueSchema", "Error");
        }
    }

    @Test
    void protobufReachesTheWorkersOfAQueue() throws Exception {
        newTopic(1, "");
        int proto = register("PROTOBUF", "syntax = 'proto3'; message Order { string item = 1; int64 amount = 2; }");
        createQueue();

        produce(Collections.nCopies(3, Record.of(topic, null, PEN).withValueSchema(proto)));

        assertThat(each(
                        node.post(
                                "/v1/queues/" + topic + "/lease?value=schema",
                                "{'topics':['" + topic + "'],'wait':30000}",
                                200),
                        "value"))
                .containsExactly(PEN);
        result(node.client
                .queue(topic, decoded().limit(1))
                .forEach(job -> assertThat(job.record().valueAsString()).isEqualTo(PEN)));
        try (Stream<String> events = result(stream("/v1/queues/" + topic + "/stream?value=schema&topics=" + topic))
                .body()) {
            assertThat(events.filter(line -> line.startsWith("data"))
                            .findFirst()
                            .orElseThrow())
                    .contains(PEN);
        }
    }

    @Test
    void producersLearnWhyTheBrokerRefusedARecord() throws Exception {
        newTopic(2, "'confluent.value.schema.validation':'true'");
        String reason = "It does not begin with the id of a schema";

        assertThat(write("", "[{'partition':0},{'partition':1,'value':'hi'}]", 422))
                .contains("partition 1", reason);
        assertThat(node.post("/v1/transactions", "{'records':[{'topic':'" + topic + "','value':'hi'}]}", 422)
                        .toString())
                .contains(reason);
        assertThatThrownBy(() -> produce(List.of(Record.of(topic, null, "hi")))).hasMessageContaining(reason);
    }

    @Test
    void javaScriptWritesInOrderAndReadsInAGroup(@TempDir Path folder) throws Exception {
        Requirement.NODE.check();
        Files.writeString(folder.resolve("sluice.mjs"), node.get("/sluice.js"));
        Files.writeString(folder.resolve("test.mjs"), """
                import { subscribe, produce } from './sluice.mjs';
                const [base, topic] = process.argv.slice(2);
                await produce(base, topic, [{ value: { item: 'ink', amount: '9007199254740993' } }], { query: { value: 'schema' } });
                const socket = new WebSocket(base.replace('http', 'ws') + '/v1/produce', 'sluice.v1.json');
                await new Promise((open) => { socket.onopen = open; });
                for (const [value, v] of [['schema', { item: 'pen', amount: 120 }], ['utf8', 'hi']]) {
                  socket.send(JSON.stringify({ type: 'produce', id: value, topic, value, records: [{ v }] }));
                }
                const from = { group: topic, otherwise: 'earliest' };
                for await (const record of subscribe(base, { topic, from, value: 'schema', limit: 3 })) {
                  console.log(`${record.value.amount ?? record.value} ${record.valueSchema ?? record.valueError}`);
                }
                process.exit();
                """);

        Process script = new ProcessBuilder("node", "--no-warnings", "test.mjs", node.base.toString(), topic)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();

        try {
            assertThat(result(script.onExit())
                            .inputReader(StandardCharsets.UTF_8)
                            .lines())
                    .containsExactly(
                            "9007199254740993 " + id, "120 " + id, "104,105 It does not begin with the id of a schema");
        } finally {
            script.destroyForcibly();
        }
    }
}
