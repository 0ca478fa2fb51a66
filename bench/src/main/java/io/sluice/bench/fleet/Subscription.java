/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import io.sluice.bench.mqtt.Packets;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** An MQTT subscription to all positions, over any transport. Its packets must be shorter than 16 KiB. */
final class Subscription {
    private static final int REFUSED = 0x80;

    private final int qos;
    private final Runnable subscribed;
    private final Listener listener;
    private byte[] incomplete = {};

    interface Listener {
        /** The packet id is 0 with QoS 0. */
        void message(String truck, int packetId, byte[] payload);
    }

    Subscription(int qos, Runnable subscribed, Listener listener) {
        this.qos = qos;
        this.subscribed = subscribed;
        this.listener = listener;
    }

    /** The packets that open it. With QoS 1 the session is persistent. */
    byte[] request(String clientId) {
        ByteBuffer connect = Packets.connect(clientId, qos > 0);
        ByteBuffer subscribe = Packets.subscribe("trucks/+/position", qos);
        return ByteBuffer.allocate(connect.remaining() + subscribe.remaining())
                .put(connect)
                .put(subscribe)
                .array();
    }

    /** Takes the next bytes from the server. */
    void received(byte[] bytes, int from, int to) {
        byte[] input = Arrays.copyOf(incomplete, incomplete.length + to - from);
        System.arraycopy(bytes, from, input, incomplete.length, to - from);
        int start = 0;
        // No packet that a subscriber gets is shorter than four bytes.
        while (start + 4 <= input.length) {
            boolean isLong = input[start + 1] < 0;
            int body = start + (isLong ? 3 : 2);
            int end = body + (isLong ? (input[start + 1] & 127) | (input[start + 2] << 7) : input[start + 1]);
            if (end > input.length) {
                break;
            }
            packet((input[start] & 255) >> 4, ByteBuffer.wrap(input, body, end - body));
            start = end;
        }
        incomplete = Arrays.copyOfRange(input, start, input.length);
    }

    private void packet(int type, ByteBuffer body) {
        if (type == Packets.PUBLISH) {
            byte[] topic = new byte[body.getChar()];
            body.get(topic);
            int packetId = qos > 0 ? body.getChar() : 0;
            byte[] payload = new byte[body.remaining()];
            body.get(payload);
            listener.message(new String(topic, StandardCharsets.UTF_8).split("/", -1)[1], packetId, payload);
        } else if (type == Packets.SUBACK && (body.get(body.limit() - 1) & REFUSED) == 0) {
            subscribed.run();
        } else if (type != Packets.CONNACK || body.get(body.limit() - 1) != 0) {
            throw new IllegalStateException("the server refuses the subscription, with a packet of type " + type);
        }
    }
}
