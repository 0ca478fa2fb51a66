/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static io.sluice.server.http.Rest.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.log.LogView;
import io.sluice.testing.LiveFiles;
import io.sluice.testing.LogLines;
import io.sluice.testing.node.Readiness;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads records that are only in the object store, in every way. The first node leads them; the second asks it. */
@Tag("slow")
class TieredReadersIT {
    private static final Rest REST = new Rest();
    private static final List<String> FOUR = List.of("a", "b", "c", "d");
    private static final ExecutorService THREADS = Executors.newCachedThreadPool();

    @TempDir
    static Path data;

    private static Path store;
    private static List<SluiceBroker> brokers;
    private static SluiceBroker leader;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        store = Files.createDirectory(data.resolve("store"));
        brokers = ThreeBrokers.start(
                data,
                (builder, index) -> builder.config("sluice.tier.store", store.toString())
                        .config("sluice.tier.upload.ms", "1")
                        .config("log.retention.check.interval.ms", "100")
                        .config("group.share.min.heartbeat.interval.ms", "200")
                        .config("group.share.heartbeat.interval.ms", "200")
                        .config("sluice.http.request.timeout.ms", "2000"));
        leader = brokers.get(0);
        admin = Admin.create(Map.of("bootstrap.servers", leader.bootstrap()));
    }

    @AfterAll
    static void stop() {
        THREADS.shutdownNow();
        admin.close();
        ThreeBrokers.stop(brokers);
    }

    @Test
    void transactionsThatSpanObjectsAreReadInBothIsolationLevels() throws Exception {
        topic("ledger");
        try (var first = producer(Map.of("transactional.id", "first"));
                var second = producer(Map.of("transactional.id", "second"))) {
            for (var producer : List.of(first, second)) {
                producer.initTransactions();
                producer.beginTransaction();
            }
            write(first, "ledger", "aborted 1", 1_000);
            write(second, "ledger", "kept 1", 2_000);
            write(first, "ledger", "aborted 2", 3_000);
            write(second, "ledger", "kept 2", 4_000);
            first.abortTransaction();
            second.commitTransaction();
        }
        awaitEvicted("ledger", 6);
        List<String> kept = List.of("kept 1", "kept 2");
        List<String> all = List.of("aborted 1", "kept 1", "aborted 2", "kept 2");

        for (Isolation isolation : Isolation.values()) {
            List<String> expected = isolation == Isolation.READ_COMMITTED ? kept : all;
            for (SluiceBroker broker : List.of(brokers.get(1), leader)) {
                assertThat(new Readers(REST, broker, "ledger", isolation).all(expected.size()))
                        .allSatisfy((way, read) ->
                                assertThat(read).as("%s, %s", way, isolation).isEqualTo(expected));
            }
            assertThat(consume("ledger", isolation, expected.size())).isEqualTo(expected);
        }
        assertThat(segments("ledger")).hasSizeGreaterThanOrEqualTo(4);
        group("sharing", "earliest");
        assertThat(share("sharing", "ledger", kept.size())).isEqualTo(kept);
    }

    @Test
    void timesAndBoundariesAreFound() throws Exception {
        tiered("times");

        assertThat(offset("times", OffsetSpec.forTimestamp(2_500))).isEqualTo(2);
        assertThat(offset("times", OffsetSpec.maxTimestamp())).isEqualTo(3);
        assertThat(offset("times", OffsetSpec.earliest())).isZero();
        assertThat(offset("times", OffsetSpec.earliestLocal())).isEqualTo(4);
        assertThat(offset("times", OffsetSpec.latestTiered())).isEqualTo(3);
        assertThat(offset("times", OffsetSpec.earliestPendingUpload())).isEqualTo(4);
        assertThat(REST.get(leader, records("times", "timestamp:1500")).findValuesAsText("value"))
                .startsWith("b");
        assertThat(REST.send(brokers.get(1), "GET", "/v1/topics/times/stream?limit=1&from=timestamp:500", null)
                        .body())
                .contains("\"value\":\"a\"");
    }

    @Test
    void aNamedProducerFindsItsRecordsInTheStore() throws Exception {
        topic("named");
        for (int sequence = 0; sequence < 7; sequence++) {
            writeNamed(sequence);
        }
        awaitEvicted("named", 7);

        JsonNode repeated = writeNamed(0);

        assertThat(repeated.findValuesAsText("offset")).containsExactly("0");
        assertThat(view("named").logEndOffset()).isEqualTo(7);
    }

    private static JsonNode writeNamed(int sequence) throws Exception {
        String path = "/v1/topics/named/records?producer=p&sequence=" + sequence;
        return REST.ask(leader, "POST", path, "[{\"value\":\"v" + sequence + "\"}]", 200);
    }

    @ParameterizedTest
    @ValueSource(strings = {"damaged", "missing"})
    void aBadObjectIsAnErrorAndNoGap(String topic) throws Exception {
        tiered(topic);
        group(topic, "earliest");
        Path object = segments(topic).get(0);
        if (topic.equals("missing")) {
            Files.delete(object);
        } else {
            byte[] bytes = Files.readAllBytes(object);
            bytes[30] ^= 1;
            Files.write(object, bytes);
        }

        try (LogLines log = new LogLines("io.sluice")) {
            assertThat(REST.ask(leader, "GET", records(topic, "0"), null, 500)
                            .path("detail")
                            .asText())
                    .contains(object.getFileName().toString(), "is " + topic);
            for (SluiceBroker broker : brokers.subList(0, 2)) {
                assertThatThrownBy(new Readers(REST, broker, topic, Isolation.READ_COMMITTED).publisher(1)::get)
                        .cause()
                        .isInstanceOfSatisfying(
                                SubscriptionException.class,
                                failure ->
                                        assertThat(failure.code()).isEqualTo(SubscriptionException.Code.READ_FAILED));
            }
            assertThat(lease(topic, topic, 30_000).body()).contains("damaged or missing");
            assertThat(log.containing("ould not read")).isEmpty();
        }
        assertThat(REST.get(leader, records(topic, "1")).findValuesAsText("value"))
                .startsWith("b");
    }

    @Test
    void readersWaitWhileTheStoreIsAwayAndThenContinue() throws Exception {
        tiered("away");
        group("waiting", "earliest");
        group("recent", "by_duration:P100000D");
        Map<String, Future<List<String>>> readers = new HashMap<>();
        Path elsewhere = Files.move(store, data.resolve("elsewhere"));
        try {
            for (SluiceBroker broker : brokers.subList(0, 2)) {
                readers.put(
                        "publisher at " + broker.port(),
                        new Readers(REST, broker, "away", Isolation.READ_COMMITTED).publisher(4));
            }
            readers.put("consumer", THREADS.submit(() -> consume("away", Isolation.READ_COMMITTED, 4)));
            readers.put("share group", THREADS.submit(() -> share("recent", "away", 4)));

            assertThat(REST.ask(leader, "GET", records("away", "0"), null, 503)
                            .path("type")
                            .asText())
                    .endsWith("store-unavailable");
            assertThat(lease("waiting", "away", 500).body()).contains("\"records\":[]");
            assertThat(readers)
                    .allSatisfy((way, read) -> assertThat(read).as(way).isNotDone());
        } finally {
            Files.move(elsewhere, store);
        }

        for (var reader : readers.entrySet()) {
            assertThat(reader.getValue().get()).as(reader.getKey()).isEqualTo(FOUR);
        }
        assertThat(lease("waiting", "away", 30_000).body()).contains("\"value\":\"a\"", "\"count\":1,");
    }

    @Test
    void aQueueThatHasAStartOffsetDoesNotNeedTheStoreForItsResetPolicy() throws Exception {
        tiered("live");
        group("started", "by_duration:P100000D");
        admin.alterShareGroupOffsets("started", Map.of(new TopicPartition("live", 0), 4L))
                .all()
                .get();
        Path elsewhere = Files.move(store, data.resolve("elsewhere"));
        try {
            REST.ask(leader, "POST", "/v1/topics/live/records", "[{\"value\":\"e\"}]", 200);

            assertThat(lease("started", "live", 30_000).body()).contains("\"value\":\"e\"");
        } finally {
            Files.move(elsewhere, store);
        }
    }

    /** One replica on the first node. Each record with a later time begins a segment. */
    private static void topic(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, List.of(1)))
                        .configs(
                                Map.of("remote.storage.enable", "true", "local.retention.ms", "1", "segment.ms", "1"))))
                .all()
                .get();
        Readiness.awaitTopic(brokers.stream().map(each -> each.broker().node()).toList(), name);
    }

    /** Four records with the times 1000 to 4000, each in its own object and none on disk. */
    private static void tiered(String name) throws Exception {
        topic(name);
        try (var producer = producer(Map.of())) {
            for (int i = 0; i < FOUR.size(); i++) {
                write(producer, name, FOUR.get(i), 1_000L * (i + 1));
            }
        }
        awaitEvicted(name, FOUR.size());
    }

    private static void awaitEvicted(String topic, long end) {
        await("the records of " + topic + " have left the disk")
                .until(() -> view(topic).localStartOffset() == end);
    }

    private static LogView view(String topic) {
        return leader.broker().node().leader(id(topic), 0).view();
    }

    private static UUID id(String topic) {
        return leader.broker().node().metadata().topic(topic).orElseThrow().id();
    }

    private static List<Path> segments(String topic) {
        return LiveFiles.below(store).stream()
                .filter(file -> file.toString().matches(".*" + id(topic) + ".*\\.segment"))
                .toList();
    }

    private static String records(String topic, String offset) {
        return "/v1/topics/" + topic + "/partitions/0/records?offset=" + offset;
    }

    private static long offset(String topic, OffsetSpec spec) throws Exception {
        TopicPartition partition = new TopicPartition(topic, 0);
        return admin.listOffsets(Map.of(partition, spec))
                .partitionResult(partition)
                .get()
                .offset();
    }

    private static void group(String name, String reset) throws Exception {
        String configs = "{\"share.auto.offset.reset\":\"" + reset + "\",\"share.isolation.level\":\"read_committed\"}";
        REST.ask(leader, "PATCH", "/v1/queues/" + name, "{\"configs\":" + configs + "}", 200);
    }

    private static HttpResponse<String> lease(String group, String topic, int waitMs) throws Exception {
        return REST.send(
                brokers.get(1),
                "POST",
                "/v1/queues/" + group + "/lease",
                "{\"topics\":[\"" + topic + "\"],\"wait\":" + waitMs + "}");
    }

    private static Map<String, Object> settings(Map<String, Object> own) {
        Map<String, Object> all = new HashMap<>(own);
        all.put("bootstrap.servers", leader.bootstrap());
        return all;
    }

    private static KafkaProducer<String, String> producer(Map<String, Object> own) {
        return new KafkaProducer<>(settings(own), new StringSerializer(), new StringSerializer());
    }

    private static void write(KafkaProducer<String, String> producer, String topic, String value, long timestampMs)
            throws Exception {
        producer.send(new ProducerRecord<>(topic, 0, timestampMs, null, value)).get();
    }

    private static List<String> consume(String topic, Isolation isolation, int count) {
        Map<String, Object> own =
                Map.of("isolation.level", isolation.name().toLowerCase(Locale.ROOT), "auto.offset.reset", "none");
        try (var consumer = new KafkaConsumer<>(settings(own), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seek(new TopicPartition(topic, 0), 0);
            return poll(consumer::poll, count);
        }
    }

    private static List<String> share(String group, String topic, int count) {
        try (var consumer = new KafkaShareConsumer<>(
                settings(Map.of("group.id", group)), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            return poll(consumer::poll, count);
        }
    }

    private static List<String> poll(Function<Duration, ConsumerRecords<String, String>> consumer, int count) {
        List<String> values = new ArrayList<>();
        await(count + " records are consumed").pollInSameThread().until(() -> {
            for (ConsumerRecord<String, String> record : consumer.apply(Duration.ofMillis(100))) {
                assertThat(record.deliveryCount().orElse((short) 1)).isOne();
                values.add(record.value());
            }
            return values.size() >= count;
        });
        return values;
    }
}
