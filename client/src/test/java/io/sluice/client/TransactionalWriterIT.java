/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A writer against a server that answers from a script. */
@Timeout(90)
class TransactionalWriterIT {
    private static final List<Record> RECORDS = List.of(Record.of("t", "k", "v"));
    private static final String LOST = "lost";

    private final Queue<String> script = new ConcurrentLinkedQueue<>();
    private final List<Object> tokens = new CopyOnWriteArrayList<>();
    private HttpServer server;
    private SluiceClient client;
    private TransactionalWriter writer;

    @BeforeEach
    void open() throws Exception {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::answer);
        server.start();
        client = SluiceClient.builder("ws://127.0.0.1:" + server.getAddress().getPort())
                .backOff(Duration.ofMillis(1), Duration.ofMillis(1))
                .retries(3)
                .build();
        script.add("200 {'token': 'a', 'positions': {'t': {'0': 7}}}");
        writer = client.writer("w").get();
        tokens.clear();
    }

    @AfterEach
    void close() {
        client.close();
        server.stop(0);
    }

    /** After the end of the script, requests are left without an answer. */
    private void answer(HttpExchange exchange) throws IOException {
        tokens.add(JsonText.parse(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8))
                .get("token"));
        String line = script.poll();
        if (line == null) {
            return;
        }
        try (exchange) {
            if (!line.equals(LOST)) {
                exchange.sendResponseHeaders(Integer.parseInt(line.substring(0, 3)), 0);
                exchange.getResponseBody()
                        .write(line.substring(4).replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        }
    }

    private static void assertFails(CompletableFuture<Void> commit, String code) {
        assertThatThrownBy(commit::get)
                .cause()
                .isInstanceOfSatisfying(
                        SluiceException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void aTokenIsRepeatedUntilAnAnswerReplacesIt() throws Exception {
        script.addAll(List.of(LOST, "502 <html>", "503 {'token': 'b'}", "200 {'token': 'c'}", "200 {'token': 'd'}"));

        writer.commit(RECORDS).thenCompose(first -> writer.commit(RECORDS)).get();

        assertThat(tokens).containsExactly("a", "a", "a", "b", "c");
    }

    @Test
    void aPermanentErrorEndsTheWriter() {
        script.add("404 {'type': 'urn:sluice:problem:unknown-topic', 'detail': 'No.', 'token': 'b'}");
        assertFails(writer.commit(RECORDS), "UNKNOWN_TOPIC");

        assertFails(writer.commit(RECORDS), "UNKNOWN_TOPIC");

        assertThat(tokens).containsExactly("a");
    }

    @Test
    void aTokenInDoubtIsNotUsedForAnotherTransaction() {
        script.addAll(Collections.nCopies(4, LOST));
        assertFails(writer.commit(RECORDS), SluiceException.CONNECTION_LOST);

        assertFails(writer.commit(RECORDS), SluiceException.CONNECTION_LOST);

        assertThat(tokens).hasSize(4);
    }

    @Test
    void aSecondCommitIsRefusedWhileTheFirstRunsEvenIfThatWasCancelled() {
        writer.commit(RECORDS).cancel(true);

        assertThatThrownBy(() -> writer.commit(RECORDS)).hasMessageContaining("one transaction at a time");
    }

    @Test
    void positionsNeedAGroup() {
        assertThatThrownBy(() -> writer.commit(RECORDS, Positions.parse("t:0=8")))
                .hasMessageContaining("need a group");
    }

    @Test
    void closingTheClientFailsARunningCommit() {
        CompletableFuture<Void> commit = writer.commit(RECORDS);

        client.close();

        assertFails(commit, SluiceException.CLOSED);
    }
}
