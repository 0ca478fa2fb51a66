/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.ArrayList;
import java.util.List;

/**
 * {@code TOPK} and {@code TOPKDISTINCT}: the largest values, in descending order. Of equal values the older is first.
 *
 * @param others further columns, which make each element a struct
 */
record Top(Input input, List<Input> others, int limit, boolean distinct) implements StreamAccumulator {
    @Override
    public SqlType resultType() {
        if (others.isEmpty()) {
            return SqlType.array(input.type());
        }
        List<Field> fields = new ArrayList<>(List.of(Field.of("sort_col", input.type())));
        for (int i = 0; i < others.size(); i++) {
            fields.add(Field.of("col" + i, others.get(i).type()));
        }
        return SqlType.array(SqlType.struct(fields));
    }

    @Override
    public SqlType stateType() {
        return resultType();
    }

    @Override
    public Object initial() {
        return List.of();
    }

    @Override
    public Object add(Object state, Evaluation row) {
        BoundedList elements = BoundedList.of(state);
        Object value = input.value(row);
        int position = value == null ? limit : position(elements, value);
        if (position < limit) {
            insert(elements, position, element(value, row), row);
        }
        return elements;
    }

    @Override
    public Object merge(Object earlier, Object later, Evaluation evaluation) {
        BoundedList elements = BoundedList.of(earlier);
        for (Object element : Values.list(later)) {
            int position = position(elements, sortValue(element));
            if (position < limit) {
                insert(elements, position, element, evaluation);
            }
        }
        return elements;
    }

    @Override
    public Object result(Object state) {
        return new ArrayList<>(Values.list(state));
    }

    private void insert(BoundedList elements, int position, Object element, Evaluation row) {
        elements.insert(position, element, elements.size() >= limit ? elements.size() - 1 : -1, input, row);
    }

    /** Where a value belongs, or the limit if it repeats one and may not. */
    private int position(List<Object> elements, Object value) {
        int low = 0;
        int high = elements.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            int order = Values.compare(value, sortValue(elements.get(middle)));
            if (order == 0 && distinct) {
                return limit;
            }
            if (order > 0) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private Object element(Object value, Evaluation row) {
        if (others.isEmpty()) {
            return value;
        }
        List<Object> fields = new ArrayList<>(others.size() + 1);
        fields.add(value);
        others.forEach(other -> fields.add(other.value(row)));
        return fields;
    }

    private Object sortValue(Object element) {
        return others.isEmpty() ? element : Values.list(element).get(0);
    }
}
