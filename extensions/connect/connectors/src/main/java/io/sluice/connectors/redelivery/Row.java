/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.util.Set;

/**
 * What a change touches in the target. Only the sink knows that, because a table's key need not be the record's.
 *
 * @param table a table, index or collection
 * @param key null if the change adds a row that no other change can replace
 * @param fields those that the change sets; null if it replaces or deletes the whole row
 */
public record Row(String table, String key, Set<?> fields) {
    /** Whether nothing of an earlier change of this row is left after this one. */
    boolean covers(Row earlier) {
        return fields == null || (earlier.fields != null && fields.containsAll(earlier.fields));
    }

    Row whole() {
        return new Row(table, key, null);
    }
}
