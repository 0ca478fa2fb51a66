/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import fleet.Json;
import fleet.Outputs;
import fleet.Position;
import io.sluice.bench.ways.WebSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Reads from Sluice with the grant and the window of the example's map. */
final class SluicePage extends Page {
    private static final int WINDOW_RECORDS = 20_000;
    private static final int WINDOW_BYTES = 4 << 20;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI node;
    private final URI map;
    private int takenRecords;
    private int takenBytes;

    record Frame(String type, int bytes, List<Entry> records) {}

    record Entry(Position v) {}

    /** @param map the link that the example prints, with its pass */
    SluicePage(URI node, URI map) throws IOException {
        this.node = node;
        this.map = map;
    }

    @Override
    WebSocket subscribe() throws IOException {
        InetSocketAddress address = new InetSocketAddress(node.getHost(), node.getPort());
        WebSocket socket = WebSocket.connect(address, "/v1/subscribe", "sluice.ticket." + grant().join(), this);
        send(
                socket,
                Map.of(
                        "type",
                        "subscribe",
                        "id",
                        "map",
                        "topics",
                        List.of(Outputs.POSITIONS),
                        "value",
                        "json",
                        "fields",
                        List.of("value"),
                        "credit",
                        Map.of("records", WINDOW_RECORDS, "bytes", WINDOW_BYTES)));
        return socket;
    }

    @Override
    public void message(WebSocket socket, byte[] bytes, int from, int to) {
        Frame frame = Json.read(bytes, from, to, Frame.class);
        switch (frame.type()) {
            case "records" -> onRecords(socket, frame);
            case "subscribed" -> onSubscribed();
            case "expiring" -> renew(socket);
            case "progress", "authenticated" -> {}
            default -> lost(socket, new String(bytes, from, to - from, StandardCharsets.UTF_8));
        }
    }

    private void onRecords(WebSocket socket, Frame frame) {
        frame.records().forEach(entry -> onPosition(entry.v()));
        takenRecords += frame.records().size();
        takenBytes += frame.bytes();
        if (takenRecords >= WINDOW_RECORDS / 2 || takenBytes >= WINDOW_BYTES / 2) {
            send(socket, Map.of("type", "credit", "id", "map", "records", takenRecords, "bytes", takenBytes));
            takenRecords = 0;
            takenBytes = 0;
        }
    }

    private void renew(WebSocket socket) {
        grant().thenAccept(grant -> send(socket, Map.of("type", "authenticate", "ticket", grant)))
                .exceptionally(e -> {
                    lost(socket, e.toString());
                    return null;
                });
    }

    private CompletableFuture<String> grant() {
        HttpRequest request = HttpRequest.newBuilder(map.resolve("/grant"))
                .header("Fleet-Pass", map.getFragment())
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString()).thenApply(response -> {
            if (response.statusCode() != 200) {
                throw new IllegalStateException("no grant: " + response.body());
            }
            return response.body();
        });
    }

    private static void send(WebSocket socket, Map<String, ?> frame) {
        socket.send(WebSocket.frame(WebSocket.TEXT, Json.write(frame)));
    }
}
