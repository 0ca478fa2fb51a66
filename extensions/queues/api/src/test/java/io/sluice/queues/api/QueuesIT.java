/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.http.route.Json;
import io.sluice.http.testing.QueueNode;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.Compression;
import io.sluice.queues.worker.QueueService;
import io.sluice.queues.worker.Worker;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues of a real node over WebSocket, REST and server-sent events. */
@Timeout(300)
@Tag("slow")
class QueuesIT {
    @RegisterExtension
    static final QueueNode NODE = new QueueNode();

    private static TestSocket worker(String group, String topic, int credit) throws Exception {
        TestSocket socket = NODE.socket("root", "/v1/subscribe");
        socket.subscribe("q", topic, "{\"share\":\"" + group + "\"}", credit);
        socket.expect("subscribed");
        return socket;
    }

    private static void ack(TestSocket socket, String topic, String ranges) {
        socket.say("{'type':'ack','id':'q','topic':'" + topic + "','partition':0," + ranges + "}");
    }

    @Test
    void creditBoundsTheLocksAndEachOutcomeApplies() throws Exception {
        NODE.queue("all", 10);
        try (TestSocket socket = worker("all", "all", 4)) {
            assertThat(socket.expect("records").findValuesAsText("o")).containsExactly("0", "1", "2", "3");
            NODE.awaitCounts("all", 6, 4, 0);

            ack(socket, "all", "'renew':[[3,3]],'accept':[[0,0]],'release':[[1,1]],'reject':[[2,2]]");
            ack(socket, "other", "'accept':[[3,3]]");

            assertThat(socket.expect("acked").get("offsets")).hasSize(4);
            assertThat(socket.expectError("ACK_REFUSED").get("offsets")).hasToString("[[3,3]]");
            NODE.awaitCounts("all", 7, 1, 1);
            socket.say("{'type':'credit','id':'q','records':1}");
            assertThat(socket.expect("records").findValuesAsText("n")).containsExactly("2");
        }
    }

    @Test
    void aClosedSocketCountsItsDeliveriesAndTheNodeLeavesWithTheLast() throws Exception {
        NODE.queue("closed", 2);
        try (TestSocket first = worker("closed", "closed", 2);
                TestSocket second = worker("closed", "closed", 0)) {
            first.expect("records");
            second.say("{'type':'credit','id':'q','records':2}");
            ack(second, "closed", "'accept':[[0,0]]");
            second.expectError("ACK_REFUSED");
            assertThat(NODE.get("/v1/queues/closed").get("members").asInt()).isOne();

            first.socket.abort();

            assertThat(second.expect("records").findValuesAsText("n")).containsExactly("2", "2");
        }
        await().until(() -> NODE.get("/v1/queues/closed").get("members").asInt() == 0);
    }

    @Test
    void aNewQueueGetsEverythingThatFollowsSubscribed() throws Exception {
        NODE.queue("late", 3);
        try (TestSocket socket = worker("latest", "late", 0)) {
            NODE.produce("late", 1);

            socket.say("{'type':'credit','id':'q','records':9}");

            assertThat(socket.expect("records").findValuesAsText("o")).containsExactly("3");
        }
    }

    @Test
    void oneRequestCreatesAQueueWithItsSettings() throws Exception {
        NODE.queue("written-first", 1);

        JsonNode created = Web.json(
                NODE.patch(
                        "root",
                        "created",
                        "'share.auto.offset.reset':'earliest','errors.deadletterqueue.topic.name':'dlq.created'"),
                200);

        assertThat(created.get("deadLetterTopic").asText()).isEqualTo("dlq.created");
        assertThat(NODE.get("/v1/queues/created")).isEqualTo(created);
        assertThat(NODE.post("/v1/queues/created/lease", "{'topics':['written-first'],'wait':30000}")
                        .findValuesAsText("value"))
                .containsExactly("job 0");
    }

    @Test
    void settingsAreShownChangedAndReset() throws Exception {
        Web.json(NODE.patch("root", "set", "'share.delivery.count.limit':3,'share.auto.offset.reset':'earliest'"), 200);
        Web.problem(NODE.patch("root", "set", "'share.delivery.count.limit':4,'share.lock':1"), 400, "bad-config");

        JsonNode queue = Web.json(NODE.patch("root", "set", "'share.auto.offset.reset':null"), 200);

        assertThat(queue.get("configs")).hasToString("{\"share.delivery.count.limit\":\"3\"}");
        assertThat(NODE.get("/v1/queues/set?configs=all").get("configs"))
                .map(each -> each.get("name").asText() + "=" + each.get("value").asText() + " "
                        + each.get("source").asText())
                .contains("share.delivery.count.limit=3 group", "share.auto.offset.reset=creation default")
                .noneMatch(line -> line.startsWith("consumer."));
    }

    @Test
    void aQueueStopsAtADamagedBatchAndSkipsNothing() throws Exception {
        NODE.queue("damaged", 1);
        NODE.produce("damaged", 3);
        NODE.produce("damaged", 1);
        NODE.damage("damaged", "job 2");
        var read = NODE.request("root", "/v1/topics/damaged/partitions/0/records?offset=1");
        await().untilAsserted(() -> assertThat(
                        Web.problem(NODE.web.send(read), 500, "internal").toString())
                .contains("damaged-0 is damaged at the offsets 1 to 3, and no good copy exists"));

        try (TestSocket socket = worker("damaged", "damaged", 10)) {
            assertThat(socket.expect("records").findValuesAsText("o")).containsExactly("0");
            socket.expectError("READ_FAILED");
        }
    }

    @Test
    void aDeletedTopicEndsItsWorkers() throws Exception {
        NODE.queue("deleted", 0);
        try (TestSocket socket = worker("deleted", "deleted", 1)) {
            NODE.web.send(NODE.request("root", "/v1/topics/deleted").DELETE());

            socket.expectError("TOPIC_DELETED");
        }
    }

    @Test
    void transactionMarkersDoNotStayInTheQueue() throws Exception {
        NODE.queue("marked", 0);
        NODE.post("/v1/transactions", "{'records':[{'topic':'marked','value':'a'}]}");
        await().until(() ->
                NODE.get("/v1/topics/marked/partitions/0/records").get("end").asInt() == 2);
        NODE.produce("marked", 1);

        for (int i = 0; i < 2; i++) {
            Web.json(NODE.settle(NODE.lease("marked", 1).get(0), "accept"), 200);
        }

        assertThat(NODE.get("/v1/queues/marked").findValuesAsText("start")).containsExactly("3");
    }

    @Test
    void theGroupsOfANodeAreLimited() throws Exception {
        NODE.queue("many", 0);
        try (TestSocket socket = NODE.socket("root", "/v1/subscribe")) {
            for (int i = 0; i <= QueueNode.MAX_QUEUES; i++) {
                socket.subscribe("q" + i, "many", "{\"share\":\"many" + i + "\"}", 0);
            }

            await().until(() -> socket.frames.toString().contains("sluice.queues.max"));
            assertThat(NODE.web.metric("sluice.queue.refused")).isPositive();
        }
        await().until(() ->
                NODE.web.metric("sluice.queue.workers") == 0 && NODE.web.metric("sluice.queue.groups") < 10);
    }

    @Test
    void queuesNeedTheirFeature(@TempDir Path data) throws Exception {
        try (Web web = Web.start(data, Map.of("log.dirs", data.toString()))) {
            web.node
                    .controller()
                    .setFeature(ClusterFeature.SHARE, (short) 0, true, false, 90_000)
                    .toCompletableFuture()
                    .get();

            var response = web.send("POST", "/v1/queues/g/lease", "{\"topics\":[\"t\"]}");

            assertThat(Web.problem(response, 400, "bad-parameter").toString()).contains("share.version");
        }
    }

    @Test
    void wrongFramesAreRefused() throws Exception {
        NODE.queue("frames", 0);
        try (TestSocket socket = worker("frames", "frames", 0)) {
            for (String ranges : List.of(
                    "'accept':[]",
                    "'accept':[1]",
                    "'accept':[[1]]",
                    "'accept':[[1,2,3]]",
                    "'accept':[[2,1]]",
                    "'accept':[[1,1]],'delay':5",
                    "'release':[[1,1]],'delay':-1",
                    "'accept':[[1,2]],'renew':[[2,2]]")) {
                ack(socket, "frames", ranges);
                socket.expectError("MALFORMED_FRAME");
            }
            socket.say("{'type':'subscribe','id':'f','topics':['frames'],'from':{'share':'frames'},'filter':'key'}");
            socket.expectError("INVALID_REQUEST");
            socket.subscribe("q", "frames", "\"latest\"", 1);
            socket.expectError("DUPLICATE_SUBSCRIPTION");
            socket.say("{'type':'seek','id':'q','positions':{}}");
            socket.expectError("UNSUPPORTED");
            socket.subscribe("c", "frames", "{\"group\":\"classic\"}", 1);
            socket.expect("subscribed");
            socket.subscribe("s", "frames", "{\"share\":\"classic\"}", 1);
            socket.expectError("GROUP_REFUSED");
        }
    }

    @Test
    void wrongRequestsAreRefused() throws Exception {
        NODE.queue("requests", 0);
        for (String body : List.of("{}", "{'topics':[1]}", "{'topics':['requests'],'max':0}")) {
            Web.problem(NODE.post("root", "/v1/queues/requests/lease", body), 400, "bad-body");
        }
        String ack = "{'lease':'%s','topic':'requests','partition':0,'accept':%s}";
        Web.problem(NODE.post("root", "/v1/queues/requests/acks", ack.formatted("x", "[[0,0]]")), 400, "bad-body");
        Web.problem(
                NODE.post("root", "/v1/queues/requests/acks", ack.formatted(UUID.randomUUID(), "[0]")),
                400,
                "bad-body");
        Web.problem(NODE.post("root", "/v1/queues/requests/lease", "{'topics':['absent']}"), 404, "unknown-topic");
        Web.problem(
                NODE.post("root", "/v1/queues/requests/redrive", "{'partition':0,'offset':0}"), 404, "unknown-topic");
        Web.problem(NODE.web.send(NODE.request("root", "/v1/queues/absent")), 404, "unknown-group");
        Web.problem(
                NODE.web.send(NODE.request("root", "/v1/queues/requests/stream?topics=requests")
                        .header("Sec-Fetch-Mode", "no-cors")),
                403,
                "forbidden");
    }

    @Test
    void anExpiredLeaseLosesItsRecordToTheNext() throws Exception {
        NODE.queue("leased", 1);
        JsonNode first = NODE.post("/v1/queues/leased/lease", "{'topics':['leased'],'lock':1000,'wait':30000}")
                .at("/records/0");

        JsonNode second = NODE.lease("leased", 5).get(0);

        assertThat(second.get("count").asInt()).isEqualTo(2);
        Web.problem(NODE.settle(first, "accept"), 409, "ack-refused");
        Web.json(NODE.settle(second, "accept"), 200);
        assertThat(NODE.post("/v1/queues/leased/lease", "{'topics':['leased'],'wait':0}")
                        .get("records"))
                .isEmpty();
        NODE.awaitCounts("leased", 0, 0, 0);
    }

    @Test
    void aDelayedRecordIsDescribedAndHoldsUpNoOther() throws Exception {
        NODE.queue("delayed", 2);
        String path = "/v1/queues/delayed/acks";
        String ack = "{'lease':" + NODE.lease("delayed", 1).at("/0/lease")
                + ",'topic':'delayed','partition':0,'release':[[0,0]],'delay':";
        Web.problem(NODE.post("root", path, ack + "'1s'}"), 400, "bad-body");
        assertThat(Web.problem(NODE.post("root", path, ack + Long.MAX_VALUE + "}"), 400, "bad-body")
                        .toString())
                .contains("sluice.share.delay.max.ms");
        long beforeMs = System.currentTimeMillis();

        NODE.post(path, ack + "3600000}");

        assertThat(NODE.lease("delayed", 2).findValuesAsText("value")).containsExactly("job 1");
        JsonNode queue = NODE.get("/v1/queues/delayed");
        assertThat(queue.get("delayed").asInt()).isOne();
        assertThat(queue.at("/partitions/0/nextDue").asLong() - 3_600_000)
                .isBetween(beforeMs, System.currentTimeMillis());
    }

    @Test
    void aDelayedRecordDoesNotMakeItsQueueLate() throws Exception {
        NODE.queue("punctual", 0);
        for (long hours : List.of(5L, 2L)) {
            long timeMs = System.currentTimeMillis() - hours * 3_600_000;
            NODE.post("/v1/topics/punctual/records", "[{'value':'job','timestamp':" + timeMs + "}]");
        }

        NODE.post(
                "/v1/queues/punctual/acks",
                "{'lease':" + NODE.lease("punctual", 1).at("/0/lease")
                        + ",'topic':'punctual','partition':0,'release':[[0,0]],'delay':3600000}");

        awaitOverview("punctual", 2, 2);
        Web.json(NODE.settle(NODE.lease("punctual", 1).get(0), "accept"), 200);
        awaitOverview("punctual", 1, 0);
    }

    private static void awaitOverview(String group, int waiting, int hoursLate) {
        await().untilAsserted(() -> {
            JsonNode row = NODE.get("/v1/overview/groups?name=" + group).at("/groups/0");
            assertThat(row.path("lag").asInt()).isEqualTo(waiting);
            assertThat(row.path("lagSeconds").asInt() / 3_600).isEqualTo(hoursLate);
        });
    }

    @Test
    void sluiceJsReleasesWithADelay() throws Exception {
        NODE.queue("js-delay", 1);

        List<String> output = NODE.script("root", """
    const jobs = queue(url, { group: 'js-delay', topic: 'js-delay', credentials });
    const job = (await jobs.next()).value;
    try { job.release({ delay: NaN }); } catch (error) { console.log(error.name); }
    await job.release({ delay: 1e12 }).catch((error) => console.log(error.code));
    const released = Date.now();
    await job.release({ delay: 299.5 });
    console.log(`${(await jobs.next()).value.count} ${Date.now() - released >= 300}`);
    jobs.close();
    """);

        assertThat(output).containsExactly("RangeError", "ACK_REFUSED", "2 true");
    }

    @Test
    void aStreamHoldsNoMoreThanItsWindow() throws Exception {
        NODE.queue("streamed", 0);
        NODE.post("/v1/topics/streamed/records", "[{'value':'[1,\\n2]'}]");
        NODE.produce("streamed", 4);
        try (Stream<String> stream = NODE.stream("root", "streamed", 1)) {
            Iterator<String> events = stream.iterator();
            JsonNode first = Json.MAPPER.readTree(events.next());
            assertThat(first.get("value")).hasToString("[1,2]");
            NODE.awaitCounts("streamed", 4, 1, 0);

            Web.json(NODE.settle(first, "accept"), 200);

            assertThat(events.next()).contains("\"offset\":1");
            NODE.awaitCounts("streamed", 3, 1, 0);
        }
        NODE.awaitCounts("streamed", 4, 0, 1);
    }

    @Test
    void aRecordThatEndsEveryStreamReachesTheDeliveryLimit() throws Exception {
        NODE.queue("fatal", 2);
        NODE.configure("fatal", "share.delivery.count.limit", "2");

        for (int count = 1; count <= 2; count++) {
            try (Stream<String> stream = NODE.stream("root", "fatal", 1)) {
                assertThat(stream.iterator().next()).contains("\"offset\":0", "\"count\":" + count);
            }
            NODE.awaitCounts("fatal", 3 - count, 0, 2 - count);
        }

        assertThat(NODE.lease("fatal", 2).findValuesAsText("value")).containsExactly("job 1");
    }

    @Test
    void recordsThatAWorkerHasLockedButNotSentDoNotCount() throws Exception {
        NODE.queue("unsent", 2);
        Worker worker = NODE.web
                .node
                .service(QueueService.class)
                .queues()
                .open("unsent", List.of("unsent"), false, RecordDecoder.NONE);
        worker.take(1, Worker.MAX_BYTES, 0).toCompletableFuture().get();
        worker.sent();
        worker.take(1, Worker.MAX_BYTES, 0).toCompletableFuture().get();

        worker.close();

        NODE.awaitCounts("unsent", 2, 0, 1);
        assertThat(NODE.lease("unsent", 2).findValuesAsText("count")).containsExactly("2", "1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDeadLetterIsSentBack(boolean copy) throws Exception {
        String name = "dead-" + copy;
        NODE.queue(name, 1);
        NODE.deadLetter(name, copy);
        assertThat(NODE.get("/v1/queues/" + name).get("deadLetterTopic").asText())
                .isEqualTo("dlq." + name);

        NODE.post("/v1/queues/" + name + "/redrive", "{'partition':0,'offset':0}");

        assertThat(NODE.lease(name, 1).toString())
                .contains("job 0", "\"offset\":0")
                .doesNotContain("__dlq");
        NODE.produce("dlq." + name, 1);
        Web.problem(
                NODE.post("root", "/v1/queues/" + name + "/redrive", "{'partition':0,'offset':1}"),
                422,
                "refused-record");
    }

    @Test
    void sluiceJsSettlesReconnectsAndEnds() throws Exception {
        NODE.queue("js", 5);

        List<String> output = NODE.script("root", """
    let socket;
    class Watched extends WebSocket { constructor(...all) { super(...all); socket = this; } }
    const options = { group: 'js', topic: 'js', credentials, WebSocket: Watched };
    for await (const job of queue(url, { ...options, limit: 3 })) {
      console.log(`${job.value} #${job.count}`);
      await job.renew();
      await (job.offset ? job.reject() : job.count < 2 ? job.release() : job.accept());
    }
    for await (const job of queue(url, { ...options, limit: 2, ack: 'auto' })) console.log(job.value);
    let lost;
    for await (const job of queue(url, options)) {
      console.log(`${job.value} #${job.count}`);
      if (lost) {
        await lost.accept().catch((error) => console.log(error.code));
        job.accept();
        break;
      }
      lost = job;
      socket.close();
    }
    """);

        assertThat(output)
                .containsExactly(
                        "job 0 #1", "job 0 #2", "job 1 #1", "job 2", "job 3", "job 4 #1", "job 4 #2", "ACK_REFUSED");
        NODE.awaitCounts("js", 0, 0, 0);
    }

    @ParameterizedTest
    @CsvSource({"Origin, https://evil.example", "Sec-Fetch-Mode, navigate"})
    void aForeignPageOrALinkCannotOpenAStream(String header, String value) throws Exception {
        var request = NODE.request("root", "/v1/queues/foreign/stream?topics=foreign");

        Web.problem(NODE.web.send(request.header(header, value)), 403, "forbidden");
    }

    @Test
    void aPausedWorkerLocksNothingUntilItResumes() throws Exception {
        NODE.queue("paused", 2);
        try (TestSocket paused = worker("paused", "paused", 0)) {
            paused.say("{'type':'pause','id':'q'}");
            paused.say("{'type':'credit','id':'q','records':2}");
            try (TestSocket other = worker("paused", "paused", 1)) {
                assertThat(other.expect("records").findValuesAsText("o")).containsExactly("0");

                paused.say("{'type':'resume','id':'q'}");

                assertThat(paused.expect("records").findValuesAsText("o")).containsExactly("1");
            }
        }
    }

    @Test
    void aWorkerThatUnsubscribesReleasesItsRecords() throws Exception {
        NODE.queue("left", 1);
        try (TestSocket socket = worker("left", "left", 1)) {
            socket.expect("records");

            socket.say("{'type':'unsubscribe','id':'q'}");

            NODE.awaitCounts("left", 1, 0, 1);
        }
    }

    @Test
    void recordsBehindABatchThatFillsTheMemoryOfAWorkerWaitAndDoNotCount() throws Exception {
        NODE.queue("inflated", 0);
        BatchBuilder batch = BatchBuilder.create().compression(Compression.GZIP);
        NODE.append("inflated", batch.add(1, null, new byte[8 << 20]));
        NODE.produce("inflated", 2);
        var queues = NODE.web.node.service(QueueService.class).queues();
        Worker worker = queues.open("inflated", List.of("inflated"), false, RecordDecoder.NONE);
        try {
            worker.take(3, Worker.MAX_BYTES, 0).toCompletableFuture().get();

            NODE.awaitCounts("inflated", 2, 1, 0);
        } finally {
            worker.close();
        }
    }
}
