/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.source;

import java.util.Arrays;
import java.util.List;

/** The key of a row, whatever its format. Both ends of the window are 0 if it has none. */
public record Key(List<Object> values, long start, long end) {
    public static Key of(Object... values) {
        return new Key(Arrays.asList(values), 0, 0);
    }

    /** The columns, followed by the start and the end of the window. */
    public Object part(int index) {
        return index < values.size() ? values.get(index) : (Object) (index == values.size() ? start : end);
    }

    public boolean hasNull() {
        for (Object value : values) {
            if (value == null) {
                return true;
            }
        }
        return false;
    }
}
