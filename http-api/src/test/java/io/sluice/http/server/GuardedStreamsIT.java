/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static io.sluice.http.testing.SecureWeb.AUTHORITY;
import static io.sluice.http.testing.SecureWeb.ISSUER;
import static io.sluice.http.testing.SecureWeb.ROOT;
import static io.sluice.http.testing.SecureWeb.basic;
import static io.sluice.http.testing.Web.json;
import static io.sluice.http.testing.Web.problem;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.sluice.http.route.Caller;
import io.sluice.http.route.StreamGuard;
import io.sluice.http.testing.OpenCaller;
import io.sluice.http.testing.SecureWeb;
import io.sluice.log.ErrorCode;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import io.sluice.security.quota.QuotaType;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What happens to streams when rights and sessions end, and to clients over their quotas. */
@Timeout(180)
@Tag("slow")
class GuardedStreamsIT {
    private static SecureWeb node;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        node = new SecureWeb(
                folder,
                Map.of(
                        "quota.window.num",
                        "1001",
                        "controller.quota.window.num",
                        "1",
                        "sasl.oauthbearer.clock.skew.seconds",
                        "0"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** A topic, and a user of the same name with all rights on it. */
    private static Acl owner(String name) throws Exception {
        node.topic(name);
        return node.allow(name, Operation.ALL, Resource.topic(name));
    }

    private static String stream(String topic) {
        return "GET /v1/topics/" + topic + "/stream?from=earliest";
    }

    private static HttpResponse<Stream<String>> open(HttpRequest.Builder request) throws Exception {
        return node.client.send(request.build(), BodyHandlers.ofLines());
    }

    private static void quota(String user, String clientId, QuotaType type, double rate) {
        assertThat(node.web
                        .node
                        .controller()
                        .alterQuotas(
                                List.of(new QuotaChange(new QuotaEntity(user, clientId, null), type.key(), rate)),
                                90_000)
                        .toCompletableFuture()
                        .join()
                        .error())
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void aStreamEndsWithItsRightAndResumesWithoutLoss() throws Exception {
        Acl right = owner("revoked");
        var stream = open(node.request("revoked", "GET /v1/topics/revoked/stream"));

        node.remove(right);
        node.append("revoked", "second");

        List<String> lines = stream.body().toList();
        assertThat(lines.toString())
                .contains("event: problem", "problem:forbidden")
                .doesNotContain("second");
        String id = lines.get(lines.indexOf("event: problem") + 1).substring("id: ".length());
        assertThat(node.send(node.request(ROOT, stream("revoked") + "&limit=1").header("Last-Event-ID", id))
                        .body())
                .contains("second");
    }

    @Test
    void anIdleStreamEndsWhenItsUserIsDeleted() throws Exception {
        owner("deleted");
        node.setPassword("deleted", "secret");
        var stream = open(node.request(stream("deleted")).header("Authorization", basic("deleted", "secret")));

        node.setPassword("deleted", null);

        assertThat(stream.body().toList().toString()).contains("event: problem", "problem:unauthorized");
    }

    @Test
    void aStreamOfTheSuperUserEndsWithItsToken() throws Exception {
        node.topic("expiring");

        // On a slow machine the token may expire before the stream opens.
        var stream = await().until(
                        () -> open(node.request(stream("expiring"))
                                .header("Authorization", "Bearer " + ISSUER.token(ROOT, Duration.ofSeconds(2)))),
                        response -> response.statusCode() == 200);

        assertThat(stream.body().toList().toString()).contains("event: problem", "problem:unauthorized");
    }

    @Test
    void aWaitingReadIsCheckedAgain() throws Exception {
        Acl right = owner("waiting");
        var read = node.client.sendAsync(
                node.request("waiting", "GET /v1/topics/waiting/partitions/0/records?offset=1&wait=30000")
                        .build(),
                BodyHandlers.ofString());
        await().until(() -> node.web.metric("sluice.http.waits") == 1);

        node.remove(right);
        node.append("waiting", "second");

        problem(read.join(), 403, "forbidden");
    }

    @Test
    void anUploadStopsWithItsRight() throws Exception {
        Acl right = owner("upload");
        String read = "GET /v1/topics/upload/partitions/0/records";
        try (Socket socket = AUTHORITY.context().getSocketFactory().createSocket("127.0.0.1", node.port())) {
            socket.getOutputStream()
                    .write(
                            ("POST /v1/topics/upload/records HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-ndjson\r\nContent-Length: 9999\r\nAuthorization: Bearer "
                                            + ISSUER.token("upload", Duration.ofHours(1))
                                            + "\r\n\r\n{\"value\": \"second\"}\n")
                                    .getBytes(UTF_8));
            await().until(() -> node.send(ROOT, read).body().contains("second"));

            node.remove(right);

            assertThat(new String(socket.getInputStream().readNBytes(12), UTF_8))
                    .isEqualTo("HTTP/1.1 403");
        }
    }

    @Test
    void usersDoNotShareTheNumbersOfAProducerName() throws Exception {
        owner("named");
        String write = "POST /v1/topics/named/records?producer=p&sequence=0 [{'value': 'v'}]";
        json(node.send(ROOT, write), 200);

        assertThat(json(node.send("named", write), 200).toString()).doesNotContain("duplicate");
        assertThat(json(node.send("named", write), 200).toString()).contains("duplicate");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "PRODUCE | write | POST /v1/topics/write/records [{'value': 'v'}]",
                "PRODUCE | commit | POST /v1/transactions {'records': [{'topic': 'commit', 'value': 'v'}]}",
                "FETCH | read | GET /v1/topics/read/partitions/0/records",
                "REQUEST | ask | GET /v1/topics/ask",
                "MUTATION | grow | PATCH /v1/topics/grow {'partitions': 3}"
            })
    void aClientOverItsQuotaIsToldWhenToRetry(QuotaType type, String user, String request) throws Exception {
        owner(user);
        quota(user, "http", type, 1e-9);

        json(node.send(user, request), 200);

        HttpResponse<String> refused = node.send(user, request);
        assertThat(problem(refused, 429, "over-quota").toString()).contains(type.key());
        assertThat(refused.headers().firstValueAsLong("Retry-After").orElseThrow())
                .isPositive();
        assertThat(node.send(node.request(user, request).header("Sluice-Client-Id", "other"))
                        .statusCode())
                .isNotEqualTo(429);
    }

    @Test
    void aStreamOverItsQuotaIsSlowedButComplete() throws Exception {
        Caller overQuota = new OpenCaller().withPause(100);
        long start = System.nanoTime();

        List<ByteString> all = Source.repeat(ByteString.fromString("x"))
                .via(StreamGuard.throttled(overQuota, QuotaType.FETCH))
                .take(4)
                .runWith(Sink.seq(), node.web.node.actorSystem())
                .toCompletableFuture()
                .join();

        assertThat(all).hasSize(4);
        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(250));
    }

    @Test
    void aStreamCountsAgainstTheQuota() throws Exception {
        owner("counted");
        quota("counted", null, QuotaType.FETCH, 1e-9);

        assertThat(node.send("counted", stream("counted") + "&limit=1").body()).contains("first");

        problem(node.send("counted", "GET /v1/topics/counted/partitions/0/records"), 429, "over-quota");
    }
}
