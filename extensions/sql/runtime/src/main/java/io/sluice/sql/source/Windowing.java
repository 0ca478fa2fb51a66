/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.RowException;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The windows that the keys of a stream or table have.
 *
 * @param size in milliseconds; 0 for sessions, whose keys hold both ends
 */
public record Windowing(Window.Type type, long size) {
    public static Windowing of(Window window) {
        return new Windowing(window.type(), window.type() == Window.Type.SESSION ? 0 : window.size());
    }

    public boolean isSession() {
        return type == Window.Type.SESSION;
    }

    /** As in Kafka Streams, a key is followed by the start of its window, or by the end and the start of its session. */
    public int suffixBytes() {
        return isSession() ? 16 : 8;
    }

    public byte[] append(byte[] key, long start, long end) {
        ByteBuffer whole = ByteBuffer.allocate(key.length + suffixBytes()).put(key);
        return (isSession() ? whole.putLong(end) : whole).putLong(start).array();
    }

    /** @throws RowException if the key is too short to have a window */
    public byte[] strip(byte[] whole) {
        if (whole.length < suffixBytes()) {
            throw new RowException("The key has no window");
        }
        return Arrays.copyOf(whole, whole.length - suffixBytes());
    }

    public long start(byte[] whole) {
        return ByteBuffer.wrap(whole).getLong(whole.length - 8);
    }

    public long end(byte[] whole) {
        return isSession() ? ByteBuffer.wrap(whole).getLong(whole.length - 16) : start(whole) + size;
    }
}
