/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.mqtt;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Builds the packets of MQTT 3.1.1 that a client sends. */
public final class Packets {
    static final int CONNECT = 1;
    public static final int CONNACK = 2;
    public static final int PUBLISH = 3;
    public static final int PUBACK = 4;
    static final int PUBREC = 5;
    static final int PUBREL = 6;
    static final int PUBCOMP = 7;
    static final int SUBSCRIBE = 8;
    public static final int SUBACK = 9;
    static final int PAYLOAD_BYTES = 200;

    private static final int PROTOCOL_LEVEL = 4;
    private static final int CLEAN_SESSION = 2;
    private static final int DUP = 8;
    /** No workload lasts this long, so the clients need not ping. */
    private static final short KEEP_ALIVE_SECONDS = 3600;

    private Packets() {}

    public static ByteBuffer connect(String clientId, boolean persistent) {
        ByteBuffer packet = text(header(CONNECT, 0, 12 + clientId.length()), "MQTT")
                .put((byte) PROTOCOL_LEVEL)
                .put((byte) (persistent ? 0 : CLEAN_SESSION))
                .putShort(KEEP_ALIVE_SECONDS);
        return text(packet, clientId).flip();
    }

    public static ByteBuffer subscribe(String filter, int qos) {
        return text(header(SUBSCRIBE, 2, 5 + filter.length()).putShort((short) 1), filter)
                .put((byte) qos)
                .flip();
    }

    /** The payload begins with the sequence number, which also gives the packet id. */
    static ByteBuffer publish(String topic, int qos, int sequence, boolean repeated) {
        ByteBuffer packet = header(PUBLISH, qos << 1 | (repeated ? DUP : 0), 4 + topic.length() + PAYLOAD_BYTES);
        return text(packet, topic)
                .putShort((short) packetId(sequence))
                .putInt(sequence)
                .rewind();
    }

    public static ByteBuffer acknowledgement(int type, int packetId) {
        return header(type, type == PUBREL ? 2 : 0, 2)
                .putShort((short) packetId)
                .flip();
    }

    static int packetId(int sequence) {
        return sequence % 0xffff + 1;
    }

    /** The remaining length must fit into two bytes. */
    private static ByteBuffer header(int type, int flags, int length) {
        ByteBuffer packet = ByteBuffer.allocate((length < 128 ? 2 : 3) + length).put((byte) (type << 4 | flags));
        return length < 128
                ? packet.put((byte) length)
                : packet.put((byte) (length | 128)).put((byte) (length >> 7));
    }

    private static ByteBuffer text(ByteBuffer packet, String ascii) {
        return packet.putShort((short) ascii.length()).put(ascii.getBytes(StandardCharsets.US_ASCII));
    }
}
