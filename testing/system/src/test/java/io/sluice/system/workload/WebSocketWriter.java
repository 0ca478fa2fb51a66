/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.workload;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.testing.Patience;
import java.io.IOException;
import java.net.URI;
import java.net.http.WebSocket;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicPartition;

/** Writes over a WebSocket. */
final class WebSocketWriter extends SingleWriter {
    private WebSocket socket;
    private Frames frames;

    WebSocketWriter(Workload.Options options, List<Endpoints> nodes, Recorder recorder) {
        super("websocket", options, nodes, recorder);
    }

    @Override
    long write(TopicPartition partition, String value) throws IOException, ExecutionException, InterruptedException {
        if (socket == null) {
            frames = new Frames();
            socket = HTTP.newWebSocketBuilder()
                    .connectTimeout(Patience.WITHIN)
                    .buildAsync(URI.create(node().http().replace("http:", "ws:") + "/v1/produce"), frames)
                    .get();
        }
        String frame = "{\"type\":\"produce\",\"id\":\"1\",\"topic\":\"%s\",\"records\":[{\"p\":%d,\"v\":\"%s\"}]}";
        socket.sendText(frame.formatted(partition.topic(), partition.partition(), value), true)
                .get();
        String text = frames.received.poll(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS);
        JsonNode answer = JSON.readTree(text == null ? "{}" : text);
        if (!answer.path("type").asText().equals("produced")) {
            throw new IOException("the answer is " + answer);
        }
        return answer.requiredAt("/records/0/o").asLong();
    }

    @Override
    void disconnect() {
        if (socket != null) {
            socket.abort();
            socket = null;
        }
    }

    private static final class Frames implements WebSocket.Listener {
        private static final String CLOSED = "{\"type\":\"closed\"}";

        final BlockingQueue<String> received = new LinkedBlockingQueue<>();
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            text.append(part);
            if (isLast) {
                received.add(text.toString());
                text.setLength(0);
            }
            from.request(1);
            return null;
        }

        @Override
        public CompletionStage<?> onClose(WebSocket from, int code, String reason) {
            received.add(CLOSED);
            return null;
        }

        @Override
        public void onError(WebSocket from, Throwable error) {
            received.add(CLOSED);
        }
    }
}
