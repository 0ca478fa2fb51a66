/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import java.util.ArrayList;
import java.util.List;

/**
 * The condition that finds a row by all of its values. Equal rows can stand for each other, so any one of them will do.
 *
 * @param columns those of its parameters
 */
record Match(List<String> conditions, List<Column> columns, List<Object> values) {
    Match() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    void add(Dialect dialect, Column column, Object value) {
        if (value == null) {
            // IS NULL would also hold for a composite whose fields are NULL.
            conditions.add(dialect.quote(column.name()) + dialect.type(" IS NOT DISTINCT FROM NULL", " IS NULL"));
            return;
        }
        for (String condition : dialect.equality(column)) {
            conditions.add(condition);
            columns.add(column);
            values.add(value);
        }
    }

    String sql() {
        return String.join(" AND ", conditions);
    }
}
