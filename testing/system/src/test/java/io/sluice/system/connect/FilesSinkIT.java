/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.clients.Command;
import io.sluice.testing.SeaweedFs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The sink for plain files, on a node without plugins. Its files are read with curl and zcat. */
@Tag("connect")
class FilesSinkIT {
    private static final int RECORDS = 6_000;
    private static final long HOUR_MS = 3_600_000;
    private static final String BYTES = "org.apache.kafka.connect.converters.ByteArrayConverter";

    private static SeaweedFs s3;
    private static ConnectNode node;
    private static KafkaProducer<byte[], byte[]> producer;

    @BeforeAll
    static void start(@TempDir Path data, @TempDir Path storage) throws IOException {
        s3 = new SeaweedFs(storage);
        node = ConnectNode.start(
                data,
                Map.of(
                        "sluice.connect.java.options", JvmOptions.CONNECT + " -Daws.disableEc2Metadata=true",
                        "group.min.session.timeout.ms", "1000",
                        "sluice.connect.worker.scheduled.rebalance.max.delay.ms", "0",
                        "sluice.connect.worker.session.timeout.ms", "4000",
                        "sluice.connect.worker.heartbeat.interval.ms", "500",
                        "sluice.connect.worker.consumer.session.timeout.ms", "4000",
                        "sluice.connect.worker.consumer.heartbeat.interval.ms", "500"));
        producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", node.bootstrap()), new ByteArraySerializer(), new ByteArraySerializer());
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable started : Arrays.<AutoCloseable>asList(producer, node, s3)) {
            if (started != null) {
                started.close();
            }
        }
    }

    @Test
    void eachRecordIsInTheBucketOnceAfterAKill() {
        // Given
        createTopic("orders", 3);
        sendOrders(0, RECORDS / 2);
        ConnectNode.command("connect", "create", "lake", "--topics", "orders", "--bootstrap", node.bootstrap())
                .with("--to", "s3://" + SeaweedFs.ACCESS_KEY + "@" + SeaweedFs.BUCKET + "/raw/v1")
                .with("s3.endpoint=" + s3.endpoint(), "s3.path.style=true")
                .with("flush.interval.ms=500", "buffer.bytes=50000", "tasks.max=2")
                .run(SeaweedFs.SECRET_KEY + "\n");
        await().until(() -> !filesInBucket().isEmpty());
        sendOrders(RECORDS / 2, RECORDS - 3);

        // When
        ProcessHandle worker = node.worker().orElseThrow();
        worker.destroyForcibly();
        await().until(() -> ConnectNode.hasEnded(worker));
        sendOrders(RECORDS - 3, RECORDS);

        // Then
        List<Integer> orders = await().pollInterval(Duration.ofSeconds(1))
                .until(FilesSinkIT::ordersInBucket, stored -> Set.copyOf(stored).size() == RECORDS);
        assertThat(orders).isEqualTo(IntStream.range(0, RECORDS).boxed().toList());
        assertThat(node.get("/connect/connectors/lake").ok() + node.workerLog())
                .doesNotContain(SeaweedFs.SECRET_KEY, SeaweedFs.ACCESS_KEY);
    }

    @Test
    void validationNamesWrongKeys() {
        Map<String, String> settings = settings("wrong", "s3://" + SeaweedFs.BUCKET);
        settings.putAll(Map.of("s3.endpoint", s3.endpoint(), "s3.path.style", "true"));
        settings.putAll(Map.of("s3.access.key", SeaweedFs.ACCESS_KEY, "s3.secret.key", "not-the-secret"));

        assertThat(refusal(settings))
                .contains("Check s3.access.key and s3.secret.key")
                .doesNotContain("not-the-secret");
    }

    @Test
    void validationNamesUnknownAndMissingSettings(@TempDir Path folder) {
        Map<String, String> settings = settings("wrong", folder.toUri().toString());
        settings.put("s3.part.size", "1");
        settings.remove("header.converter");

        assertThat(refusal(settings)).contains("no setting s3.part.size", "Set header.converter");
    }

    @Test
    void avroBecomesJsonInAFolder(@TempDir Path folder) {
        createTopic("stock", 1);
        String schema = """
                {"type": "record", "name": "Stock", "fields": [{"name": "quantity", "type": "long"}]}""";
        int id = node.send("POST", "/subjects/stock-value/versions", Map.of("schema", schema))
                .ok()
                .path("id")
                .asInt();
        var record =
                new ProducerRecord<byte[], byte[]>("stock", 0, HOUR_MS, null, new byte[] {0, 0, 0, 0, (byte) id, 18});
        record.headers().add("agent", "007".getBytes(UTF_8));
        var unused = producer.send(record);

        ConnectNode.command("connect", "create", "stock", "--topics", "stock", "--bootstrap", node.bootstrap())
                .with("--to", "file://" + folder, "--format", "avro", "flush.interval.ms=100")
                .run("");

        Path file = folder.resolve("stock/dt=1970-01-01/hour=01/0-00000000000000000000.jsonl.gz");
        await().until(() -> Files.exists(file));
        delete("stock");
        assertThat(Command.of("zcat", file.toString()).run("")).containsExactly("""
                {"topic":"stock","partition":0,"offset":0,"timestamp":3600000,"key":null,"value":{"quantity":9},\
                "headers":[{"key":"agent","value":"007"}]}""");
    }

    @Test
    void aTopicThatIsCreatedAgainFailsTheTask(@TempDir Path folder) {
        createTopic("again", 1);
        node.create("again", settings("again", folder.toUri().toString()));
        await().until(() -> Files.exists(folder.resolve("again/_checkpoint-0")));

        node.send("DELETE", "/v1/topics/again", null).ok();
        createTopic("again", 1);

        await().untilAsserted(() -> assertThat(
                        node.get("/connect/connectors/again/status").body())
                .contains("FAILED", "The topic again was created again"));
        delete("again");
    }

    private static Map<String, String> settings(String topic, String url) {
        Map<String, String> settings = new HashMap<>();
        settings.putAll(Map.of("connector.class", "FilesSink", "topics", topic, "connection.url", url));
        settings.put("flush.interval.ms", "100");
        settings.put("consumer.override.allow.auto.create.topics", "false");
        List.of("key", "value", "header").forEach(part -> settings.put(part + ".converter", BYTES));
        return settings;
    }

    private static String refusal(Map<String, String> settings) {
        return await().until(
                        () -> node.send("PUT", "/connect/connectors/wrong/config", settings),
                        response -> response.status() != 503)
                .body();
    }

    private static void delete(String connector) {
        await().until(() ->
                node.send("DELETE", "/connect/connectors/" + connector, null).status() == 204);
    }

    private static void createTopic(String name, int partitions) {
        node.send("POST", "/v1/topics", Map.of("name", name, "partitions", partitions))
                .ok();
    }

    private static void sendOrders(int from, int to) {
        for (int id = from; id < to; id++) {
            byte[] value = ("{\"id\":" + id + "}").getBytes(UTF_8);
            var unused = producer.send(new ProducerRecord<>("orders", id % 3, id % 2 * HOUR_MS, null, value));
        }
        producer.flush();
    }

    private static List<Integer> ordersInBucket() {
        List<String> lines = curl("| zcat", filesInBucket());
        return find("\"value\":\\{\"id\":(\\d+)}", lines)
                .map(Integer::valueOf)
                .sorted()
                .toList();
    }

    private static List<String> filesInBucket() {
        return find("<Key>(raw/v1/orders/[^<]*\\.jsonl\\.gz)</Key>", curl("", List.of("?list-type=2")))
                .map(key -> "/" + key.replace("=", "%3D"))
                .toList();
    }

    private static Stream<String> find(String pattern, List<String> lines) {
        return Pattern.compile(pattern)
                .matcher(String.join("\n", lines))
                .results()
                .map(match -> match.group(1));
    }

    private static List<String> curl(String pipe, List<String> paths) {
        return Command.of("sh", "-c", "curl \"$@\" " + pipe, "sh", "-fsS", "--noproxy", "127.0.0.1")
                .with("--aws-sigv4", "aws:amz:us-east-1:s3", "-H", "x-amz-content-sha256: UNSIGNED-PAYLOAD")
                .with("--user", SeaweedFs.ACCESS_KEY + ":" + SeaweedFs.SECRET_KEY)
                .with(paths.stream()
                        .map(path -> s3.endpoint() + "/" + SeaweedFs.BUCKET + path)
                        .toArray(String[]::new))
                .run("");
    }
}
