/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** Estimates the bytes of heap that a value takes, with the reference to it. */
public final class HeapSize {
    private static final int OBJECT = 24;

    private HeapSize() {}

    public static long of(Object value) {
        long bytes = OBJECT;
        if (value instanceof Long || value instanceof Integer) {
            return bytes;
        } else if (value instanceof String text) {
            bytes += OBJECT + 2L * text.length();
        } else if (value instanceof ByteBuffer data) {
            bytes += 2 * OBJECT + data.capacity();
        } else if (value instanceof BigDecimal decimal) {
            bytes += 2 * OBJECT + decimal.precision();
        } else if (value instanceof List<?> elements) {
            for (Object element : elements) {
                bytes += of(element);
            }
        } else if (value instanceof Map<?, ?> map) {
            for (Map.Entry<?, ?> entry : map.entrySet()) {
                bytes += 2 * OBJECT + of(entry.getKey()) + of(entry.getValue());
            }
        }
        return bytes;
    }
}
