/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A type of a column, with the values that a copy is most likely to get wrong.
 *
 * @param sql the type as {@code CREATE TABLE} takes it
 * @param values expressions of SQL. The first is an ordinary value
 * @param large a value that the database stores outside the row. An array needs {@code SET STORAGE EXTERNAL} for that
 */
public record HardType(String sql, List<String> values, Optional<String> large) {
    /** A name for a column or a table. It needs no quotes, and no other type has it. */
    public String name() {
        return "c_"
                + sql.replace("[]", " array").replaceAll("\\W+", " ").strip().replace(' ', '_');
    }

    public boolean isArray() {
        return sql.endsWith("[]");
    }

    public String ordinary() {
        return values.get(0);
    }

    public List<String> allValues() {
        return Stream.concat(values.stream(), large.stream()).toList();
    }
}
