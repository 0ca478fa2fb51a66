/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.util.List;
import java.util.Set;

/**
 * What a change touches in the target. Only the sink knows that, because a table's key need not be the record's.
 *
 * @param table a table, index or collection
 * @param key null if the change adds a row that no other change can replace
 * @param fields those that the change sets; null if it replaces or deletes the whole row
 * @param keyParts the key in the sink's own terms, for {@link RedeliveringTask#foldKeys}
 */
public record Row(String table, String key, Set<?> fields, List<?> keyParts) {
    /** For a target that compares keys exactly. */
    public Row(String table, String key, Set<?> fields) {
        this(table, key, fields, List.of());
    }

    /** Whether nothing of an earlier change of this row is left after this one. */
    boolean covers(Row earlier) {
        return fields == null || (earlier.fields != null && fields.containsAll(earlier.fields));
    }

    Row whole() {
        return new Row(table, key, null);
    }
}
