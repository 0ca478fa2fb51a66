/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.function.Implementation.strict;
import static io.sluice.sql.type.Values.list;
import static io.sluice.sql.type.Values.map;

import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Functions that build maps and take them apart. */
final class MapFunctions {
    private MapFunctions() {}

    static Group group() {
        Group group = new Group("Maps");
        group.define(
                        "AS_MAP",
                        "Pairs each key with the value at the same position, or with null. The last of equal"
                                + " keys wins, and a null key is an error.")
                .overload(
                        "(keys ARRAY<K>, values ARRAY<V>) -> MAP<K, V>", strict((e, v) -> zip(list(v[0]), list(v[1]))));
        group.define("MAP_KEYS", "Returns the keys, in no particular order.")
                .overload(
                        "(map MAP<K, V>) -> ARRAY<K>",
                        strict((e, v) -> new ArrayList<>(map(v[0]).keySet())));
        group.define("MAP_VALUES", "Returns the values, in the order of `MAP_KEYS`.")
                .overload(
                        "(map MAP<K, V>) -> ARRAY<V>",
                        strict((e, v) -> new ArrayList<>(map(v[0]).values())));
        group.define(
                        "MAP_UNION",
                        "Returns the entries of both maps. The second wins if both have a key. If one map is null, it"
                                + " returns the other.")
                .overload(
                        "(first MAP<K, V>, second MAP<K, V>) -> MAP<K, V>",
                        Implementation.nullable((e, v) -> union(e, map(v[0]), map(v[1]))));
        group.define("ENTRIES", "Returns a struct for each entry. They are sorted by key if `sorted` is true.")
                .overload(
                        "(map MAP<PRIMITIVE, T>, sorted BOOLEAN) -> ARRAY<STRUCT<K PRIMITIVE, V T>>",
                        strict((e, v) -> entries(e, map(v[0]), (boolean) v[1])));
        return group;
    }

    static Object requireKey(Object key) {
        if (key == null) {
            throw new RowException("The key of a map must not be null");
        }
        return key;
    }

    private static Map<Object, Object> zip(List<Object> keys, List<Object> values) {
        Map<Object, Object> map = new HashMap<>();
        for (int i = 0; i < keys.size(); i++) {
            map.put(requireKey(keys.get(i)), i < values.size() ? values.get(i) : null);
        }
        return map;
    }

    private static Map<Object, Object> union(
            Evaluation evaluation, Map<Object, Object> first, Map<Object, Object> second) {
        if (first == null || second == null) {
            return first == null ? second : first;
        }
        Map<Object, Object> both = new HashMap<>();
        both.putAll(first);
        both.putAll(second);
        Cost.addSize(evaluation, 0, both);
        return both;
    }

    private static List<List<Object>> entries(Evaluation evaluation, Map<Object, Object> map, boolean sorted) {
        evaluation.spend(map.size());
        List<List<Object>> entries = new ArrayList<>(map.size());
        map.forEach((key, value) -> entries.add(Arrays.asList(key, value)));
        if (sorted) {
            entries.sort(Comparator.comparing(entry -> entry.get(0), Comparator.nullsLast(Values::compare)));
        }
        return entries;
    }
}
