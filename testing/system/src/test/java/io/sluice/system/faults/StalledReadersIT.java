/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Readers of each kind that take nothing ask a small node for far more than its heap. */
@Tag("slow")
class StalledReadersIT {
    private static final int READERS_OF_A_KIND = 600;
    private static final int RECORDS = 900;

    private final HttpClient client = HttpClient.newHttpClient();
    private final List<Socket> stalled = new ArrayList<>();
    private URI base;
    private Supplier<String> output;

    @AfterEach
    void disconnect() throws IOException {
        for (Socket socket : stalled) {
            socket.close();
        }
    }

    @Test
    void theNodeGoesOnServingAHealthyClientAndFreesAllInTheEnd(@TempDir Path data) throws Exception {
        try (SluiceProcess node = SluiceProcess.in(data)
                .javaOptions(JvmOptions.SLUICE + " -Xmx128m")
                .set("sluice.http.send.buffer.bytes", 16_384)
                .set("sluice.http.connections.max", 200)
                .set("sluice.http.idle.timeout.ms", 600_000)
                .set("sluice.websocket.keepalive.ms", 200_000)
                .start()) {
            // Given
            base = URI.create(node.http());
            output = node::output;
            post("/v1/topics", "{\"name\":\"t\",\"partitions\":1}");
            String record = "{\"value\":\"" + "x".repeat(1_000) + "\"}";
            post("/v1/topics/t/records", "[" + String.join(",", Collections.nCopies(RECORDS, record)) + "]");

            // When
            for (int offset = 0; offset < READERS_OF_A_KIND; offset++) {
                stall("/v1/topics/t/stream?positions=t:0%3D" + offset, "", 200);
                subscribe(offset);
                stall("/v1/topics/t/partitions/0/records?limit=1000&offset=" + offset, "", 200);
            }

            // Then
            await().until(() -> metric("sluice_subscriptions") > 2 * READERS_OF_A_KIND - 20);
            assertThat(get("/v1/topics/t/stream?from=earliest&limit=" + RECORDS).lines())
                    .filteredOn(line -> line.contains("\"offset\":"))
                    .hasSize(RECORDS);
            assertThat(pagedOffsets())
                    .isEqualTo(LongStream.range(0, RECORDS).boxed().toList());
            post("/v1/topics/t/records", "[" + record + "]");
            disconnect();
            await().until(() -> metric("sluice_subscription_memory_bytes") == 0);
            assertThat(node.output()).doesNotContain("ERROR");
        }
    }

    @Test
    void anAnswerThatNobodyTakesIsEvictedForAnother(@TempDir Path data) throws Exception {
        try (SluiceProcess node = SluiceProcess.in(data)
                .set("sluice.http.send.buffer.bytes", 16_384)
                .set("sluice.subscription.memory.bytes", 8 << 20)
                .start()) {
            base = URI.create(node.http());
            output = node::output;
            post("/v1/topics", "{\"name\":\"t\",\"partitions\":1}");
            post("/v1/topics/t/records", "[{\"value\":\"" + "x".repeat(900_000) + "\"}]");
            String page = "/v1/topics/t/partitions/0/records?offset=0";
            Socket first = stall(page, "", 200);

            HttpRequest again = HttpRequest.newBuilder(base.resolve(page)).build();
            await().until(() ->
                    client.send(again, HttpResponse.BodyHandlers.discarding()).statusCode() == 200);

            assertThat(metric("sluice_subscription_memory_evicted_total")).isOne();
            assertThatIOException().isThrownBy(() -> first.getInputStream().readAllBytes());
        }
    }

    private Socket stall(String path, String headers, int status) throws IOException {
        Socket socket = new Socket();
        stalled.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.connect(new InetSocketAddress(base.getHost(), base.getPort()));
        String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n" + headers + "\r\n";
        socket.getOutputStream().write(request.getBytes(ISO_8859_1));
        assertThat(new String(socket.getInputStream().readNBytes(12), ISO_8859_1))
                .as(() -> path + " of a node that has printed: " + output.get())
                .isEqualTo("HTTP/1.1 " + status);
        return socket;
    }

    private void subscribe(int offset) throws IOException {
        String upgrade = """
                Upgrade: websocket\r
                Connection: Upgrade\r
                Sec-WebSocket-Version: 13\r
                Sec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r
                """;
        String message = "{'type':'subscribe','id':'s','topics':['t'],'from':{'offsets':{'t':{'0':" + offset
                + "}}},'credit':{'records':1000}}";
        // A text frame of less than 126 bytes has a mask of zeros here, which changes nothing.
        String frame = "\u0081" + (char) (0x80 | message.length()) + "\0\0\0\0" + message.replace('\'', '"');
        stall("/v1/subscribe", upgrade, 101).getOutputStream().write(frame.getBytes(ISO_8859_1));
    }

    private List<Long> pagedOffsets() throws Exception {
        List<Long> offsets = new ArrayList<>();
        for (long next = 0; next < RECORDS; ) {
            JsonNode page =
                    new ObjectMapper().readTree(get("/v1/topics/t/partitions/0/records?limit=1000&offset=" + next));
            page.path("records").forEach(each -> offsets.add(each.path("offset").asLong()));
            next = page.path("next").asLong();
        }
        return offsets;
    }

    private double metric(String name) throws Exception {
        return get("/metrics")
                .lines()
                .filter(line -> line.startsWith(name + " ") || line.startsWith(name + "{"))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .findFirst()
                .orElseThrow();
    }

    private String get(String path) throws Exception {
        return send(HttpRequest.newBuilder(base.resolve(path)));
    }

    private void post(String path, String json) throws Exception {
        send(HttpRequest.newBuilder(base.resolve(path))
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json)));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as("%s", response.body()).isBetween(200, 201);
        return response.body();
    }
}
