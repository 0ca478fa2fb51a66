/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A page with a grant, which keeps a WebSocket and an HTTP stream open and sends nothing. */
final class IdlePage implements WebSocket.Listener, AutoCloseable {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final CompletableFuture<Integer> closeCode = new CompletableFuture<>();
    private final HttpRequest request;
    private final HttpResponse<Stream<String>> stream;
    private final WebSocket socket;

    IdlePage(SluiceBroker broker, String topic, String grant) throws Exception {
        URI node = broker.http().orElseThrow();
        request = HttpRequest.newBuilder(node.resolve("/v1/topics/" + topic + "/stream"))
                .header("Authorization", "Bearer " + grant)
                .build();
        stream = CLIENT.send(request, BodyHandlers.ofLines());
        assertThat(stream.statusCode()).isEqualTo(200);
        socket = CLIENT.newWebSocketBuilder()
                .buildAsync(URI.create("ws://" + node.getAuthority() + "/v1/subscribe?ticket=" + grant), this)
                .get();
    }

    /** Waits for the end of the stream. */
    String streamed() {
        return stream.body().collect(Collectors.joining("\n"));
    }

    int statusOfNewStream() throws Exception {
        HttpResponse<Stream<String>> response = CLIENT.send(request, BodyHandlers.ofLines());
        response.body().close();
        return response.statusCode();
    }

    @Override
    public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
        closeCode.complete(code);
        return null;
    }

    @Override
    public void close() {
        socket.abort();
        stream.body().close();
    }
}
