/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.http.grant.Subjects;
import io.sluice.http.route.Subject;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import io.sluice.security.quota.QuotaType;
import io.sluice.settings.value.Principal;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One subject reaches each limit, while another one of the same issuer is served. */
class SubjectLimitsIT {
    private static final String PREFIX = "sluice.grants.subject.";
    private static final String READ = "/v1/topics/t/partitions/0/records";
    private static final String STREAM = "/v1/topics/t/stream";
    private static final String ONE_RECORD = STREAM + "?from=earliest&limit=1";
    private static final AtomicLong SKIPPED_SECONDS = new AtomicLong();
    private static Web web;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        web = Web.start(
                data,
                Map.of(
                        PREFIX + "connections.max", "3",
                        PREFIX + "subscriptions.max", "2",
                        PREFIX + "producers.max", "2",
                        PREFIX + "read.bytes.per.second", "1000",
                        PREFIX + "write.bytes.per.second", "1000",
                        PREFIX + "memory.max.bytes", "3000000"),
                () -> Instant.now().plusSeconds(SKIPPED_SECONDS.get()));
        await().until(web.node::isReady);
        json(web.send("POST", "/v1/topics", "{\"name\": \"t\", \"partitions\": 1}"), 201);
    }

    @AfterAll
    static void stop() {
        web.close();
    }

    private static String grant(String subject) throws Exception {
        String body = """
                {"subject": "@", "lifetime_ms": 3600000, "write": [{"topic": "t", "key": "@"}],
                 "read": [{"topic": "t", "filter": "key == :key", "parameters": {"key": "@"}}]}""";
        return json(web.send("POST", "/v1/grants", body.replace("@", subject)), 201)
                .get("grant")
                .asText();
    }

    private static HttpRequest.Builder request(String subject, String path) throws Exception {
        return web.request(path).header("Authorization", "Bearer " + grant(subject));
    }

    private static HttpResponse<String> get(String subject, String path) throws Exception {
        return web.send(request(subject, path));
    }

    private static HttpResponse<String> write(String subject, int bytes) throws Exception {
        return write(subject, bytes, "");
    }

    private static HttpResponse<String> write(String subject, int bytes, String query) throws Exception {
        return web.send(request(subject, "/v1/topics/t/records" + query)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofString("[{\"value\": \"" + "x".repeat(bytes) + "\"}]")));
    }

    private static InputStream stream(String subject) throws Exception {
        HttpResponse<InputStream> response = HttpClient.newHttpClient()
                .send(
                        request(subject, STREAM)
                                .version(HttpClient.Version.HTTP_1_1)
                                .build(),
                        BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        return response.body();
    }

    /** Returns when the node has started the socket. */
    private static TestSocket socket(String subject, String path) throws Exception {
        URI uri = URI.create(
                web.uri(path + "?ticket=" + grant(subject)).toString().replaceFirst("http", "ws"));
        TestSocket socket = new TestSocket(uri, FrameFormat.JSON);
        socket.socket.sendPing(ByteBuffer.allocate(0)).join();
        await().until(socket.pong::isDone);
        return socket;
    }

    private static void assertRefused(HttpResponse<String> response, String slug, String setting) throws Exception {
        assertThat(problem(response, 429, slug).get("detail").asText()).contains(PREFIX + setting);
    }

    @Test
    void socketsAndStreamsShareTheConnectionsAndGiveThemBack() throws Exception {
        List<AutoCloseable> open = List.of(socket("ann", "/v1/subscribe"), socket("ann", "/v1/produce"), stream("ann"));

        for (AutoCloseable connection : open) {
            assertRefused(get("ann", READ), "too-many", "connections.max");
            json(get("other", READ), 200);

            connection.close();

            await().until(() -> get("ann", READ).statusCode() == 200);
            socket("ann", "/v1/subscribe");
        }
    }

    @Test
    void socketsAndStreamsShareTheSubscriptionsAndGiveThemBack() throws Exception {
        json(write("bob", 1), 200);
        InputStream stream = stream("bob");
        try (TestSocket socket = socket("bob", "/v1/subscribe")) {
            socket.subscribe("a", "t", "\"latest\"", 1);
            socket.expect("subscribed");

            socket.subscribe("b", "t", "\"latest\"", 1);

            assertThat(socket.expectError("TOO_MANY_SUBSCRIPTIONS").toString()).contains(PREFIX + "subscriptions.max");
            assertRefused(get("bob", ONE_RECORD), "too-many", "subscriptions.max");
            socket.say("{'type': 'query', 'id': 'q'}");
            socket.expectError("TOO_MANY_SUBSCRIPTIONS");
            socket.say("{'type': 'unsubscribe', 'id': 'a'}");
            socket.subscribe("c", "t", "\"latest\"", 1);
            socket.expect("subscribed");
        }
        await().until(() -> get("bob", ONE_RECORD).statusCode() == 200);
        stream.close();
    }

    @Test
    void requestsThatFailOrSkipTheirStreamKeepNothing() throws Exception {
        HttpRequest.Builder head = request("cyd", STREAM).method("HEAD", BodyPublishers.noBody());

        for (int i = 0; i < 4; i++) {
            await().until(() -> web.send(head).statusCode() == 200);
            await().until(() -> get("cyd", STREAM + "?from=nowhere").statusCode() == 400);
        }
    }

    @Test
    void aSubjectOverItsRatesIsRefusedEvenWithANewGrant() throws Exception {
        json(write("dan", 400_000), 200);

        assertThat(get("dan", ONE_RECORD).body()).hasSizeGreaterThan(400_000);

        assertRefused(write("dan", 1), "over-quota", "write.bytes.per.second");
        assertRefused(get("dan", READ), "over-quota", "read.bytes.per.second");
        assertRefused(get("dan", ONE_RECORD), "over-quota", "read.bytes.per.second");
        json(write("other", 1), 200);
    }

    @Test
    void aSubjectGetsOnlyItsShareOfTheMemory() throws Exception {
        assertRefused(write("eve", 1_500_000), "over-quota", "memory.max.bytes");

        await().until(() -> get("eve", READ).statusCode() == 200);
    }

    @Test
    void aSubjectGetsOnlyItsShareOfTheIssuersQuota() throws Exception {
        Subjects subjects = new Subjects(web.node, new SimpleMeterRegistry(), InstantSource.fixed(Instant.EPOCH));
        web.send("PATCH", "/v1/quotas", "{\"user\": \"shop\", \"rates\": {\"producer_byte_rate\": 400}}");
        Subject fay = subjects.of(Principal.user("shop"), "fay");

        int pauseMs = fay.charge(QuotaType.PRODUCE, 1_100);

        assertThat(pauseMs).isEqualTo(1_000);
        assertThatThrownBy(() -> fay.requireQuota(QuotaType.PRODUCE)).hasMessageContaining(PREFIX + "quota.percent");
        assertThat(subjects.of(Principal.user("shop"), "gus").charge(QuotaType.PRODUCE, 900))
                .isZero();
    }

    @Test
    void socketsAndRequestsShareTheProducerNames() throws Exception {
        String frame = "{'type':'produce','id':'@','topic':'t','producer':'@','sequence':0,'records':[{}]}";
        json(write("hal", 1, "?producer=a&sequence=0"), 200);
        try (TestSocket socket = socket("hal", "/v1/produce")) {
            socket.say(frame.replace("@", "b"));
            socket.expect("produced");

            socket.say(frame.replace("@", "c"));

            assertThat(socket.expectError("TOO_MANY").toString()).contains(PREFIX + "producers.max");
        }
        assertRefused(write("hal", 1, "?producer=c&sequence=0"), "too-many", "producers.max");
        assertThat(web.metric(PREFIX + "refused", "limit", "producers")).isEqualTo(2);
        assertThat(json(get("hal", "/v1/topics/t/producer?name=c"), 200)
                        .get("next")
                        .asInt())
                .isZero();
        json(write("hal", 1, "?producer=a&sequence=1"), 200);
        json(write("hal", 1), 200);
        json(write("other", 1, "?producer=c&sequence=0"), 200);
    }

    @Test
    void theReadRatePausesASocketWithoutLoss() throws Exception {
        try (TestSocket socket = socket("ida", "/v1/subscribe")) {
            socket.subscribe("a", "t", "\"latest\"", 10);
            socket.expect("subscribed");
            append("ida", "x".repeat(400_000));
            socket.expect("records");

            append("ida", "1");
            append("ida", "2");

            assertPausedThenSkipThePause(socket);
            List<String> values = new ArrayList<>();
            while (values.size() < 2) {
                values.addAll(socket.expect("records").findValuesAsText("v"));
            }
            assertThat(values).containsExactly("1", "2");
        }
    }

    @Test
    void theWriteRatePausesASocketWithoutLoss() throws Exception {
        String frame = "{'type':'produce','id':'p','topic':'t','records':[{'v':'@'}]}";
        try (TestSocket socket = socket("jon", "/v1/produce")) {
            socket.say(frame.replace("@", "x".repeat(400_000)));
            long offset = socket.expect("produced").findValue("o").asLong();

            socket.say(frame.replace("@", "1"));
            socket.say(frame.replace("@", "2"));

            assertPausedThenSkipThePause(socket);
            socket.expect("produced");
            socket.expect("produced");
            assertThat(json(web.get(READ + "?offset=" + (offset + 1)), 200).get("records"))
                    .extracting(record -> record.get("value").asText())
                    .containsExactly("1", "2");
        }
    }

    private static void append(String key, String value) throws Exception {
        json(web.send("POST", "/v1/topics/t/records", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(key, value)), 200);
    }

    /** A paused socket checks its rate again and again, and the metric counts each check. */
    private static void assertPausedThenSkipThePause(TestSocket socket) {
        double checks = web.metric(PREFIX + "throttled");
        await().until(() -> web.metric(PREFIX + "throttled") > checks);
        assertThat(socket.frames).allMatch(frame -> frame.get("type").asText().equals("progress"));
        SKIPPED_SECONDS.addAndGet(500);
    }
}
