/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.Limits;
import io.sluice.sql.Position;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Literals;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Gives the members of a list one type, for {@code IN} and the constructors. A literal takes the type of those before
 * it, so {@code id IN ('10')} compares numbers.
 */
final class CommonType {
    private CommonType() {}

    static List<Operand> of(List<Expression> members, Function<Expression, Operand> compiler, Limits limits) {
        List<Operand> operands = new ArrayList<>();
        SqlType common = SqlType.NULL;
        for (Expression member : members) {
            Operand operand = compiler.apply(adapt(member, common, limits));
            common = merge(common, operand.type(), member.position());
            operands.add(operand);
        }
        return widen(operands, common);
    }

    /** Without converting literals. */
    static List<Operand> of(List<Operand> operands) {
        return widen(operands, operands.stream().map(Operand::type).reduce(SqlType.NULL, (a, b) -> merge(a, b, null)));
    }

    private static SqlType merge(SqlType before, SqlType next, Position position) {
        return Coercion.common(before, next)
                .orElseThrow(
                        () -> new SqlException(before + " and " + next + " have no common type. Use CAST", position));
    }

    private static List<Operand> widen(List<Operand> operands, SqlType type) {
        return operands.stream().map(operand -> operand.as(type)).toList();
    }

    private static Expression adapt(Expression expression, SqlType wanted, Limits limits) {
        Node node = expression.node();
        if (node instanceof Node.Literal literal && literal.value() != null) {
            try {
                return literal(literal, wanted, limits).orElse(expression).at(expression.position());
            } catch (SqlException mistake) {
                throw mistake.at(expression.position());
            }
        }
        IntFunction<SqlType> inner;
        if (node == Operator.ARRAY && wanted.is(Kind.ARRAY)) {
            inner = i -> wanted.element();
        } else if (node == Operator.MAP && wanted.is(Kind.MAP)) {
            inner = i -> i % 2 == 0 ? wanted.key() : wanted.value();
        } else if (node instanceof Node.Struct struct && wanted.is(Kind.STRUCT)) {
            inner = i -> {
                int field = Field.indexOf(wanted.fields(), struct.fields().get(i));
                return field < 0 ? SqlType.NULL : wanted.fields().get(field).type();
            };
        } else {
            return expression;
        }
        return expression.with(IntStream.range(0, expression.operands().size())
                .mapToObj(i -> adapt(expression.operand(i), inner.apply(i), limits))
                .toList());
    }

    /** Unlike in a statement, an exponent in text makes no double of it. */
    private static Expression number(String text, SqlType wanted, Limits limits) {
        Expression number = Literals.number(text, limits);
        if (((Node.Literal) number.node()).value() instanceof Double value && !wanted.is(Kind.DOUBLE)) {
            BigDecimal exact = BigDecimal.valueOf(value).stripTrailingZeros();
            return Expression.literal(Decimals.typeOf(exact), exact.setScale(Math.max(0, exact.scale())));
        }
        return number;
    }

    private static Optional<Expression> literal(Node.Literal literal, SqlType wanted, Limits limits) {
        String text = Values.text(literal.value(), literal.type());
        if (wanted.is(Kind.STRING)) {
            return Optional.of(Expression.literal(wanted, text));
        } else if (!literal.type().is(Kind.STRING)) {
            return Optional.empty();
        } else if (wanted.kind().isNumber()) {
            return Optional.of(number(text.trim(), wanted, limits));
        } else if (wanted.kind().isTime()) {
            return Optional.of(Expression.literal(wanted, Comparison.parse(text, wanted)));
        } else if (wanted.is(Kind.BOOLEAN)
                && Stream.of("true", "yes", "false", "no").anyMatch(word -> Casts.startsWord(text.trim(), word))) {
            return Optional.of(Expression.literal(
                    wanted, Casts.between(SqlType.STRING, wanted).apply(text)));
        }
        return Optional.empty();
    }
}
