/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.AbstractMap;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The aggregates that count how often each value occurs: {@code HISTOGRAM}, {@code COUNT(DISTINCT x)}, and {@code MIN}
 * and {@code MAX} of a table.
 *
 * @param summary must not return the map itself
 */
record Multiset(
        Input input,
        Supplier<Map<Object, Object>> newMap,
        SqlType resultType,
        Function<Map<Object, Object>, Object> summary)
        implements Accumulator {
    static Multiset histogram(Input input) {
        SqlType type = SqlType.map(SqlType.STRING, SqlType.BIGINT);
        return new Multiset(input, HashMap::new, type, HashMap::new);
    }

    static Multiset distinctCount(Input input) {
        return new Multiset(input.canonical(), HashMap::new, SqlType.BIGINT, counts -> (long) counts.size());
    }

    static Multiset first(Input input, Comparator<Object> order) {
        return new Multiset(
                input,
                () -> new TreeMap<>(order),
                input.type(),
                counts -> counts.isEmpty() ? null : counts.keySet().iterator().next());
    }

    /** A state that knows its size. One that comes from a store is copied into it once. */
    private static final class Counts extends AbstractMap<Object, Object> {
        private final Map<Object, Object> counts;
        private long bytes;

        Counts(Map<Object, Object> counts) {
            this.counts = counts;
        }

        @Override
        public Set<Map.Entry<Object, Object>> entrySet() {
            return counts.entrySet();
        }
    }

    @Override
    public SqlType stateType() {
        return SqlType.map(input.type(), SqlType.BIGINT);
    }

    @Override
    public Object initial() {
        return new Counts(newMap.get());
    }

    @Override
    public Object add(Object state, Evaluation row) {
        Counts group = adopt(state);
        Object value = input.value(row);
        if (value != null) {
            add(group, value, 1, row);
        }
        return group;
    }

    @Override
    public Object remove(Object state, Evaluation row) {
        Counts group = adopt(state);
        Object value = input.value(row);
        Long count = value == null ? null : (Long) group.counts.get(value);
        if (count != null && count > 1) {
            group.counts.put(value, count - 1);
        } else if (count != null) {
            group.counts.remove(value);
            group.bytes -= size(value);
        }
        return group;
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        Counts group = adopt(earlier);
        Values.map(later).forEach((value, count) -> add(group, value, (Long) count, evaluation));
        return group;
    }

    @Override
    public Object result(Object state) {
        return summary.apply(adopt(state).counts);
    }

    private void add(Counts group, Object value, long rows, Evaluation row) {
        Long count = (Long) group.counts.get(value);
        if (count != null) {
            group.counts.put(value, count + rows);
        } else {
            group.bytes += size(value);
            input.requireSize(group.bytes, row);
            group.counts.put(value, rows);
        }
    }

    private Counts adopt(Object state) {
        if (state instanceof Counts group) {
            return group;
        }
        Counts group = new Counts(newMap.get());
        Values.map(state).forEach((value, count) -> {
            group.counts.put(value, count);
            group.bytes += size(value);
        });
        return group;
    }

    private static long size(Object value) {
        return Input.size(value) + Long.BYTES;
    }
}
