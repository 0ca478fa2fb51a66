/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cluster.metadata.Controller.NewPartitions;
import io.sluice.http.testing.Web;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.producer.ProducerStates;
import io.sluice.testing.Seed;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A named producer that restarts. Each test has its own topic. */
@Tag("slow")
class NamedProducerIT {
    private static final Map<String, String> SETTINGS =
            Map.of("log.cleaner.backoff.ms", "50", "sluice.producers.max.per.partition", "1");

    @TempDir
    private static Path data;

    private static Web web;
    private static int topics;

    private String topic;

    @BeforeAll
    static void start() throws Exception {
        web = Web.start(data, SETTINGS);
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    @BeforeEach
    void nameTheTopic() {
        topic = "sales-" + topics++;
    }

    private void create(int partitions, String configs) throws Exception {
        String body = "{'name': '%s', 'partitions': %d, 'configs': {%s}}".formatted(topic, partitions, configs);
        json(web.send("POST", "/v1/topics", body.replace('\'', '"')), 201);
    }

    private HttpResponse<String> post(String query, List<String> records) throws Exception {
        return web.send(
                "POST",
                "/v1/topics/" + topic + "/records" + query,
                records.toString().replace('\'', '"'));
    }

    private HttpResponse<String> send(long sequence, List<String> records) throws Exception {
        return post("?producer=till&sequence=" + sequence, records);
    }

    private HttpResponse<String> send(long sequence, String... records) throws Exception {
        return send(sequence, List.of(records));
    }

    private static String record(int partition, String value) {
        return "{'partition': " + partition + ", 'value': '" + value + "'}";
    }

    private HttpResponse<String> position(long from) throws Exception {
        return web.get("/v1/topics/" + topic + "/producer?name=till&from=" + from);
    }

    private List<JsonNode> stored(int partition) throws Exception {
        String path = "/v1/topics/" + topic + "/partitions/" + partition + "/records?offset=";
        List<JsonNode> records = new ArrayList<>();
        long next = 0;
        JsonNode page;
        do {
            page = json(web.get(path + next), 200);
            page.path("records").forEach(records::add);
            next = page.path("next").asLong();
        } while (next < page.path("end").asLong());
        return records;
    }

    private List<String> values(int partition) throws Exception {
        return stored(partition).stream()
                .map(record -> record.path("value").asText())
                .toList();
    }

    /** As an earlier version writes a request, and as a failover leaves it: the last record has no batch of its own. */
    private void writeOneBatch(int partition, int sequence, String... values) throws Exception {
        byte[] hash = MessageDigest.getInstance("SHA-256").digest("sluice producer till".getBytes(UTF_8));
        long id = ProducerStates.FIRST_NAMED_ID | (ByteBuffer.wrap(hash).getLong() >>> 2);
        BatchBuilder batch = BatchBuilder.create().producer(id, (short) 0, sequence);
        for (String value : values) {
            batch.add(5, null, value.getBytes(UTF_8));
        }
        json(
                web.send(web.request("/v1/topics/" + topic + "/partitions/" + partition + "/batches")
                        .header("Content-Type", "application/vnd.sluice.batches")
                        .POST(BodyPublishers.ofByteArray(batch.build().array()))),
                200);
    }

    private void grow(int partitions) throws Exception {
        web.node
                .controller()
                .createPartitions(List.of(new NewPartitions(topic, partitions, List.of())), false, 90_000)
                .toCompletableFuture()
                .join();
        String last = "/v1/topics/" + topic + "/partitions/" + (partitions - 1) + "/records?offset=0";
        await().until(() -> web.get(last).statusCode() == 200 && position(0).statusCode() == 200);
    }

    private static String refusal(HttpResponse<String> response) throws Exception {
        return problem(response, 409, "out-of-order").path("detail").asText();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "1 | 0 | \"\"",
                "3 | 0 | \"\"",
                "4 | 1000 | 'max.message.bytes': 400",
                "2 | 4294967200 | 'compression.type': 'gzip', 'message.timestamp.type': 'LogAppendTime'"
            })
    void runsThatCutTheirRecordsDifferentlyWriteEachOnce(int partitions, long first, String configs) throws Exception {
        // Given
        Random random = new Random(Seed.get() + partitions);
        create(partitions, configs);
        List<String> records = IntStream.range(0, 300)
                .mapToObj(i -> "{%s'value': '%d', 'timestamp': %d}"
                        .formatted(random.nextInt(5) == 0 ? "" : "'key': 'k" + random.nextInt(9) + "', ", i, 1000 + i))
                .toList();
        Map<String, String> told = new HashMap<>();

        // When: each run starts somewhere in what is written, and gets further
        for (int end = 60; end <= records.size(); end += 60) {
            int from = end == 300 ? 0 : random.nextInt(end - 59);
            while (from < end) {
                int to = Math.min(end, from + 1 + random.nextInt(random.nextBoolean() ? 4 : 50));
                for (JsonNode result :
                        json(send(first + from, records.subList(from, to)), 200).path("results")) {
                    String place = result.path("partition") + "@" + result.path("offset");
                    String before = told.put(Integer.toString(from++), place);
                    assertThat(result.has("duplicate") ? place : null).isEqualTo(before);
                }
                if (random.nextInt(3) == 0) {
                    json(post("", Collections.nCopies(40, record(random.nextInt(partitions), "other"))), 200);
                }
            }
            assertThat(json(position(first), 200).path("next").asLong()).isEqualTo(first + end);
        }

        // Then
        Map<String, String> found = new HashMap<>();
        for (int partition = 0; partition < partitions; partition++) {
            for (JsonNode record : stored(partition)) {
                String value = record.path("value").asText();
                if (!value.equals("other")) {
                    assertThat(found.put(value, partition + "@" + record.path("offset")))
                            .as("another copy of %s", value)
                            .isNull();
                }
            }
        }
        assertThat(found).hasSize(records.size()).isEqualTo(told);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'key': 'k', 'value': 'tuesday'",
                "'key': 'other', 'value': 'monday'",
                "'value': 'monday'",
                "'key': 'k', 'value': 'monday', 'headers': {'h': 'x'}",
                "'key': 'k', 'value': 'monday', 'timestamp': 6"
            })
    void anotherRecordUnderAUsedNumberIsRefused(String other) throws Exception {
        create(1, "");
        json(send(0, "{'key': 'k', 'value': 'monday', 'timestamp': 5}"), 200);

        assertThat(refusal(send(0, "{" + other + "}", record(0, "behind it")))).contains("other records");

        assertThat(values(0)).containsExactly("monday");
    }

    @Test
    void aRecordFarBackIsStillCompared() throws Exception {
        create(2, "");
        json(send(0, record(0, "a"), record(1, "b"), record(0, "c"), record(0, "d"), record(0, "e")), 200);
        for (int sequence = 5; sequence < 12; sequence++) {
            json(post("", Collections.nCopies(2_000, record(0, "other"))), 200);
            json(send(sequence, record(0, "later")), 200);
        }

        assertThat(json(send(2, record(0, "c")), 200).at("/results/0/offset").asLong())
                .isEqualTo(1);
        assertThat(refusal(send(2, record(0, "new")))).contains("other records");
    }

    @Test
    void equalRecordsAreCountedByTheirNumbers() throws Exception {
        create(2, "");
        List<String> ticks =
                IntStream.range(0, 20).mapToObj(i -> record(i % 2, "tick")).toList();
        json(send(0, ticks.subList(0, 14)), 200);

        json(send(4, ticks.subList(4, 7)), 200);
        json(send(7, ticks.subList(7, 20)), 200);

        assertThat(values(0)).hasSize(10);
        assertThat(values(1)).hasSize(10);
    }

    @Test
    void aRequestThatReachedOnlySomePartitionsIsCompletedAfterARestartOfTheBroker() throws Exception {
        // Given: partition 1 has refused its part of the last request
        create(2, "'max.message.bytes': 400");
        json(send(0, record(0, "a"), record(1, "b")), 200);
        problem(send(2, record(0, "c"), record(1, "x".repeat(500)), record(0, "e")), 413, "too-large");
        web.close();
        web = Web.start(data, SETTINGS);

        // When
        JsonNode position = json(await().until(() -> position(0), answer -> answer.statusCode() != 503), 200);
        json(send(2, record(0, "c"), record(1, "d")), 200);
        json(send(4, record(0, "e"), record(1, "f")), 200);

        // Then
        assertThat(position.path("next").asLong()).isEqualTo(5);
        assertThat(position.path("resend").asLong()).isEqualTo(2);
        assertThat(values(0)).containsExactly("a", "c", "e");
        assertThat(values(1)).containsExactly("b", "d", "f");
    }

    @Test
    void deletedRecordsCannotBeComparedButTheProducerCanContinue() throws Exception {
        create(1, "");
        json(send(0, record(0, "a"), record(0, "b")), 200);

        json(web.send("POST", "/v1/topics/" + topic + "/purge", "{\"before\": \"latest\"}"), 200);

        assertThat(refusal(send(0, record(0, "a")))).contains("deleted");
        assertThat(refusal(send(1, record(0, "new")))).contains("deleted");
        assertThat(json(position(0), 200).path("next").asLong()).isEqualTo(2);
    }

    @Test
    void theRetryOfAProducerThatNeverRestartsNeedsNoRecordToCompare() throws Exception {
        create(1, "");
        String query = "?producer=sluice-single-run-1&sequence=0";
        List<String> records = List.of(record(0, "a"), record(0, "b"));
        json(post(query, records), 200);

        json(web.send("POST", "/v1/topics/" + topic + "/purge", "{\"before\": \"latest\"}"), 200);

        JsonNode again = json(post(query, records), 200).at("/results/1");
        assertThat(again.path("duplicate").asBoolean()).isTrue();
        assertThat(again.path("offset").asLong()).isEqualTo(1);
    }

    @Test
    void compactedRecordsCannotBeCompared() throws Exception {
        create(1, "'cleanup.policy': 'compact', 'segment.ms': 1, 'min.cleanable.dirty.ratio': 0");
        String old = "{'key': 'a', 'value': 'old'}";
        String kept = "{'key': 'b', 'value': 'kept'}";
        json(send(0, old, kept, "{'key': 'a', 'value': 'new'}"), 200);

        await().until(() -> {
            json(post("", List.of("{'key': 'z', 'value': 'rolls the segment'}")), 200);
            return !values(0).contains("old");
        });

        assertThat(refusal(send(0, old))).contains("deleted");
        assertThat(json(send(1, kept), 200).at("/results/0/offset").asLong()).isEqualTo(1);
    }

    @Test
    void ofAnEarlierVersionsLastBatchOnlyAWholeRepeatIsRecognised() throws Exception {
        // Given: the numbers 0, 2 and 4 in one batch, which says only that it has three records from 0 on
        create(2, "");
        writeOneBatch(0, 0, "a", "b", "c");
        List<String> records = new ArrayList<>();
        for (String value : List.of("a", "b", "c")) {
            records.addAll(List.of(record(0, value), record(1, value)));
        }
        assertThat(refusal(position(0))).contains("earlier version");
        assertThat(refusal(send(0, records.subList(0, 3)))).contains("earlier version");

        // When
        json(send(0, records), 200);
        json(send(6, record(0, "d")), 200);

        // Then
        assertThat(values(0)).containsExactly("a", "b", "c", "d");
        assertThat(values(1)).containsExactly("a", "b", "c");
        assertThat(json(position(0), 200).path("next").asLong()).isEqualTo(7);
    }

    @Test
    void aRestartInsideALastBatchWithGapsIsRefused() throws Exception {
        // Given: the numbers 0, 2, 4 and 6 in one batch, and those between in another
        create(2, "");
        writeOneBatch(0, 0, "a", "c", "e", "g");
        writeOneBatch(1, 1, "b", "d", "f");

        // When, then
        assertThat(refusal(send(4, record(0, "e")))).contains("contains number 0");
        assertThat(refusal(send(5, record(1, "f"), record(0, "g"), record(0, "h"))))
                .contains("earlier version");
        json(send(7, record(0, "h"), record(1, "i")), 200);
        assertThat(values(0)).containsExactly("a", "c", "e", "g", "h");
        assertThat(values(1)).containsExactly("b", "d", "f", "i");
    }

    @Test
    void aProducerThatSendsEqualRecordsContinuesAfterAnEarlierVersionsBatch() throws Exception {
        create(2, "");
        writeOneBatch(0, 0, "tick", "tick");
        writeOneBatch(1, 1, "tick", "tick");

        json(send(4, record(0, "tick"), record(1, "tick")), 200);

        assertThat(values(0)).hasSize(3);
    }

    @Test
    void aProducerThatUsesOnePartitionContinuesAfterAnEarlierVersionsBatch() throws Exception {
        create(2, "");
        writeOneBatch(0, 0, "on", "off");

        json(send(2, record(0, "off")), 200);

        assertThat(values(0)).containsExactly("on", "off", "off");
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 3"})
    void recordsThatGoElsewhereAfterPartitionsWereAddedAreNotWrittenAgain(int before, int after) throws Exception {
        // Given
        create(before, "");
        List<String> records = IntStream.range(0, 16)
                .mapToObj(i -> "{'key': 'k" + i + "', 'value': '" + i + "'}")
                .toList();
        json(send(0, records.subList(0, 12)), 200);
        grow(after);

        // When
        List<String> answers = new ArrayList<>();
        for (int sequence = 0; sequence < 12; sequence++) {
            answers.add(send(sequence, records.get(sequence)).body());
        }
        answers.add(send(0, records).body());
        json(send(12, records.subList(12, 16)), 200);

        // Then
        List<String> values = new ArrayList<>();
        for (int partition = 0; partition < after; partition++) {
            values.addAll(values(partition));
        }
        assertThat(values).doesNotHaveDuplicates().hasSize(16);
        assertThat(answers).anyMatch(answer -> answer.contains("partitions were added"));
    }

    @Test
    void aRecordIsNotWrittenAgainWhileAnyPartitionRemembersThatItsNumberIsUsed() throws Exception {
        // Given: another producer has taken the only place in partition 0
        create(2, "");
        json(send(0, record(0, "a"), record(0, "b"), record(1, "c")), 200);
        json(post("?producer=other&sequence=0", List.of(record(0, "other"))), 200);

        // When, then
        assertThat(refusal(send(1, record(0, "b"), record(1, "c")))).contains("forgotten");
        json(send(3, record(0, "d")), 200);
        assertThat(values(0)).containsExactly("a", "b", "other", "d");
    }

    @Test
    void thePositionShowsThatAllPartitionsHaveForgottenTheProducer() throws Exception {
        create(2, "");
        json(send(0, record(0, "a"), record(1, "b")), 200);

        json(post("?producer=other&sequence=0", List.of(record(0, "other"), record(1, "other"))), 200);

        assertThat(json(position(1), 200).path("next").asLong()).isEqualTo(1);
    }

    @Test
    void aProducerThatHasWrittenNothingStartsAtItsFirstNumber() throws Exception {
        create(2, "");

        JsonNode position = json(position(70), 200);

        assertThat(position.path("next").asLong()).isEqualTo(70);
        assertThat(position.path("resend").asLong()).isEqualTo(70);
        problem(web.get("/v1/topics/" + topic + "/producer"), 400, "bad-parameter");
    }
}
