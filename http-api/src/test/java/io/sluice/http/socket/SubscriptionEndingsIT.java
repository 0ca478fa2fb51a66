/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.http.testing.QueueNode;
import io.sluice.http.testing.TestSocket;
import io.sluice.http.testing.Web;
import io.sluice.security.acl.Acl;
import io.sluice.security.acl.Operation;
import io.sluice.security.acl.Resource;
import io.sluice.settings.value.Principal;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** However a subscription ends, it delivers nothing more, and frees what it held. */
@Tag("slow")
class SubscriptionEndingsIT {
    @RegisterExtension
    static final QueueNode NODE = new QueueNode();

    private static final int LARGE_RECORDS = 16;

    enum Ending {
        UNSUBSCRIBE,
        ABORT,
        ERROR,
        REVOCATION
    }

    @ParameterizedTest
    @EnumSource
    void aSubscriptionWithWaitingRecordsEnds(Ending ending) throws Exception {
        String topic = ending.name();
        NODE.queue(topic, 500);
        change(Acl.allow(Principal.user("ann"), Operation.READ, Resource.topic(topic)));
        try (TestSocket socket = NODE.socket("ann", "/v1/subscribe")) {
            socket.subscribe("s", topic, "\"earliest\"", 1);
            socket.expect("subscribed");
            socket.expect("records");
            assertThat(NODE.web.metric("sluice.subscription.memory.bytes")).isPositive();

            end(ending, socket, topic);

            awaitFreed();
            if (ending != Ending.ABORT) {
                socket.say("{'type':'credit','id':'s','records':500}");
                socket.expectError("UNKNOWN_SUBSCRIPTION");
            }
        }
    }

    private static void end(Ending ending, TestSocket socket, String topic) throws Exception {
        switch (ending) {
            case UNSUBSCRIBE -> socket.say("{'type':'unsubscribe','id':'s'}");
            case ABORT -> socket.socket.abort();
            case ERROR -> {
                delete(topic);
                socket.expectError("TOPIC_DELETED");
            }
            case REVOCATION -> {
                revoke(topic);
                socket.expectError("FORBIDDEN");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    @SuppressWarnings("try") // Closing the socket is one of the endings.
    void aStreamOfEventsWhoseReaderHasStalledEnds(Ending ending) throws Exception {
        // Given more than the buffers of a socket hold
        String topic = "events-" + ending;
        NODE.queue(topic, 0);
        for (int i = 0; i < LARGE_RECORDS; i++) {
            NODE.post("/v1/topics/" + topic + "/records", "[{'value':'" + "x".repeat(500_000) + "'}]");
        }
        change(Acl.allow(Principal.user("ann"), Operation.READ, Resource.topic(topic)));
        try (Socket socket = stalledStream(topic)) {
            await().until(() -> NODE.web.metric("sluice.subscriptions") == 1
                    && socket.getInputStream().available() > 1_000);

            // When
            switch (ending) {
                case UNSUBSCRIBE -> socket.close();
                case ABORT -> {
                    socket.setSoLinger(true, 0);
                    socket.close();
                }
                case ERROR -> delete(topic);
                case REVOCATION -> revoke(topic);
            }

            // Then
            if (ending != Ending.ERROR) {
                // A subscription that is behind learns of a deletion only when it reads again.
                awaitFreed();
            }
            if (!socket.isClosed()) {
                String rest = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
                assertThat(rest.lines().filter(line -> line.startsWith("event: ")))
                        .containsOnlyOnce("event: problem")
                        .endsWith("event: problem");
                awaitFreed();
            }
        }
    }

    private static Socket stalledStream(String topic) throws IOException {
        URI node = NODE.web.uri("/");
        Socket socket = new Socket();
        socket.setReceiveBufferSize(16 << 10);
        socket.connect(new InetSocketAddress(node.getHost(), node.getPort()));
        String request = "GET /v1/topics/" + topic + "/stream?from=earliest HTTP/1.1\r\nHost: " + node.getAuthority()
                + "\r\nAuthorization: Bearer " + NODE.token("ann") + "\r\nConnection: close\r\n\r\n";
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return socket;
    }

    private static void awaitFreed() {
        await().untilAsserted(() -> {
            assertThat(NODE.web.metric("sluice.subscriptions")).isZero();
            assertThat(NODE.web.metric("sluice.subscription.memory.bytes")).isZero();
        });
    }

    private static void delete(String topic) throws Exception {
        NODE.web.send(NODE.request("root", "/v1/topics/" + topic).DELETE());
    }

    private static void revoke(String topic) {
        change(Acl.deny(Principal.user("ann"), Operation.READ, Resource.topic(topic)));
    }

    private static void change(Acl acl) {
        NODE.controller().createAcls(List.of(acl)).toCompletableFuture().join();
    }

    @Test
    void streamsAreLimitedByTheBudgetAndFreeTheirPlace(@TempDir Path data) throws Exception {
        try (Web web =
                Web.start(data, Map.of("log.dirs", data.toString(), "sluice.subscription.memory.bytes", "1048576"))) {
            Web.json(web.send("POST", "/v1/topics", "{\"name\":\"t\",\"partitions\":1}"), 201);
            HttpClient client =
                    HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
            Callable<HttpResponse<InputStream>> open = () ->
                    client.send(web.request("/v1/topics/t/stream").build(), HttpResponse.BodyHandlers.ofInputStream());
            List<HttpResponse<InputStream>> streams = new ArrayList<>();

            // Readers may take seven eighths of the budget, and each needs 24 KiB with its one partition.
            int fitting = 1024 * 7 / 8 / 24;

            for (int i = 0; i <= fitting; i++) {
                streams.add(open.call());
            }

            assertThat(streams.subList(0, fitting)).allMatch(stream -> stream.statusCode() == 200);
            assertThat(streams.getLast().statusCode()).isEqualTo(503);
            assertThat(new String(streams.getLast().body().readAllBytes(), StandardCharsets.UTF_8))
                    .contains("sluice.subscription.memory.bytes");
            streams.get(0).body().close();
            await().until(() -> open.call().statusCode() == 200);
        }
    }
}
