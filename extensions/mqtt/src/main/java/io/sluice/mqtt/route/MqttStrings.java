/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** MQTT's rules for strings, which the keys and headers of other producers need not obey. */
final class MqttStrings {
    static final int BYTES_MAX = 65_535;

    private static final char REPLACEMENT = '\uFFFD';

    private MqttStrings() {}

    /** Null if there are no bytes, or if they are too many, ill-formed or contain U+0000. */
    static String decode(ByteBuffer buffer) {
        if (buffer == null || buffer.remaining() > BYTES_MAX) {
            return null;
        }
        byte[] bytes = bytes(buffer);
        String text = new String(bytes, UTF_8);
        boolean wellFormed = text.indexOf(REPLACEMENT) < 0 || Arrays.equals(bytes, text.getBytes(UTF_8));
        return wellFormed && text.indexOf(0) < 0 ? text : null;
    }

    static boolean isValid(String text) {
        return text.equals(decode(encode(text)));
    }

    /** For a text that is otherwise valid. A character takes at most three bytes. */
    static boolean fits(String text) {
        return text.length() <= BYTES_MAX / 3 || text.getBytes(UTF_8).length <= BYTES_MAX;
    }

    static ByteBuffer encode(String text) {
        return ByteBuffer.wrap(text.getBytes(UTF_8));
    }

    /** Leaves the position alone, because readers share their records. */
    static byte[] bytes(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return bytes;
    }
}
