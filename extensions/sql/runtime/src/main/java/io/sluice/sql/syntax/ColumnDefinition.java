/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.type.Field;
import java.util.Optional;

/**
 * A column of a stream or table, and the part of the record that holds it.
 *
 * @param header the key of the one header that it holds
 */
public record ColumnDefinition(Field field, Role role, Optional<String> header) {
    public enum Role {
        KEY,
        VALUE,
        HEADERS
    }

    public static ColumnDefinition key(Field field) {
        return new ColumnDefinition(field, Role.KEY, Optional.empty());
    }

    public static ColumnDefinition value(Field field) {
        return new ColumnDefinition(field, Role.VALUE, Optional.empty());
    }
}
