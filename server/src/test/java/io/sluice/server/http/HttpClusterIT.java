/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.deploy.testing.Appended;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.http.record.NewRecord;
import io.sluice.testing.node.StreamsMembers;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three brokers: whoever is asked, the right one answers. */
@Tag("slow")
class HttpClusterIT {
    private static final int NODES = ThreeBrokers.NODES;
    private static final Pattern LAG = Pattern.compile(
            "(?m)^sluice_group_lag_records\\{group=\"laggards\",partition=\"(\\d+)\",topic=\"behind\"} (.*)$");

    @TempDir
    private static Path data;

    private static final List<SluiceBroker> BROKERS = new ArrayList<>();
    private static final Rest REST = new Rest();

    @BeforeAll
    static void start() throws Exception {
        BROKERS.addAll(ThreeBrokers.start(data, (builder, index) -> {
            builder.config("sluice.group.lag.interval.ms", "200");
            builder.config("sluice.tier.store", data.resolve("store").toString());
            StreamsMembers.SETTINGS.forEach(builder::config);
            if (index == 1) {
                builder.config("num.partitions", "7");
            }
        }));
    }

    @AfterAll
    static void stop() {
        ThreeBrokers.stop(BROKERS);
    }

    private static void topic(String name, int replicas) throws Exception {
        ThreeBrokers.topic(BROKERS, name, replicas);
    }

    @Test
    void everyReaderOnEveryNodeSkipsAbortedRecordsUnlessItAsksForThem() throws Exception {
        // One replica, so that two nodes read from the third.
        topic("ledger", 1);
        Map<Isolation, List<String>> expected = Map.of(
                Isolation.READ_COMMITTED, List.of("kept 1", "kept 2", "kept 3"),
                Isolation.READ_UNCOMMITTED,
                        List.of("aborted 1", "kept 1", "aborted 2", "kept 2", "kept 3", "aborted 3"));
        Map<Readers, CompletableFuture<List<String>>> live = new HashMap<>();
        for (SluiceBroker broker : BROKERS) {
            expected.forEach((isolation, values) -> {
                Readers readers = new Readers(REST, broker, "ledger", isolation);
                live.put(readers, readers.publisher(values.size()));
            });
        }

        try (KafkaProducer<String, String> first = inTransaction("first");
                KafkaProducer<String, String> second = inTransaction("second")) {
            write(first, "aborted 1");
            write(second, "kept 1");
            write(first, "aborted 2");
            first.abortTransaction();
            write(second, "kept 2");
            assertThat(new Readers(REST, BROKERS.get(0), "ledger", Isolation.READ_COMMITTED).pages())
                    .as("while a transaction is open")
                    .isEmpty();
            second.commitTransaction();
            first.beginTransaction();
            write(first, "kept 3");
            first.commitTransaction();
            second.beginTransaction();
            write(second, "aborted 3");
            second.abortTransaction();
        }

        for (Readers readers : live.keySet()) {
            List<String> values = expected.get(readers.isolation());
            assertThat(live.get(readers).get(90, TimeUnit.SECONDS)).isEqualTo(values);
            readers.all(values.size())
                    .forEach((way, read) -> assertThat(read)
                            .as("%s, %s", way, readers.isolation())
                            .isEqualTo(values));
        }
    }

    @Test
    void aRevocationEndsTheIdlePagesOfItsSubjectOnAllNodesButNoLaterGrant() throws Exception {
        topic("granted", 1);
        List<IdlePage> revoked = new ArrayList<>();
        List<IdlePage> valid = new ArrayList<>();
        for (SluiceBroker broker : BROKERS) {
            revoked.add(new IdlePage(broker, "granted", grant(BROKERS.get(0), "ann")));
            valid.add(new IdlePage(broker, "granted", grant(BROKERS.get(0), "bob")));
        }

        REST.ask(BROKERS.get(1), "POST", "/v1/grants/revocations", "{\"subject\": \"ann\"}", 204);

        for (SluiceBroker broker : BROKERS) {
            valid.add(new IdlePage(BROKERS.get(1), "granted", grant(broker, "ann")));
        }
        for (IdlePage page : revoked) {
            assertThat(page.closeCode.get(90, TimeUnit.SECONDS)).isEqualTo(1008);
            assertThat(page.streamed()).contains("unauthorized");
            assertThat(page.statusOfNewStream()).isEqualTo(401);
        }
        for (IdlePage page : valid) {
            assertThat(page.statusOfNewStream()).isEqualTo(200);
            assertThat(page.closeCode).isNotDone();
            page.close();
        }
    }

    private static String grant(SluiceBroker broker, String subject) throws Exception {
        String body = """
                {"subject": "@", "lifetime_ms": 3600000, "read": [{"topic": "granted", "all": true}]}""";
        return REST.ask(broker, "POST", "/v1/grants", body.replace("@", subject), 201)
                .get("grant")
                .asText();
    }

    private static KafkaProducer<String, String> inTransaction(String id) {
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", BROKERS.get(0).bootstrap(), "transactional.id", id),
                new StringSerializer(),
                new StringSerializer());
        producer.initTransactions();
        producer.beginTransaction();
        return producer;
    }

    private static void write(KafkaProducer<String, String> producer, String value) throws Exception {
        producer.send(new ProducerRecord<>("ledger", 0, null, value)).get();
    }

    @Test
    void recordsAreWrittenAndReadThroughWhicheverNode() throws Exception {
        topic("spread", 1);
        for (SluiceBroker broker : BROKERS) {
            StringBuilder records = new StringBuilder("[");
            for (int partition = 0; partition < 6; partition++) {
                records.append(partition == 0 ? "" : ",")
                        .append("{\"value\": \"v\", \"partition\": ")
                        .append(partition)
                        .append('}');
            }

            JsonNode results = REST.ask(
                            broker,
                            "POST",
                            "/v1/topics/spread/records",
                            records.append(']').toString(),
                            200)
                    .path("results");

            assertThat(results.findValuesAsText("partition")).containsExactly("0", "1", "2", "3", "4", "5");
        }
        for (SluiceBroker broker : BROKERS) {
            for (int partition = 0; partition < 6; partition++) {
                assertThat(REST.get(broker, "/v1/topics/spread/partitions/" + partition + "/records")
                                .path("records"))
                        .hasSize(NODES);
            }
        }
    }

    @Test
    void aGrantHoldsOnTheNodeToWhichAReadIsForwarded() throws Exception {
        topic("narrowed", 1);
        String records = "[{\"key\": \"bob\", \"partition\": 0}, {\"key\": \"ann\", \"partition\": 0}]";
        REST.ask(BROKERS.get(0), "POST", "/v1/topics/narrowed/records", records, 200);
        String wanted = "{\"subject\": \"cyd\", \"read\": [{\"topic\": \"narrowed\", \"filter\": \"key == 'ann'\"}]}";
        String grant = REST.ask(BROKERS.get(0), "POST", "/v1/grants", wanted, 201)
                .get("grant")
                .asText();
        HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

        for (SluiceBroker broker : BROKERS) {
            for (String path : List.of("partitions/0/records", "stream?from=earliest&limit=1")) {
                var request = HttpRequest.newBuilder(broker.http().orElseThrow().resolve("/v1/topics/narrowed/" + path))
                        .header("Authorization", "Bearer " + grant)
                        .build();
                HttpResponse<String> answer = Rest.await("the node knows the cluster's secret")
                        .until(
                                () -> client.send(request, HttpResponse.BodyHandlers.ofString()),
                                sent -> sent.statusCode() != 503);

                assertThat(answer.body()).contains("\"key\":\"ann\"").doesNotContain("\"bob\"");
            }
        }
    }

    @Test
    void anyNodeTellsTheOffsetsOfAllPartitions() throws Exception {
        topic("described", 1);
        for (int partition = 0; partition < 6; partition++) {
            REST.ask(
                    BROKERS.get(0),
                    "POST",
                    "/v1/topics/described/records",
                    "[{\"value\": \"v\", \"partition\": " + partition + "}]",
                    200);
        }
        int told = 0;
        for (SluiceBroker broker : BROKERS) {
            JsonNode all = REST.get(broker, "/v1/topics/described?offsets=all").path("partitions");

            assertThat(all.findValuesAsText("highWatermark")).containsExactly("1", "1", "1", "1", "1", "1");
            assertThat(all.findValues("bytes")).hasSize(6).allMatch(bytes -> bytes.asLong() > 0);
            assertThat(all.findValues("inSync")).hasSize(6);
            told += REST.get(broker, "/v1/topics/described")
                    .findValues("offsets")
                    .size();
        }
        assertThat(told).as("each leader alone").isEqualTo(6);
    }

    @Test
    void anyNodeTellsTheSizesOfATieredTopic() throws Exception {
        // Given two segments in each partition. The first is uploaded, and stays on disk too.
        topic("archive", 1);
        topic("plain", 1);
        String tiering = "{\"configs\": {\"remote.storage.enable\": true, \"segment.bytes\": 1048576}}";
        REST.ask(BROKERS.get(0), "PATCH", "/v1/topics/archive", tiering, 200);
        Rest.await("every leader has the settings")
                .until(() -> REST.get(BROKERS.get(0), "/v1/topics/archive?offsets=all")
                                .findValues("tier")
                                .size()
                        == 6);
        for (int i = 0; i < 12; i++) {
            String record = "[{\"value\": \"" + "v".repeat(600_000) + "\", \"partition\": " + i % 6 + "}]";
            REST.ask(BROKERS.get(0), "POST", "/v1/topics/archive/records", record, 200);
        }

        Rest.await("the uploads").untilAsserted(() -> {
            for (SluiceBroker broker : BROKERS) {
                JsonNode partitions =
                        REST.get(broker, "/v1/topics/archive?offsets=all").path("partitions");
                long segment = partitions.at("/0/bytes").asLong() / 2;
                assertThat(partitions.findValuesAsText("tieredEnd")).hasSize(6).containsOnly("1");
                assertThat(partitions.findValues("tier"))
                        .map(JsonNode::toString)
                        .containsOnly(tierSizes(segment));
                assertThat(REST.get(broker, "/v1/cluster?totals=true").at("/totals/tier"))
                        .hasToString(tierSizes(6 * segment));
                assertThat(REST.get(broker, "/v1/overview/topics?names=archive,plain")
                                .findValues("tier"))
                        .map(JsonNode::toString)
                        .containsExactly(tierSizes(6 * segment));
                assertThat(REST.get(broker, "/v1/nodes?details=true").findValues("uploaded").stream()
                                .mapToLong(JsonNode::asLong)
                                .sum())
                        .isEqualTo(6 * segment);
            }
        });
        assertThat(REST.get(BROKERS.get(0), "/v1/topics/plain?offsets=all").toString())
                .doesNotContain("tier", "localStart");
    }

    private static String tierSizes(long each) {
        return "{\"bytes\":" + each + ",\"pendingBytes\":" + each + "}";
    }

    @Test
    void anyNodeTellsTheOffsetsOfAllTopicsInOneAnswer() throws Exception {
        topic("listed-1", 1);
        topic("listed-2", 3);
        for (SluiceBroker broker : BROKERS) {
            JsonNode topics = REST.get(broker, "/v1/topics?details=true&offsets=all&limit=2&after=listed-")
                    .path("topics");

            assertThat(topics.findValuesAsText("name")).containsExactly("listed-1", "listed-2");
            assertThat(topics.findValues("bytes")).as("%s", topics).hasSize(12);
            assertThat(topics.findValues("inSync")).as("%s", topics).hasSize(12);
        }
    }

    @Test
    void anyNodeAsksTheOthersForTheTopicsThatWereChosen() throws Exception {
        topic("chosen-1", 1);
        topic("chosen-2", 1);
        for (SluiceBroker broker : BROKERS) {
            String list = "/v1/topics?details=true&offsets=all&";

            assertThat(REST.get(broker, list + "search=CHOSEN").findValues("bytes"))
                    .hasSize(12);
            assertThat(REST.get(broker, list + "names=chosen-2,chosen-1").findValues("bytes"))
                    .hasSize(12);
            assertThat(REST.get(broker, list + "names=chosen-2").findValues("bytes"))
                    .hasSize(6);
        }
    }

    @Test
    void anyNodeCountsThePartitionsOfAllLeaders() throws Exception {
        topic("counted", 1);
        for (SluiceBroker broker : BROKERS) {
            Rest.await("no partition is moving").untilAsserted(() -> {
                JsonNode totals = REST.get(broker, "/v1/cluster?totals=true").path("totals");

                assertThat(totals.path("counted").asInt())
                        .isPositive()
                        .isEqualTo(totals.path("partitions").asInt());
            });
        }
    }

    @Test
    void aProblemOfTheRightNodeIsTheAnswer() throws Exception {
        topic("strict", 1);
        for (SluiceBroker broker : BROKERS) {
            for (int partition = 0; partition < 6; partition++) {
                JsonNode problem = REST.ask(
                        broker, "GET", "/v1/topics/strict/partitions/" + partition + "/records?offset=5", null, 416);
                assertThat(problem.path("end").asLong()).isZero();
            }
        }
    }

    @Test
    void aNamedProducerMayAskAnotherNodeAgain() throws Exception {
        topic("exact", 3);
        String path = "/v1/topics/exact/records?producer=till-3&sequence=0";
        String records = "[{\"key\": \"a\"}, {\"key\": \"b\"}, {\"key\": \"c\"}, {\"key\": \"d\"}, {\"value\": \"e\"}]";
        JsonNode first = REST.ask(BROKERS.get(0), "POST", path, records, 200).path("results");

        JsonNode again = REST.ask(BROKERS.get(1), "POST", path, records, 200).path("results");

        assertThat(again.findValuesAsText("offset")).isEqualTo(first.findValuesAsText("offset"));
        assertThat(again.findValuesAsText("partition")).isEqualTo(first.findValuesAsText("partition"));
    }

    @Test
    void aNamedProducerMayRestartOnAnotherNode() throws Exception {
        topic("restarted", 3);
        String path = "/v1/topics/restarted/records?producer=till-3&sequence=";
        List<String> records = IntStream.range(0, 36)
                .mapToObj(i -> "{\"partition\": " + i % 6 + ", \"value\": \"" + i + "\"}")
                .toList();
        REST.ask(BROKERS.get(0), "POST", path + 0, records.subList(0, 27).toString(), 200);

        JsonNode again = REST.ask(
                BROKERS.get(1), "POST", path + 8, records.subList(8, 36).toString(), 200);

        assertThat(again.findValues("duplicate")).hasSize(27 - 8);
        assertThat(again.findValuesAsText("offset"))
                .isEqualTo(IntStream.range(8, 36)
                        .mapToObj(i -> Integer.toString(i / 6))
                        .toList());
        JsonNode refused = REST.ask(
                BROKERS.get(2), "POST", path + 0, records.subList(6, 12).toString(), 409);
        assertThat(refused.findValuesAsText("error")).hasSize(6).containsOnly("out-of-order");
        JsonNode position = REST.get(BROKERS.get(2), "/v1/topics/restarted/producer?name=till-3");
        assertThat(position.path("next").asLong()).isEqualTo(36);
        assertThat(position.path("resend").asLong()).isEqualTo(31);
    }

    @Test
    void recordsAreDeletedByTheLeadersOfTheirPartitionsWhoeverIsAsked() throws Exception {
        // Given
        topic("emptied", 1);
        String records = IntStream.range(0, 6)
                .mapToObj(partition -> "{\"partition\": " + partition + "}")
                .collect(Collectors.joining(",", "[", "]"));
        REST.ask(BROKERS.get(0), "POST", "/v1/topics/emptied/records", records, 200);

        // When
        REST.ask(BROKERS.get(1), "POST", "/v1/topics/emptied/purge", "{\"before\": \"latest\"}", 200);

        // Then
        JsonNode topic = REST.get(BROKERS.get(2), "/v1/topics/emptied?offsets=all");
        assertThat(topic.path("partitions").findValuesAsText("start")).containsExactly("1", "1", "1", "1", "1", "1");
        assertThat(topic.path("partitions").findValuesAsText("leader")).contains("1", "2", "3");
    }

    @Test
    void everyNodeTellsTheDetailsOfAll() throws Exception {
        for (SluiceBroker broker : BROKERS) {
            JsonNode nodes = REST.get(broker, "/v1/nodes?details=true").path("nodes");

            assertThat(nodes.findValuesAsText("version")).hasSize(NODES);
            assertThat(nodes.findValuesAsText("free")).hasSize(NODES).doesNotContain("0");
            assertThat(nodes.findValuesAsText("num.partitions")).containsExactly("1", "7", "1");
        }
    }

    @Test
    void aGroupIsAnsweredForByAnyNode() throws Exception {
        topic("grouped", 1);
        for (int i = 0; i < NODES; i++) {
            String group = "group-" + i;
            SluiceBroker one = BROKERS.get(i);
            Rest.await("the group is answered for").untilAsserted(() -> {
                HttpResponse<String> response = REST.send(
                        one,
                        "POST",
                        "/v1/groups/" + group + "/offsets",
                        "{\"topic\": \"grouped\", \"to\": \"latest\"}");
                assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
            });
            for (SluiceBroker broker : BROKERS) {
                assertThat(REST.get(broker, "/v1/groups/" + group).path("offsets"))
                        .hasSize(6);
            }
        }
        for (SluiceBroker broker : BROKERS) {
            JsonNode groups = Rest.await("all coordinators have loaded")
                    .until(
                            () -> REST.get(broker, "/v1/groups"),
                            list -> list.path("missing").isEmpty());
            assertThat(groups.path("groups").findValuesAsText("group")).contains("group-0", "group-1", "group-2");
            JsonNode page = REST.get(broker, "/v1/groups?details=true&after=group-&limit=2");
            assertThat(page.path("groups").findValuesAsText("group")).containsExactly("group-0", "group-1");
            assertThat(page.path("next").asText()).isEqualTo("group-1");
            assertThat(page.path("total").asInt())
                    .isEqualTo(groups.path("groups").size());
            for (JsonNode group : page.path("groups")) {
                assertThat(group.path("offsets")).as("%s", group).hasSize(6);
                assertThat(group.path("offsets").findValuesAsText("lag"))
                        .as("whoever leads the partitions: %s", group)
                        .containsOnly("0");
            }
        }
    }

    @Test
    void anyNodeDescribesAStreamsGroupThatExceedsAFrame() throws Exception {
        // Given
        try (var group = new LargeStreamsGroup(REST, BROKERS)) {
            // When
            List<JsonNode> descriptions = new ArrayList<>();
            for (SluiceBroker broker : BROKERS) {
                descriptions.add(REST.get(broker, group.path()));
            }

            // Then
            JsonNode first = descriptions.get(0);
            assertThat(first.path("members").size()).isEqualTo(200);
            assertThat(first.findValues("activeTasks").stream()
                            .flatMap(JsonNode::valueStream)
                            .mapToInt(JsonNode::size)
                            .sum())
                    .isEqualTo(10_000);
            assertThat(descriptions.stream().distinct().count()).isOne();
        }
    }

    /** The one partition moves from node to node meanwhile, so that its records go over HTTP first, then not, then again. */
    @Test
    void producingInsideTheJvmFollowsAPartitionThatMovesAndDoublesNothing() throws Exception {
        // Given
        String create = "{\"name\": \"roaming\", \"partitions\": 1, \"replicas\": 1}";
        REST.ask(BROKERS.get(0), "POST", "/v1/topics", create, 201);
        SluiceBroker broker = BROKERS.get(0);
        AtomicBoolean moved = new AtomicBoolean();
        AtomicInteger given = new AtomicInteger();

        // When
        CompletableFuture<List<Appended>> places = Source.repeat("next")
                .throttle(1_000, Duration.ofSeconds(1))
                .takeWhile(next -> !moved.get() || given.get() < 2_000)
                .map(next -> NewRecord.of("key", "v" + given.getAndIncrement()))
                .via(broker.appending("roaming"))
                .runWith(Sink.seq(), broker.broker().actorSystem())
                .toCompletableFuture();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            for (int node : List.of(2, 1, 3)) {
                move(admin, node);
            }
        }
        moved.set(true);

        // Then
        List<Appended> appended = places.get(60, TimeUnit.SECONDS);
        assertThat(appended)
                .extracting(Appended::offset)
                .isEqualTo(LongStream.range(0, given.get()).boxed().toList());
        SubscriptionRequest all = SubscriptionRequest.of(StartPosition.earliest(), "roaming");
        List<String> values = broker.records(all)
                .take(given.get())
                .map(stored -> StandardCharsets.UTF_8
                        .decode(stored.record().value().duplicate())
                        .toString())
                .runWith(Sink.seq(), broker.broker().actorSystem())
                .toCompletableFuture()
                .get(60, TimeUnit.SECONDS);
        assertThat(values)
                .isEqualTo(
                        IntStream.range(0, given.get()).mapToObj(i -> "v" + i).toList());
    }

    private static void move(Admin admin, int node) throws Exception {
        TopicPartition partition = new TopicPartition("roaming", 0);
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(node)))))
                .all()
                .get(90, TimeUnit.SECONDS);
        Rest.await("node " + node + " leads").until(() -> {
            Node leader = admin.describeTopics(List.of("roaming"))
                    .allTopicNames()
                    .get(90, TimeUnit.SECONDS)
                    .get("roaming")
                    .partitions()
                    .get(0)
                    .leader();
            return leader != null && leader.id() == node;
        });
    }

    @Test
    void theLagOfAGroupIsPublishedByTheNodeThatCoordinatesItWhoeverLeadsItsPartitions() throws Exception {
        topic("behind", 1);
        Rest.await("the coordinator has the offset")
                .untilAsserted(() -> REST.ask(
                        BROKERS.get(0),
                        "POST",
                        "/v1/groups/laggards/offsets",
                        "{\"topic\": \"behind\", \"to\": \"earliest\"}",
                        200));
        for (int partition = 0; partition < 6; partition++) {
            String record = "[{\"value\": \"v\", \"partition\": " + partition + "}]";
            for (int i = 0; i <= partition; i++) {
                REST.ask(BROKERS.get(0), "POST", "/v1/topics/behind/records", record, 200);
            }
        }

        Rest.await("each partition's lag, once in the cluster").untilAsserted(() -> {
            List<String> lags = new ArrayList<>();
            for (SluiceBroker broker : BROKERS) {
                LAG.matcher(REST.send(broker, "GET", "/metrics", null).body())
                        .results()
                        .forEach(sample -> lags.add(sample.group(1) + ": " + sample.group(2)));
            }
            assertThat(lags).containsExactlyInAnyOrder("0: 1.0", "1: 2.0", "2: 3.0", "3: 4.0", "4: 5.0", "5: 6.0");
        });
    }
}
