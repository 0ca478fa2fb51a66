/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.http.socket.frame.FrameFormat;
import io.sluice.http.testing.Web;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers of a queue take large jobs, and read nothing. The workers of this node have 4 MiB. */
@Tag("slow")
class StalledWorkersIT {
    private static final int WORKERS = 8;
    private static final int JOB_BYTES = 900_000;

    private final List<Socket> stalled = new ArrayList<>();
    private Web web;

    @AfterEach
    void stop() throws IOException {
        for (Socket socket : stalled) {
            socket.close();
        }
        web.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theyHoldOnlyTheirShareAndAreCutForOthers(boolean overWebSocket, @TempDir Path data) throws Exception {
        // Given
        web = Web.start(data, Map.of("log.dirs", data.toString(), "sluice.subscription.memory.bytes", "33554432"));
        queue("large", WORKERS, "x".repeat(JOB_BYTES));
        queue("small", 1, "job");
        queue("mixed", 1, "earlier");
        String batch = "[{\"value\":\"beside\"},{\"value\":\"" + "x".repeat(JOB_BYTES) + "\"}]";
        Web.json(web.send("POST", "/v1/topics/mixed/records", batch), 200);

        // When
        stall(overWebSocket, "mixed", 3);
        await().until(() -> web.metric("sluice.subscription.memory.bytes") >= JOB_BYTES);
        for (int i = 1; i < WORKERS; i++) {
            stall(overWebSocket, "large", 1);
        }

        // Then
        await().until(() -> web.metric("sluice.queue.workers") == WORKERS
                && web.metric("sluice.subscription.memory.bytes") >= 2 * JOB_BYTES);
        assertThat(lease("small").findValuesAsText("value")).containsExactly("job");
        await().until(() -> {
            assertThat(web.metric("sluice.subscription.memory.bytes")).isLessThan(3 * JOB_BYTES);
            return web.metric("sluice.subscription.memory.evicted") > 0;
        });
        for (Socket socket : stalled.subList(2, WORKERS)) {
            socket.close();
        }
        await().until(() -> lease("large").findValuesAsText("count").contains("1"));
        // Only the jobs that the socket has taken have used an attempt. A frame is of no use until it is whole.
        Map<Long, Integer> counts = new TreeMap<>();
        await().until(() -> {
            lease("mixed")
                    .get("records")
                    .forEach(job -> counts.putIfAbsent(
                            job.get("offset").asLong(), job.get("count").asInt()));
            return counts.size() == 3;
        });
        assertThat(counts.values()).containsExactly(2, overWebSocket ? 1 : 2, 1);
        stalled.get(0).close();
        stalled.get(1).close();
        await().until(() -> web.metric("sluice.subscription.memory.bytes") == 0);
    }

    private void queue(String name, int jobs, String value) throws Exception {
        Web.json(web.send("POST", "/v1/topics", "{\"name\":\"" + name + "\",\"partitions\":1}"), 201);
        Web.json(web.send("PATCH", "/v1/queues/" + name, "{\"configs\":{}}"), 200);
        for (int i = 0; i < jobs; i++) {
            Web.json(web.send("POST", "/v1/topics/" + name + "/records", "[{\"value\":\"" + value + "\"}]"), 200);
        }
    }

    private JsonNode lease(String name) throws Exception {
        String body = "{\"topics\":[\"" + name + "\"],\"wait\":30000}";
        return Web.json(web.send("POST", "/v1/queues/" + name + "/lease", body), 200);
    }

    private void stall(boolean overWebSocket, String queue, int window) throws IOException {
        Socket socket = new Socket();
        stalled.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.connect(
                new InetSocketAddress(web.uri("/").getHost(), web.uri("/").getPort()));
        if (!overWebSocket) {
            write(
                    socket,
                    "GET /v1/queues/" + queue + "/stream?topics=" + queue + "&max=" + window
                            + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
            return;
        }
        write(
                socket,
                "GET /v1/subscribe HTTP/1.1\r\nHost: localhost\r\nUpgrade: websocket\r\nConnection: Upgrade\r\n"
                        + "Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\nSec-WebSocket-Version: 13\r\n"
                        + "Sec-WebSocket-Protocol: " + FrameFormat.JSON.subprotocol() + "\r\n\r\n");
        StringBuilder answer = new StringBuilder();
        while (answer.indexOf("\r\n\r\n") < 0) {
            answer.append((char) socket.getInputStream().readNBytes(1)[0]);
        }
        String frame = "{'type':'subscribe','id':'q','topics':['%s'],'from':{'share':'%s'},'credit':{'records':%d}}"
                .formatted(queue, queue, window);
        // A text frame of less than 126 bytes, whose mask of zeros changes nothing.
        write(socket, "\u0081" + (char) (0x80 | frame.length()) + "\0\0\0\0" + frame.replace('\'', '"'));
    }

    private static void write(Socket socket, String bytes) throws IOException {
        socket.getOutputStream().write(bytes.getBytes(StandardCharsets.ISO_8859_1));
    }
}
