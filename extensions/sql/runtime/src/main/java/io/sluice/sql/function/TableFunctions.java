/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Functions that turn one row into several. Each gives an array with an element for each new row. */
final class TableFunctions {
    static final String GROUP = "Table functions";

    /** No limit on steps allows more combinations, and their number still fits into an int. */
    private static final int MAX_CUBE_DIMENSIONS = 30;

    private TableFunctions() {}

    static Group group() {
        Group group = new Group(GROUP);
        group.define(
                        "EXPLODE",
                        "Makes a row for each element. A null or empty array makes none. Several table functions in"
                                + " one query advance together, and the shorter ones are filled with null.")
                .overload("(array ARRAY<T>) -> T", rows((evaluation, v) -> v[0]));
        group.define(
                        "CUBE_EXPLODE",
                        "Makes a row for each way to replace some of the elements with null. An array of n elements"
                                + " that are not null makes 2^n rows.")
                .overload("(array ARRAY<T>) -> ARRAY<T>", rows((evaluation, v) -> cube(evaluation, Values.list(v[0]))));
        return group;
    }

    private static Implementation rows(Implementation.Computation computation) {
        return call -> call.returning(SqlType.array(call.result())).strict(computation);
    }

    private static List<Object> cube(Evaluation evaluation, List<Object> elements) {
        int[] present = IntStream.range(0, elements.size())
                .filter(index -> elements.get(index) != null)
                .toArray();
        int count = 1 << Math.min(present.length, MAX_CUBE_DIMENSIONS);
        evaluation.spend((long) count * elements.size());
        List<Object> rows = new ArrayList<>(count);
        for (int mask = 0; mask < count; mask++) {
            Object[] row = new Object[elements.size()];
            for (int bit = 0; bit < present.length; bit++) {
                int index = present[present.length - 1 - bit];
                row[index] = (mask >> bit & 1) == 0 ? null : elements.get(index);
            }
            rows.add(Arrays.asList(row));
        }
        return rows;
    }
}
