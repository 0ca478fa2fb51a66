/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Values;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The values that a group keeps. It knows its size in bytes, so that adding a value need not visit the others. */
final class BoundedList extends AbstractList<Object> {
    private final List<Object> values;
    private long bytes;

    /** Built at the first search, and dropped when a value is removed. */
    private Set<Object> index;

    private BoundedList(List<Object> stored) {
        values = new ArrayList<>(stored);
        for (Object value : values) {
            bytes += Input.size(value);
        }
    }

    /** A state that comes from a store is copied once. */
    static BoundedList of(Object state) {
        return state instanceof BoundedList list ? list : new BoundedList(Values.list(state));
    }

    /**
     * Inserts a value.
     *
     * @param evicted the position of a value that makes room for it, or -1
     */
    void insert(int position, Object value, int evicted, Input input, Evaluation row) {
        long size = Input.size(value);
        input.requireSize(bytes + size - (evicted < 0 ? 0 : Input.size(values.get(evicted))), row);
        if (evicted >= 0) {
            remove(evicted);
        }
        values.add(evicted >= 0 && evicted < position ? position - 1 : position, value);
        bytes += size;
        if (index != null) {
            index.add(value);
        }
    }

    @Override
    public Object remove(int position) {
        Object value = values.remove(position);
        bytes -= Input.size(value);
        index = null;
        return value;
    }

    @Override
    public boolean contains(Object value) {
        if (index == null) {
            index = new HashSet<>(values);
        }
        return index.contains(value);
    }

    @Override
    public Object get(int position) {
        return values.get(position);
    }

    @Override
    public int size() {
        return values.size();
    }
}
