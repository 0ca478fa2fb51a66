/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import io.sluice.actors.subscription.IndexedFilter;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.http.encoding.DecodedHeaders;
import io.sluice.http.encoding.Side;
import io.sluice.http.filter.Expression.Literal;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;

/**
 * A filter, ready to be asked. The JSON of a value is parsed at most once a record, and only if the rest of the filter does not decide. Text is compared as bytes ({@link Phrase}).
 * Thread-safe.
 */
public final class Filter implements IndexedFilter {
    /** Characters that a filter may have. */
    public static final int MAX_LENGTH = 4096;

    private final String text;
    private final Expression expression;
    private final JsonFields jsonFields;
    private final Optional<RequiredValues> required;

    private Filter(String text, Expression expression, JsonFields jsonFields) {
        this.text = text;
        this.expression = expression;
        this.jsonFields = jsonFields;
        this.required = FilterValues.of(expression, jsonFields);
    }

    /** @throws FilterSyntaxException says what is wrong with it, and where */
    public static Filter parse(String text) throws FilterSyntaxException {
        return parse(text, Map.of());
    }

    /** @param parameters for each {@code :name} a string, a number, a boolean, or a list of these */
    public static Filter parse(String text, Map<String, ?> parameters) throws FilterSyntaxException {
        if (text.length() > MAX_LENGTH) {
            throw new FilterSyntaxException(MAX_LENGTH + 1, "longer than " + MAX_LENGTH + " characters");
        }
        JsonFields.Builder jsonFields = new JsonFields.Builder();
        Expression expression = new FilterParser(text, parameters, jsonFields).parse();
        return new Filter(text, expression, jsonFields.build());
    }

    @Override
    public boolean matches(String topic, int partition, Record record) {
        Question question = new Question(partition, record);
        return question.holds(expression) || question.undecided;
    }

    @Override
    public Optional<RequiredValues> required(String topic) {
        return required;
    }

    @Override
    public String toString() {
        return text;
    }

    Expression expression() {
        return expression;
    }

    JsonFields jsonFields() {
        return jsonFields;
    }

    /** About one record. */
    final class Question {
        private final int partition;
        private final Record record;
        private Literal[] json;
        private boolean undecided;

        Question(int partition, Record record) {
            this.partition = partition;
            this.record = record;
        }

        /** Whether a test so far has read a side for which the registry could not be asked. */
        boolean isUndecided() {
            return undecided;
        }

        boolean holds(Expression asked) {
            if (asked instanceof Expression.Compare compare) {
                return compare.operator().holds(value(compare.field()), compare.literal());
            }
            if (asked instanceof Expression.TextTest text) {
                ByteBuffer bytes = bytes(text.field());
                return bytes != null && text.test().test(bytes);
            }
            if (asked instanceof Expression.And and) {
                return holds(and.left()) && holds(and.right());
            }
            if (asked instanceof Expression.Or or) {
                return holds(or.left()) || holds(or.right());
            }
            if (asked instanceof Expression.Not not) {
                return !holds(not.inner());
            }
            if (asked instanceof Expression.StringTest string) {
                return value(string.field()) instanceof Expression.Text found
                        && string.test().test(found.text());
            }
            if (asked instanceof Expression.HasBytes has) {
                return bytes(has.field()) != null;
            }
            return asked instanceof Expression.Exists exists && exists(exists.field());
        }

        /** Whether the test is about a value that the record does not have. One that asks for its presence is not. */
        boolean lacksValueFor(Expression.Test test) {
            return switch (test) {
                case Expression.Exists _, Expression.HasBytes _ -> false;
                case Expression.Compare compare
                when compare.literal() == Expression.Constant.NULL -> value(compare.field()) == null;
                default -> !hasValue(test.field());
            };
        }

        private boolean hasValue(Field field) {
            if (field instanceof Field.Text text) {
                return bytes(text) != null;
            }
            Literal value = value(field);
            return value != null && value != Expression.Constant.NULL;
        }

        private boolean exists(Field field) {
            if (field instanceof Field.Header header) {
                return header(header.name()) != null;
            }
            return field instanceof Field.Text text ? bytes(text) != null : value(field) != null;
        }

        /** Null where there is nothing. */
        private Literal value(Field field) {
            if (field instanceof Field.Json at) {
                if (json == null) {
                    json = jsonFields.find(read(Side.VALUE));
                }
                return json[at.slot()];
            }
            return new Expression.Number(partition, null);
        }

        /** Null where there is nothing, and for a header without a value. */
        private ByteBuffer bytes(Field.Text field) {
            if (field instanceof Field.Header at) {
                Record.Header header = header(at.name());
                return header == null ? null : header.value();
            }
            return read(field == Field.Key.INSTANCE ? Side.KEY : Side.VALUE);
        }

        private ByteBuffer read(Side side) {
            undecided |= DecodedHeaders.isUndecided(record, side);
            return side.of(record);
        }

        private Record.Header header(String name) {
            for (Record.Header header : record.headers()) {
                if (header.key().equals(name)) {
                    return header;
                }
            }
            return null;
        }
    }
}
