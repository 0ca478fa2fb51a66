/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.schemas;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.bench.ways.Rest;
import io.sluice.bench.ways.WebSocket;
import io.sluice.bench.ways.WebSocketLoop;
import io.sluice.schemas.Json;
import java.util.Random;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Counts how often the node decodes a record for many WebSocket subscribers. The next batch is written when all have the
 * last one. Options: {@code address=HOST:PORT subscribers=N batches=N}.
 */
public final class SharedDecoding implements WebSocket.Listener {
    private static final String TOPIC = "orders";
    private static final String DECODINGS = "sluice_schemas_decoded_total";
    private static final int BATCH_RECORDS = 10;
    private static final Pattern DECODED = Pattern.compile("\"country\":");
    private static final String SUBSCRIBE = """
            {"type": "subscribe", "id": "s", "topics": ["orders"], "value": "schema", "credit": {"records": 1000000000}}""";

    private final Semaphore subscribed = new Semaphore(0);
    private final Semaphore delivered = new Semaphore(0);
    private volatile String lastEvent = "none";

    private SharedDecoding() {}

    /** Entry point. */
    public static void main(String[] args) throws Exception {
        try (WebSocketLoop loop = new WebSocketLoop(0)) {
            new SharedDecoding().run(new Options(args), loop);
        }
    }

    private void run(Options options, WebSocketLoop loop) throws Exception {
        HttpPort http = HttpPort.of(options);
        int subscribers = options.number("subscribers", 1_000);
        int batches = options.number("batches", 200);
        Rest.createTopic(http.address(), TOPIC, 1);
        http.register(TOPIC + "-value", Orders.schema(0));
        for (int i = 0; i < subscribers; i++) {
            WebSocket socket = WebSocket.connect(Rest.address(http.address()), "/v1/subscribe", "sluice.v1.json", this);
            socket.send(WebSocket.frame(WebSocket.TEXT, SUBSCRIBE.getBytes(UTF_8)));
            loop.add(socket);
        }
        expect(subscribed, subscribers);
        Random random = new Random(0);
        for (int batch = 0; batch < batches; batch++) {
            ObjectNode body = Json.MAPPER.createObjectNode();
            for (int i = 0; i < BATCH_RECORDS; i++) {
                body.withArrayProperty("records").addObject().set("value", Orders.value(random));
            }
            http.post("/v1/topics/" + TOPIC + "/records?value=schema", body);
            expect(delivered, subscribers * BATCH_RECORDS);
        }
        new Figures(subscribers + " subscribers", "decode")
                .with("decodings_per_record", http.metric(DECODINGS) / batches / BATCH_RECORDS)
                .print();
    }

    private void expect(Semaphore events, int count) throws InterruptedException {
        if (!events.tryAcquire(count, 60, TimeUnit.SECONDS)) {
            throw new IllegalStateException(
                    "only " + events.availablePermits() + " of " + count + "; last: " + lastEvent);
        }
    }

    @Override
    public void message(WebSocket socket, byte[] bytes, int from, int to) {
        String frame = new String(bytes, from, to - from, UTF_8);
        lastEvent = frame;
        if (frame.startsWith("{\"type\":\"subscribed\"")) {
            subscribed.release();
        }
        delivered.release((int) DECODED.matcher(frame).results().count());
    }

    @Override
    public void lost(WebSocket socket, String why) {
        lastEvent = "a connection was lost: " + why;
    }
}
