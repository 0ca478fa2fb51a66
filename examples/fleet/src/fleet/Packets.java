/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** Writes the two packets of MQTT 3.1.1 that a truck sends. Each must be shorter than 16 KiB. */
final class Packets {
    static final int CONNACK = 0x20;
    static final int PUBACK = 0x40;
    /** Both answers have this size. */
    static final int ANSWER_BYTES = 4;

    private static final int CONNECT = 0x10;
    private static final int PUBLISH_QOS_1 = 0x32;
    private static final byte PROTOCOL_LEVEL = 4;
    private static final int CLEAN_SESSION = 0x02;
    private static final int USER_AND_PASSWORD = 0xc0;
    /** A connection publishes far more often, so it never needs to ping. */
    private static final short KEEP_ALIVE_SECONDS = 300;

    private Packets() {}

    /** The user is null if there is no login. */
    static void connect(ByteBuffer out, String clientId, String user, String password) {
        ByteBuffer body = ByteBuffer.allocate(16 * 1024);
        text(body, "MQTT").put(PROTOCOL_LEVEL);
        body.put((byte) (CLEAN_SESSION | (user == null ? 0 : USER_AND_PASSWORD)));
        text(body.putShort(KEEP_ALIVE_SECONDS), clientId);
        if (user != null) {
            text(text(body, user), password);
        }
        header(out, CONNECT, body.position()).put(body.flip());
    }

    static void publish(ByteBuffer out, int packetId, Position position) {
        String topic = "trucks/" + position.truck() + "/position";
        byte[] payload = position.json().getBytes(StandardCharsets.UTF_8);
        header(out, PUBLISH_QOS_1, 4 + topic.length() + payload.length);
        text(out, topic).putShort((short) packetId).put(payload);
    }

    private static ByteBuffer header(ByteBuffer out, int type, int length) {
        out.put((byte) type);
        return length < 128
                ? out.put((byte) length)
                : out.put((byte) (length | 128)).put((byte) (length >> 7));
    }

    private static ByteBuffer text(ByteBuffer out, String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return out.putShort((short) bytes.length).put(bytes);
    }
}
