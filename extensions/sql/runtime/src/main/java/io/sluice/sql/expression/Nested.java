/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.Name;
import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Cost;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Builds arrays, maps and structs, and takes them apart. What is missing is null. */
final class Nested {
    private Nested() {}

    private static SqlType typeOf(List<Operand> alike, String constructor) {
        if (alike.isEmpty() || alike.get(0).type().is(Kind.NULL)) {
            throw new SqlException("The type of this " + constructor
                    + " is unknown. Give it a value that is not NULL, or CAST(NULL AS type)");
        }
        return alike.get(0).type();
    }

    private static List<Object> evaluate(Evaluator[] parts, Evaluation row) {
        Object[] values = new Object[parts.length];
        row.spend(parts.length);
        long size = 0;
        for (int i = 0; i < parts.length; i++) {
            values[i] = parts[i].evaluate(row);
            size = Cost.addSize(row, size, values[i]);
        }
        return Arrays.asList(values);
    }

    static Operand array(List<Operand> elements) {
        Evaluator[] parts = Logic.evaluators(elements);
        return new Operand(SqlType.array(typeOf(elements, "ARRAY")), row -> evaluate(parts, row));
    }

    static Operand map(List<Operand> keys, List<Operand> values) {
        Evaluator[] keyParts = Logic.evaluators(keys);
        Evaluator[] valueParts = Logic.evaluators(values);
        return new Operand(SqlType.map(typeOf(keys, "MAP"), typeOf(values, "MAP")), row -> {
            Map<Object, Object> map = new HashMap<>();
            row.spend(keyParts.length);
            long size = 0;
            for (int i = 0; i < keyParts.length; i++) {
                Object key = keyParts[i].evaluate(row);
                Object value = valueParts[i].evaluate(row);
                size = Cost.addSize(row, Cost.addSize(row, size, key), value);
                map.put(key, value);
            }
            return map;
        });
    }

    static Operand struct(List<Name> names, List<Operand> values) {
        List<Field> fields = IntStream.range(0, names.size())
                .mapToObj(i -> new Field(names.get(i), values.get(i).type()))
                .toList();
        Evaluator[] parts = Logic.evaluators(values);
        return new Operand(SqlType.struct(fields), row -> evaluate(parts, row));
    }

    static Operand member(Operand struct, Name name) {
        if (!struct.type().is(Kind.STRUCT)) {
            throw new SqlException("-> needs a STRUCT, not " + struct.type());
        }
        List<Field> fields = struct.type().fields();
        int index = Field.indexOf(fields, name);
        if (index < 0) {
            throw new SqlException("The struct has no field " + name + "."
                    + Spelling.hint(
                            name.text(),
                            fields.stream().map(field -> field.name().text()).toList()));
        }
        Evaluator inner = struct.evaluator();
        return new Operand(
                fields.get(index).type(),
                row -> inner.evaluate(row) instanceof List<?> values ? values.get(index) : null);
    }

    static Operand subscript(Operand container, Operand index) {
        SqlType type = container.type();
        Evaluator inner = container.evaluator();
        if (type.is(Kind.MAP) && Coercion.widens(index.type(), type.key())) {
            Evaluator key = index.as(type.key()).evaluator();
            return new Operand(
                    type.value(),
                    row -> inner.evaluate(row) instanceof Map<?, ?> map ? map.get(key.evaluate(row)) : null);
        }
        if (!type.is(Kind.ARRAY) || !Coercion.widens(index.type(), SqlType.BIGINT)) {
            throw new SqlException(
                    "[] takes an array and an integer, or a map and a key, not " + type + " and " + index.type());
        }
        Evaluator position = index.evaluator();
        return new Operand(type.element(), row -> {
            if (inner.evaluate(row) instanceof List<?> list && position.evaluate(row) instanceof Number number) {
                long at = number.longValue() < 0 ? list.size() + number.longValue() : number.longValue() - 1;
                return at >= 0 && at < list.size() ? list.get((int) at) : null;
            }
            return null;
        });
    }
}
