/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Name;
import io.sluice.sql.type.SqlType;
import java.util.Map;

/**
 * What the names in a statement stand for, apart from sources and columns.
 *
 * @param variables for {@code ${name}}, in any case
 * @param parameters for {@code :name}: null, text, truth values, numbers, and lists and maps of these
 * @param types those of {@code CREATE TYPE}
 */
public record Bindings(Map<String, String> variables, Map<String, Object> parameters, Map<Name, SqlType> types) {
    public static final Bindings NONE = new Bindings(Map.of(), Map.of(), Map.of());
}
