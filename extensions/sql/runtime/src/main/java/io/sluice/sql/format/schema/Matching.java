/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.Field;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Pairs the fields of a schema with columns, or with the fields of a struct. */
public final class Matching {
    private Matching() {}

    /** For each name the position of its column, or -1. The exact name wins over the one in upper case. */
    public static int[] columns(List<String> names, List<Field> columns) {
        Map<String, Integer> open = new HashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            open.put(columns.get(i).name().text(), i);
        }
        int[] found = new int[names.size()];
        Arrays.setAll(found, i -> Objects.requireNonNullElse(open.remove(names.get(i)), -1));
        for (int i = 0; i < found.length; i++) {
            if (found[i] < 0) {
                found[i] = Objects.requireNonNullElse(open.remove(names.get(i).toUpperCase(Locale.ROOT)), -1);
            }
        }
        return found;
    }

    /**
     * The same for a writer, which must not lose a column.
     *
     * @throws SqlException if a column has no field
     */
    public static int[] allColumns(List<String> names, List<Field> columns) {
        int[] found = columns(names, columns);
        BitSet placed = new BitSet();
        Arrays.stream(found).filter(column -> column >= 0).forEach(placed::set);
        int missing = placed.nextClearBit(0);
        if (missing < columns.size()) {
            Name name = columns.get(missing).name();
            throw new SqlException("It has no field " + name.sql() + "." + Spelling.hint(name.text(), names));
        }
        return found;
    }
}
