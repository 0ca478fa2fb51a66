/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.transaction;

import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.actors.transaction.TransactionAccess;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionResponse;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.record.BodyForm;
import io.sluice.http.record.SchemaEncoder;
import io.sluice.http.route.Json;
import io.sluice.http.testing.NodeScript;
import io.sluice.http.testing.Web;
import io.sluice.node.Node;
import io.sluice.node.produce.Transactions;
import io.sluice.testing.node.OpenSecurity;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Transactions over HTTP on one node. Each test has its own name for a topic, a writer and a group; in JSON, {@code @} stands for it. */
@Timeout(300)
@Tag("slow")
class TransactionsIT {
    private static final String WORK =
            "'records': [{'topic': '@', 'value': 'v'}], 'group': '@', 'positions': {'@': {'0': 1}}";
    private static final int TIMEOUT_MS = 90_000;

    private static Web web;
    private String name;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        web = Web.start(
                data,
                Map.of(
                        "offsets.topic.num.partitions",
                        "2",
                        "transaction.state.log.num.partitions",
                        "2",
                        "sluice.transaction.partitions.max",
                        "4"));
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    @BeforeEach
    void createTopic(TestInfo test) throws Exception {
        name = test.getTestMethod().orElseThrow().getName();
        json(post("/v1/topics", "'name': '@'"), 201);
    }

    private String object(String members) {
        return "{" + members.replace('\'', '"').replace("@", name) + "}";
    }

    private HttpResponse<String> post(String path, String members) throws Exception {
        return web.send("POST", path, object(members));
    }

    private JsonNode open() throws Exception {
        return json(post("/v1/writers", "'name': '@', 'group': '@'"), 200);
    }

    /** Uses the token of the previous answer. */
    private HttpResponse<String> commit(JsonNode previous, String members) throws Exception {
        return post("/v1/transactions", "'token': " + previous.get("token") + ", " + members);
    }

    private static JsonNode page(String topic, String query) throws Exception {
        return json(web.get("/v1/topics/" + topic + "/partitions/0/records?" + query), 200);
    }

    /** The committed values, once no transaction is open. */
    private static List<String> values(String topic) throws Exception {
        long end = page(topic, "offset=latest&isolation=read_uncommitted")
                .path("end")
                .asLong();
        List<String> values = new ArrayList<>();
        long next = 0;
        while (next < end) {
            JsonNode page = page(topic, "wait=30000&offset=" + next);
            values.addAll(page.findValuesAsText("value"));
            next = page.path("next").asLong();
        }
        return values;
    }

    /** Runs an attempt on a node that freezes just before the commit. Completing {@code thaw} lets it continue. */
    private CompletableFuture<?> freezeBeforeCommit(JsonNode previous, CompletableFuture<Void> thaw) throws Exception {
        CompletableFuture<Void> frozen = new CompletableFuture<>();
        TransactionAccess freezing = new TransactionAccess() {
            @Override
            public <R extends TransactionResponse> CompletableFuture<R> ask(
                    TransactionRequest<R> request, int timeoutMs) {
                if (request instanceof TransactionRequest.End) {
                    frozen.complete(null);
                    return thaw.thenCompose(
                            thawed -> web.node.transactionAccess().ask(request, timeoutMs));
                }
                return web.node.transactionAccess().ask(request, timeoutMs);
            }
        };
        Node node = (Node) Proxy.newProxyInstance(
                Node.class.getClassLoader(),
                new Class<?>[] {Node.class},
                (proxy, method, arguments) ->
                        method.getName().equals("transactionAccess") ? freezing : method.invoke(web.node, arguments));
        TransactionBody body = TransactionBody.parse(
                object("'token': " + previous.get("token") + ", " + WORK).getBytes(StandardCharsets.UTF_8),
                new BodyForm(false, Encoding.UTF8, Encoding.UTF8, SchemaEncoder.NONE));
        CompletableFuture<?> attempt = new Transactions(node, node.producer(), InstantSource.system(), Runnable::run)
                .commit(OpenSecurity.access(), "test", body.writer(), body.transaction(), TIMEOUT_MS)
                .thenApply(outcome -> TransactionAnswers.of(body, outcome));
        frozen.get();
        return attempt;
    }

    @Test
    void aRepeatedRequestIsCommittedOnce() throws Exception {
        JsonNode writer = open();
        JsonNode first = json(commit(writer, WORK), 200);

        JsonNode second = json(commit(writer, WORK), 200);

        assertThat(second.path("duplicate").asBoolean()).isTrue();
        assertThat(second.get("token")).isEqualTo(first.get("token")).isNotEqualTo(writer.get("token"));
        assertThat(values(name)).containsExactly("v");
        assertThat(open().path("positions")).hasToString(object("'@':{'0':1}"));
    }

    @Test
    void aRetryLearnsOfTheCommitAlthoughItsTopicIsGone() throws Exception {
        JsonNode writer = open();
        json(commit(writer, WORK), 200);
        assertThat(web.send("DELETE", "/v1/topics/" + name, null).statusCode()).isEqualTo(204);

        assertThat(json(commit(writer, WORK), 200).path("duplicate").asBoolean())
                .isTrue();
    }

    @Test
    void aRetryAbortsAnUnfinishedAttemptWhichCannotCommitLater() throws Exception {
        JsonNode writer = open();
        CompletableFuture<Void> thaw = new CompletableFuture<>();
        CompletableFuture<?> first = freezeBeforeCommit(writer, thaw);

        JsonNode aborted = problem(commit(writer, WORK), 503, "transaction-aborted");

        thaw.complete(null);
        assertThatThrownBy(first::get).hasMessageContaining("was aborted");
        assertThat(problem(commit(writer, WORK), 503, "transaction-aborted").get("token"))
                .isEqualTo(aborted.get("token"));
        json(commit(aborted, WORK), 200);
        assertThat(values(name)).containsExactly("v");
    }

    @Test
    void aNewWriterFencesTheOldOneInTheMiddleOfATransaction() throws Exception {
        JsonNode zombie = open();
        CompletableFuture<Void> thaw = new CompletableFuture<>();
        CompletableFuture<?> attempt = freezeBeforeCommit(zombie, thaw);

        JsonNode successor = open();

        thaw.complete(null);
        assertThatThrownBy(attempt::get).hasMessageContaining("was opened again");
        assertThat(successor.path("positions")).isEmpty();
        json(commit(successor, WORK), 200);
        assertThat(problem(commit(zombie, WORK), 409, "writer-fenced").has("token"))
                .isFalse();
        assertThat(values(name)).containsExactly("v");
    }

    @Test
    void anIdleZombieDoesNotMistakeItsOwnLastCommitForTheNextOne() throws Exception {
        JsonNode zombie = json(commit(open(), WORK), 200);
        open();

        problem(commit(zombie, WORK), 409, "writer-fenced");
    }

    @Test
    void aWriterGetsNoPositionsWhileAnotherTransactionMayChangeThem() throws Exception {
        CompletableFuture<Void> thaw = new CompletableFuture<>();
        CompletableFuture<?> attempt = freezeBeforeCommit(open(), thaw);

        HttpResponse<String> early = post("/v1/writers?timeout=300", "'name': '@-early', 'group': '@'");

        assertThat(early.statusCode()).isIn(503, 504);
        thaw.complete(null);
        attempt.get();
        assertThat(json(post("/v1/writers", "'name': '@-late', 'group': '@'"), 200)
                        .path("positions"))
                .hasToString(object("'@':{'0':1}"));
    }

    @Test
    void aRecordThatASetRetentionHasExpiredIsRefused() throws Exception {
        json(post("/v1/topics", "'name': '@-hourly', 'configs': {'retention.ms': 3600000}"), 201);

        JsonNode refused =
                problem(commit(open(), "'records': [{'topic': '@-hourly', 'timestamp': 1000}]"), 422, "refused-record");

        assertThat(refused.path("detail").asText()).contains(name + "-hourly-0", "retention.ms=3600000");
    }

    @Test
    void oneRefusedRecordAbortsTheOthersAndThePositions() throws Exception {
        json(post("/v1/topics", "'name': '@-table', 'configs': {'cleanup.policy': 'compact'}"), 201);

        JsonNode refused = problem(
                commit(open(), WORK.replace("}]", "}, {'topic': '@-table', 'value': 'no key'}]")),
                422,
                "refused-record");

        assertThat(refused.path("detail").asText()).contains(name + "-table-0");
        assertThat(page(name, "isolation=read_uncommitted").findValuesAsText("value"))
                .containsExactly("v");
        json(commit(refused, "'records': [{'topic': '@', 'value': 'next'}]"), 200);
        assertThat(values(name)).containsExactly("next");
        assertThat(open().path("positions")).isEmpty();
    }

    @Test
    void aTransactionMayHaveManyBatchesForOnePartition() throws Exception {
        String record = "{'topic': '@', 'value': '" + "x".repeat(400_000) + "'}";

        JsonNode answer = json(post("/v1/transactions", "'records': " + Collections.nCopies(36, record)), 200);

        assertThat(answer.at("/results/35/offset").asInt()).isEqualTo(35);
        assertThat(values(name).stream().map(String::length)).hasSize(36).containsOnly(400_000);
    }

    @Test
    void jsonValuesAreStoredAsTheyWereSent() throws Exception {
        json(post("/v1/transactions?value=json", "'records': [{'value': [1.10,  2], 'topic': '@'}]"), 200);

        assertThat(values(name)).containsExactly("[1.10,  2]");
    }

    @Test
    void concurrentTransactionsWithoutAWriterDoNotFenceEachOther() throws Exception {
        Callable<JsonNode> request = () -> json(post("/v1/transactions", WORK), 200);
        ExecutorService clients = Executors.newFixedThreadPool(8);
        try {
            for (Future<JsonNode> answer : clients.invokeAll(Collections.nCopies(40, request))) {
                assertThat(answer.get().has("token")).isFalse();
            }
        } finally {
            clients.shutdownNow();
        }
        assertThat(values(name)).hasSize(40);
    }

    @Test
    void tooManyPartitionsAreAPermanentError() throws Exception {
        json(web.send("PATCH", "/v1/topics/" + name, object("'partitions': 5")), 200);
        List<String> records = IntStream.range(0, 5)
                .mapToObj(partition -> "{'topic': '@', 'partition': " + partition + "}")
                .toList();

        await().untilAsserted(() -> assertThat(
                        problem(post("/v1/transactions", "'records': " + records), 413, "too-large")
                                .path("detail")
                                .asText())
                .contains("sluice.transaction.partitions.max"));
    }

    @Test
    void invalidRequestsWriteNothing() throws Exception {
        for (String members : List.of(
                "",
                "'records': []",
                "'records': {}",
                "'records': [",
                "'records': [{}]",
                "'records': [1]",
                "'group': 'g'",
                WORK + ", 'records': []",
                WORK + ", 'other': 1",
                WORK + "} {",
                WORK + ", 'token': null",
                WORK + ", 'token': '?'",
                WORK + ", 'token': 'AQAA'",
                WORK.replace(": 1", ": -1"),
                WORK.replace("'0'", "'x'"),
                WORK.replace("'group': '@'", "'group': ''"))) {
            problem(post("/v1/transactions", members), 400, "bad-body");
        }
        problem(post("/v1/transactions", WORK.replace("}]", "}, {'topic': 'nope'}]")), 404, "unknown-topic");
        problem(
                post("/v1/transactions", WORK.replace("}]", "}, {'topic': '@', 'partition': 1}]")),
                404,
                "unknown-partition");
        problem(post("/v1/transactions", WORK.replace("'0'", "'1'")), 404, "unknown-partition");
        problem(post("/v1/transactions", WORK.replace("}]", "}, {'topic': '__transaction_state'}]")), 403, "forbidden");
        problem(post("/v1/writers", "'name': '__http-1-0'"), 400, "bad-body");
        for (int bytes : List.of(0, 5, 100)) {
            problem(
                    web.send(web.request("/v1/topics/" + name + "/partitions/0/batches?writer=w")
                            .header("Content-Type", "application/vnd.sluice.batches")
                            .POST(BodyPublishers.ofByteArray(new byte[bytes]))),
                    400,
                    "bad-body");
        }

        assertThat(page(name, "isolation=read_uncommitted").path("end").asInt()).isZero();
        await().until(() -> web.metric("sluice.http.memory.used") + web.metric("sluice.http.transactions") == 0);
    }

    @Test
    void aMarkerAtTheEndCountsAsLagButHasNoAge() throws Exception {
        json(commit(open(), WORK), 200);
        open();

        JsonNode group = json(web.get("/v1/groups/" + name), 200);

        assertThat(group.path("lag").asInt()).isEqualTo(1);
        assertThat(group.at("/offsets/0/lagSeconds").asDouble(-1)).isZero();
    }

    /** The console finds the newest records by streaming from an earlier offset until the position reaches "latest". */
    @Test
    void aStreamReachesLatestAcrossAbortedRecordsWhileATransactionIsOpen() throws Exception {
        assertThat(freezeBeforeCommit(json(commit(open(), WORK), 200), new CompletableFuture<>()))
                .isNotDone();
        assertThat(freezeBeforeCommit(open(), new CompletableFuture<>())).isNotDone();

        // committed, marker, aborted, marker, open
        assertThat(until(stream("from=latest"), 4)).containsExactly("event: subscribed");
        assertThat(until(stream("positions=" + name + ":0%3D1"), 4))
                .containsOnly("event: subscribed", "event: progress");
    }

    /** The console starts at the high watermark if the user asks for an offset beyond it. */
    @Test
    void aStreamMayStartAboveTheLastStableOffset() throws Exception {
        CompletableFuture<Void> thaw = new CompletableFuture<>();
        CompletableFuture<?> attempt = freezeBeforeCommit(open(), thaw);
        Stream<String> lines = stream("positions=" + name + ":0%3D1");

        thaw.complete(null);
        attempt.get();

        assertThat(until(lines, 2)).containsExactly("event: subscribed", "event: progress");
    }

    private Stream<String> stream(String query) throws Exception {
        HttpRequest request = web.request("/v1/topics/" + name + "/stream?" + query)
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofLines()).body();
    }

    /** The names of the events, and the records, that come before a position. */
    private List<String> until(Stream<String> lines, int position) {
        try (lines) {
            return lines.takeWhile(line -> !line.startsWith("id: " + name + ":0=" + position + ";"))
                    .filter(line -> line.startsWith("event:") || line.contains("\"offset\""))
                    .toList();
        }
    }

    private static String example(String label) throws IOException {
        Matcher example = Pattern.compile("(?s)<!-- test: " + label + " -->\n```\\w+\n(.*?)```")
                .matcher(Files.readString(Path.of("..", "docs", "reference", "http.md")));
        assertThat(example.find()).as(label).isTrue();
        return example.group(1).replace("localhost:8080", web.uri("/").getAuthority());
    }

    @Test
    void theExamplesOfTheManualWork(@TempDir Path folder) throws Exception {
        for (String topic : List.of("orders", "invoices", "mails")) {
            json(post("/v1/topics", "'name': '" + topic + "'"), 201);
        }
        json(post("/v1/topics/orders/records", "'records': [{'value': 'a'}, {'value': 'b'}, {'value': 'c'}]"), 200);
        String body = example("transaction").split("-d '", -1)[1].replace("'", "");
        String oneOrder = example("exactly-once")
                .replace("/sluice.js", "./sluice.mjs")
                .replace("topic: 'orders',", "topic: 'orders', limit: 1,");

        assertThat(json(web.send("POST", "/v1/transactions", body), 200))
                .isEqualTo(Json.MAPPER.readTree(example("transaction-answer")));
        for (int start = 0; start < 2; start++) {
            assertThat(NodeScript.start(folder, oneOrder).output()).isEmpty();
        }

        assertThat(values("invoices")).containsExactly("12.50", "invoice for b", "invoice for c");
        assertThat(values("mails")).containsExactly("Thank you, Ann");
    }
}
