/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import fleet.Json;
import fleet.Position;
import io.sluice.bench.ways.WebSocket;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;

/** Reads from Mosquitto's WebSocket listener. It uses QoS 0, which costs Mosquitto least. */
final class MosquittoPage extends Page {
    private final URI address;
    private final Subscription subscription = new Subscription(
            0, this::onSubscribed, (truck, packetId, payload) -> onPosition(Json.read(payload, Position.class)));

    MosquittoPage(URI address) throws IOException {
        this.address = address;
    }

    @Override
    WebSocket subscribe() throws IOException {
        WebSocket socket =
                WebSocket.connect(new InetSocketAddress(address.getHost(), address.getPort()), "/mqtt", "mqtt", this);
        socket.send(WebSocket.frame(WebSocket.BINARY, subscription.request("page")));
        return socket;
    }

    @Override
    public void message(WebSocket socket, byte[] bytes, int from, int to) {
        subscription.received(bytes, from, to);
    }
}
