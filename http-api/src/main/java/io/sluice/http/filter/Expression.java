/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.function.Predicate;

/** A filter, parsed. */
sealed interface Expression {
    record And(Expression left, Expression right) implements Expression {}

    record Or(Expression left, Expression right) implements Expression {}

    record Not(Expression inner) implements Expression {}

    /** A condition on one field. */
    sealed interface Test extends Expression {
        Field field();
    }

    /** The record has the field. */
    record Exists(Field field) implements Test {}

    /** A missing field, or one of another type, equals nothing: then only {@code !=} holds. */
    record Compare(Field field, Operator operator, Literal literal) implements Test {}

    /** The field has text, and the text passes the test. */
    record TextTest(Field.Text field, Predicate<ByteBuffer> test) implements Test {}

    /** The field has bytes. Unlike a test of them, this has an answer for every record. */
    record HasBytes(Field.Text field) implements Test {}

    /** The field is in an empty list, which is never true. */
    record InNothing(Field field) implements Test {}

    /** The field is a JSON string that passes the test. */
    record StringTest(Field.Json field, Predicate<String> test) implements Test {}

    /** How two values may be compared. Order is for numbers and, by code unit, for texts. */
    enum Operator {
        EQUAL,
        NOT_EQUAL,
        LESS,
        LESS_OR_EQUAL,
        GREATER,
        GREATER_OR_EQUAL;

        /** @param order as of {@link Comparable#compareTo} */
        boolean holds(int order) {
            return switch (this) {
                case EQUAL -> order == 0;
                case NOT_EQUAL -> order != 0;
                case LESS -> order < 0;
                case LESS_OR_EQUAL -> order <= 0;
                case GREATER -> order > 0;
                case GREATER_OR_EQUAL -> order >= 0;
            };
        }

        /** @param value what the record has; null if nothing */
        boolean holds(Literal value, Literal literal) {
            if (value instanceof Number number && literal instanceof Number other) {
                return holds(number.compareTo(other));
            }
            if (value instanceof Text found && literal instanceof Text other) {
                return holds(found.text().compareTo(other.text()));
            }
            boolean equal = value instanceof Constant && value == literal;
            return this == NOT_EQUAL ? !equal : this == EQUAL && equal;
        }
    }

    /** A value in a filter; also what is found in a record. */
    sealed interface Literal {}

    record Text(String text) implements Literal {}

    /** {@code decimal} is null where the number is whole and fits a long, which is the usual case. */
    record Number(long whole, BigDecimal decimal) implements Literal {
        static Number of(BigDecimal decimal) {
            try {
                return new Number(decimal.longValueExact(), null);
            } catch (ArithmeticException e) {
                return new Number(0, decimal);
            }
        }

        int compareTo(Number other) {
            return decimal == null && other.decimal == null
                    ? Long.compare(whole, other.whole)
                    : exact().compareTo(other.exact());
        }

        private BigDecimal exact() {
            return decimal == null ? BigDecimal.valueOf(whole) : decimal;
        }
    }

    /** {@code true}, {@code false} and {@code null}; and what only exists: an object or an array. */
    enum Constant implements Literal {
        TRUE,
        FALSE,
        NULL,
        STRUCTURE
    }
}
