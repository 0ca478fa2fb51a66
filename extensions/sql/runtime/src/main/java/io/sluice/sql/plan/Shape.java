/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.source.Windowing;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows that a step gives.
 *
 * @param columns with names that are unique in the whole plan
 * @param key the types of the key's columns
 */
public record Shape(List<Field> columns, List<SqlType> key, Optional<Windowing> window, boolean isTable) {
    Shape plus(List<Field> added) {
        return new Shape(Stream.concat(columns.stream(), added.stream()).toList(), key, window, isTable);
    }

    public List<SqlType> types() {
        return columns.stream().map(Field::type).toList();
    }
}
