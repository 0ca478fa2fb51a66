/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.actors.coordinator.EventFormat;
import io.sluice.actors.coordinator.FieldReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A record of {@code __mqtt_sessions}. It is encoded at once, because its session goes on changing.
 *
 * <pre>
 *   key                        value, after an i16 version, which is 0
 *   i16 0, client id as UTF-8  a session, see {@link SessionFields}; null when it has ended
 *   i16 1                      positions: up to where the backlogs of all sessions before this record are complete
 *   i16 2                      i64: the number of the next will
 * </pre>
 *
 * @param clientId empty unless the type is {@link #SESSION}
 * @param value without the version
 */
public record SessionEvent(int type, String clientId, byte[] value) {
    static final int SESSION = 0;
    static final int POSITIONS = 1;
    static final int NEXT_WILL = 2;

    private static final short VERSION = 0;

    /** The conversion to records and back. */
    public static final EventFormat<SessionEvent> FORMAT = new EventFormat<>() {
        @Override
        public byte[] key(SessionEvent event) {
            return prefixed((short) event.type(), event.clientId().getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public byte[] value(SessionEvent event) {
            return event.value() == null ? null : prefixed(VERSION, event.value());
        }

        @Override
        public SessionEvent read(ByteBuffer key, ByteBuffer value) {
            int type = new FieldReader(key).int16();
            if (type < SESSION || type > NEXT_WILL || (value != null && new FieldReader(value).int16() != VERSION)) {
                return null;
            }
            return new SessionEvent(
                    type, new String(rest(key), StandardCharsets.UTF_8), value == null ? null : rest(value));
        }
    };

    private static byte[] prefixed(short prefix, byte[] bytes) {
        return ByteBuffer.allocate(Short.BYTES + bytes.length)
                .putShort(prefix)
                .put(bytes)
                .array();
    }

    private static byte[] rest(ByteBuffer prefixed) {
        byte[] bytes = new byte[prefixed.remaining() - Short.BYTES];
        prefixed.get(prefixed.position() + Short.BYTES, bytes);
        return bytes;
    }
}
