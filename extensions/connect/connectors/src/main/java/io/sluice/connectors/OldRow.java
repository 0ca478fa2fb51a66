/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.Map;

/**
 * Stands for the key in an update or a delete from a table that has none.
 *
 * @param fields empty if the source has not sent them
 */
public record OldRow(Map<?, ?> fields) {
    public static final String NEEDS_KEY = "an update or a delete needs a key; give the source table a primary key";

    /** Takes the field "before" of an envelope. */
    static OldRow of(Object before) {
        return new OldRow(before instanceof Map<?, ?> fields ? fields : Map.of());
    }
}
