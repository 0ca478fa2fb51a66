/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.http.filter.Expression.Literal;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the values that a filter requires of one field, by which its subscriber can be looked up. */
final class FilterValues {
    /** The test for equal text, as a type that can be told from other tests. */
    record Equal(Phrase phrase) implements Predicate<ByteBuffer> {
        @Override
        public boolean test(ByteBuffer bytes) {
            return phrase.isAll(bytes);
        }
    }

    private FilterValues() {}

    /** Of several required fields this is the key, or else the first. */
    static Optional<RequiredValues> of(Expression expression, JsonFields jsonFields) {
        Map<Field, Set<Object>> required = required(expression);
        if (required.containsKey(Field.Key.INSTANCE)) {
            return Optional.of(new RequiredValues(RecordField.KEY, required.get(Field.Key.INSTANCE)));
        }
        return required.entrySet().stream()
                .flatMap(entry ->
                        indexed(entry.getKey(), jsonFields)
                                .map(field -> new RequiredValues(field, entry.getValue()))
                                .stream())
                .findFirst();
    }

    private static Optional<RecordField> indexed(Field field, JsonFields jsonFields) {
        if (field instanceof Field.Header header) {
            return Optional.of(new HeaderField(header.name()));
        }
        return field instanceof Field.Json json ? jsonFields.path(json.slot()).map(JsonField::new) : Optional.empty();
    }

    private static Map<Field, Set<Object>> required(Expression expression) {
        if (expression instanceof Expression.And and) {
            Map<Field, Set<Object>> left = required(and.left());
            required(and.right())
                    .forEach((field, values) ->
                            left.merge(field, values, (one, other) -> one.size() <= other.size() ? one : other));
            return left;
        } else if (expression instanceof Expression.Or or) {
            Map<Field, Set<Object>> left = required(or.left());
            Map<Field, Set<Object>> right = required(or.right());
            left.keySet().retainAll(right.keySet());
            left.forEach((field, values) -> values.addAll(right.get(field)));
            return left;
        }
        Map<Field, Set<Object>> required = new LinkedHashMap<>();
        if (expression instanceof Expression.TextTest text && text.test() instanceof Equal equal) {
            required.put(text.field(), new HashSet<>(Set.of(equal.phrase().bytes())));
        } else if (expression instanceof Expression.Compare compare
                && compare.operator() == Expression.Operator.EQUAL) {
            required.put(compare.field(), new HashSet<>(Set.of(canonical(compare.literal()))));
        }
        return required;
    }

    /** Numbers that are equal by value become equal objects. */
    private static Literal canonical(Literal literal) {
        if (!(literal instanceof Expression.Number number) || number.decimal() == null) {
            return literal;
        }
        try {
            return JsonFields.number(number.decimal().stripTrailingZeros());
        } catch (ArithmeticException exponentTooLarge) {
            // All such numbers are looked up as one value, and the filter tells them apart.
            return Expression.Constant.STRUCTURE;
        }
    }

    private record HeaderField(String name) implements RecordField {
        @Override
        public Object valueOf(Record record) {
            if (RecordField.isUndecided(record)) {
                return UNKNOWN;
            }
            for (Record.Header header : record.headers()) {
                if (header.key().equals(name)) {
                    return header.value();
                }
            }
            return null;
        }
    }

    private static final class JsonField implements RecordField {
        private final List<Object> path;
        private final JsonFields fields;
        private final int slot;

        JsonField(List<Object> path) {
            JsonFields.Builder builder = new JsonFields.Builder();
            this.path = path;
            this.slot = builder.slot(path);
            this.fields = builder.build();
        }

        @Override
        public Object valueOf(Record record) {
            return RecordField.isUndecided(record) ? UNKNOWN : canonical(fields.find(record.value())[slot]);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof JsonField field && path.equals(field.path);
        }

        @Override
        public int hashCode() {
            return path.hashCode();
        }
    }
}
