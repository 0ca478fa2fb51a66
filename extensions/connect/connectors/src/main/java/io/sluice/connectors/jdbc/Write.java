/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Change;
import java.util.List;

/**
 * One row's change, ready to be bound.
 *
 * @param values those of the shape's columns
 */
record Write(Change change, Shape shape, List<Object> values) {
    enum Action {
        INSERT,
        UPSERT,
        /** For a row with an unavailable value: an upsert without it would violate NOT NULL. */
        UPDATE,
        DELETE,
        TRUNCATE
    }

    /**
     * Writes of the same shape share a statement. The columns that find the row are the last ones.
     *
     * @param byOldRow the statement for a change without a key, or null
     */
    record Shape(Table table, Action action, List<Column> columns, String byOldRow) {
        Shape(Table table, Action action, List<Column> columns) {
            this(table, action, columns, null);
        }
    }

    /** Empty unless the statement names a key. */
    List<Object> key() {
        int keys = shape.action() == Action.INSERT || values.isEmpty()
                ? 0
                : shape.table().keySize();
        return values.subList(values.size() - keys, values.size());
    }
}
