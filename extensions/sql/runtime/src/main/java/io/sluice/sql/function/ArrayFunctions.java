/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.function.Implementation.nullable;
import static io.sluice.sql.function.Implementation.strict;
import static io.sluice.sql.type.Values.list;

import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;

/** Functions that build, search and combine arrays. */
final class ArrayFunctions {
    private static final String OF_TWO = "(first ARRAY<T>, second ARRAY<T>) -> ARRAY<T>";

    private ArrayFunctions() {}

    static Group group() {
        Group group = new Group("Arrays");
        reading(group);
        building(group);
        sets(group);
        return group;
    }

    private static void reading(Group group) {
        group.define("ARRAY_LENGTH", "Returns the number of elements.")
                .overload(
                        "(array ARRAY<T>) -> INTEGER",
                        strict((e, v) -> list(v[0]).size()));
        group.define("ARRAY_CONTAINS", "Tells whether the array has the value, which may be null.")
                .overload(
                        "(array ARRAY<T>, value T) -> BOOLEAN",
                        nullable((e, v) -> v[0] == null
                                ? null
                                : list(v[0]).stream().anyMatch(element -> Values.equal(element, v[1]))));
        group.define("ARRAY_MAX", "Returns the largest element that is not null, or null if there is none.")
                .overload("(array ARRAY<PRIMITIVE>) -> PRIMITIVE", strict((e, v) -> extreme(list(v[0]), 1)));
        group.define("ARRAY_MIN", "Returns the smallest element that is not null, or null if there is none.")
                .overload("(array ARRAY<PRIMITIVE>) -> PRIMITIVE", strict((e, v) -> extreme(list(v[0]), -1)));
        group.define("ARRAY_JOIN", "Joins the elements as text. Nulls are skipped, and a null delimiter is empty.")
                .overload("(array ARRAY<PRIMITIVE>, [delimiter STRING = ',']) -> STRING", ArrayFunctions::join);
    }

    private static void building(Group group) {
        group.define("ARRAY_CONCAT", "Appends the second array to the first. If one is null, it returns the other.")
                .overload(OF_TWO, nullable((e, v) -> concat(e, list(v[0]), list(v[1]))));
        group.define("ARRAY_REMOVE", "Removes all elements that equal the value, which may be null.")
                .overload("(array ARRAY<T>, value T) -> ARRAY<T>", nullable((e, v) -> remove(list(v[0]), v[1])));
        group.define("ARRAY_SORT", "Sorts the elements. The direction is `ASC` or `DESC`. Nulls come last in both.")
                .overload(
                        "(array ARRAY<PRIMITIVE>, [direction STRING = 'ASC']) -> ARRAY<PRIMITIVE>",
                        call -> call.parse(1, ArrayFunctions::direction)
                                .strict((e, v) -> sort(e, list(v[0]), (int) v[1])));
        group.define(
                        "SLICE",
                        "Returns the elements between two positions, including both. The first position is 1. A null"
                                + " position stands for that end of the array, and so does one beyond it.")
                .overload(
                        "(array ARRAY<T>, from INTEGER, to INTEGER) -> ARRAY<T>",
                        nullable((e, v) -> v[0] == null ? null : slice(list(v[0]), (Integer) v[1], (Integer) v[2])));
        group.define(
                        "GENERATE_SERIES",
                        "Returns the numbers from `start` to `end`, including both. Without a step it counts up or"
                                + " down by 1. A step that is 0 or leads away from `end` is an error.")
                .overload("(start INTEGER, end INTEGER, [step INTEGER]) -> ARRAY<INTEGER>", series(n -> (int) n))
                .overload("(start BIGINT, end BIGINT, [step INTEGER]) -> ARRAY<BIGINT>", series(n -> n));
    }

    private static void sets(Group group) {
        group.define("ARRAY_DISTINCT", "Returns each element once, in the order of first occurrence.")
                .overload("(array ARRAY<T>) -> ARRAY<T>", strict((e, v) -> new ArrayList<>(set(e, v[0]))));
        group.define("ARRAY_UNION", "Returns the distinct elements of both arrays, in the order of first occurrence.")
                .overload(OF_TWO, strict((e, v) -> new ArrayList<>(set(e, concat(e, list(v[0]), list(v[1]))))));
        group.define("ARRAY_INTERSECT", "Returns the distinct elements of the first array that the second also has.")
                .overload(OF_TWO, combine(Set::retainAll));
        group.define("ARRAY_EXCEPT", "Returns the distinct elements of the first array that the second does not have.")
                .overload(OF_TWO, combine(Set::removeAll));
    }

    /** The largest value for the sign 1, and the smallest for -1. Nulls are skipped. */
    static Object extreme(List<Object> values, int sign) {
        Object best = null;
        for (Object value : values) {
            if (value != null && (best == null || Integer.signum(Values.compare(value, best)) == sign)) {
                best = value;
            }
        }
        return best;
    }

    private static Operand join(Call call) {
        SqlType type = call.type(0).element();
        return call.nullable((evaluation, v) -> {
            if (v[0] == null) {
                return null;
            }
            StringJoiner text = new StringJoiner(v[1] == null ? "" : (String) v[1]);
            for (Object element : list(v[0])) {
                if (element != null) {
                    evaluation.requireSize(text.add(Values.text(element, type)).length());
                }
            }
            return text.toString();
        });
    }

    private static List<Object> concat(Evaluation evaluation, List<Object> first, List<Object> second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        Cost.addSize(evaluation, Cost.addSize(evaluation, 0, first), second);
        List<Object> both = new ArrayList<>(first.size() + second.size());
        both.addAll(first);
        both.addAll(second);
        return both;
    }

    private static List<Object> remove(List<Object> array, Object value) {
        return array == null
                ? null
                : array.stream()
                        .filter(element -> !Values.equal(element, value))
                        .toList();
    }

    private static int direction(String word) {
        return switch (word.toUpperCase(Locale.ROOT)) {
            case "ASC", "ASCENDING" -> 1;
            case "DESC", "DESCENDING" -> -1;
            default -> throw new RowException(RowException.quote(word) + " is no direction. Use ASC or DESC");
        };
    }

    private static List<Object> sort(Evaluation evaluation, List<Object> array, int direction) {
        evaluation.spend(array.size());
        Comparator<Object> ascending = Values::compare;
        List<Object> sorted = new ArrayList<>(array);
        sorted.sort(Comparator.nullsLast(direction > 0 ? ascending : ascending.reversed()));
        return sorted;
    }

    private static List<Object> slice(List<Object> array, Integer from, Integer to) {
        int last = to == null ? array.size() : Math.clamp(to, 0, array.size());
        return new ArrayList<>(array.subList(from == null ? 0 : Math.clamp(from - 1L, 0, last), last));
    }

    private static Implementation series(LongFunction<Object> element) {
        return strict((evaluation, v) -> {
            long start = ((Number) v[0]).longValue();
            long end = ((Number) v[1]).longValue();
            long step = v.length > 2 ? (int) v[2] : end < start ? -1 : 1;
            if (step == 0 || (start != end && (end > start) != (step > 0))) {
                throw new RowException("A step of " + step + " does not lead from " + start + " to " + end);
            }
            // the distance between two BIGINTs may need all 64 bits
            long steps = Long.divideUnsigned(step > 0 ? end - start : start - end, Math.abs(step));
            evaluation.spend(steps < 0 || steps > Integer.MAX_VALUE ? 1L << Integer.SIZE : steps + 1);
            List<Object> series = new ArrayList<>((int) steps + 1);
            for (long i = 0; i <= steps; i++) {
                series.add(element.apply(start + i * step));
            }
            return series;
        });
    }

    private static Set<Object> set(Evaluation evaluation, Object array) {
        evaluation.spend(list(array).size());
        return new LinkedHashSet<>(list(array));
    }

    private static Implementation combine(BiConsumer<Set<Object>, Set<Object>> operation) {
        return strict((evaluation, v) -> {
            Set<Object> result = set(evaluation, v[0]);
            operation.accept(result, set(evaluation, v[1]));
            return new ArrayList<>(result);
        });
    }
}
