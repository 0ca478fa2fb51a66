/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.lookup;

import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the keys to which a lookup's condition confines it. The condition is still applied to their rows. */
public final class KeyCondition {
    /** More keys than this are found by a scan. */
    private static final int KEYS_MAX = 10_000;

    private KeyCondition() {}

    /** Empty if the table must be scanned. */
    public static Optional<List<List<Object>>> keys(Plan plan) {
        if (!(plan.root() instanceof Step.Filter filter)) {
            return Optional.empty();
        }
        Step.Scan scan = (Step.Scan) filter.input();
        List<List<Object>> keys = List.of(List.of());
        for (Field column : scan.source().fields(ColumnDefinition.Role.KEY)) {
            Field planned =
                    scan.shape().columns().get(Field.indexOf(scan.source().row(), column.name()));
            Optional<List<Object>> values = values(filter.condition(), planned);
            if (values.isEmpty() || (long) keys.size() * values.get().size() > KEYS_MAX) {
                return Optional.empty();
            }
            keys = keys.stream()
                    .flatMap(start -> values.get().stream()
                            .distinct()
                            .map(value -> Stream.concat(start.stream(), Stream.of(value))
                                    .toList()))
                    .toList();
        }
        return Optional.of(keys);
    }

    /** The values that the column can have in a row that matches. */
    private static Optional<List<Object>> values(Expression condition, Field column) {
        List<Expression> operands = condition.operands();
        Expression wanted = Expression.column(column.name());
        Node node = condition.node();
        if (node == Operator.AND) {
            return operands.stream()
                    .flatMap(operand -> values(operand, column).stream())
                    .findFirst();
        } else if (node == Operator.OR) {
            return all(operands, operand -> values(operand, column));
        } else if ((node == Operator.EQUAL || node == Operator.IN)
                && operands.get(0).equals(wanted)) {
            return all(operands.subList(1, operands.size()), operand -> literal(operand, column.type()));
        } else if (node == Operator.EQUAL && operands.get(1).equals(wanted)) {
            return literal(operands.get(0), column.type());
        }
        return Optional.empty();
    }

    private static Optional<List<Object>> all(
            List<Expression> parts, Function<Expression, Optional<List<Object>>> values) {
        List<Optional<List<Object>>> found = parts.stream().map(values).toList();
        return found.stream().allMatch(Optional::isPresent)
                ? Optional.of(found.stream()
                        .flatMap(part -> part.orElseThrow().stream())
                        .toList())
                : Optional.empty();
    }

    /** Only for types in which equal values have equal bytes, and which need no conversion but widening. */
    private static Optional<List<Object>> literal(Expression expression, SqlType type) {
        return expression.as(Node.Literal.class).map(Node.Literal::value).flatMap(value -> {
            boolean isSame = (type.is(Kind.STRING) && value instanceof String)
                    || (type.is(Kind.BOOLEAN) && value instanceof Boolean)
                    || (type.is(Kind.INTEGER) && value instanceof Integer)
                    || (type.is(Kind.BIGINT) && value instanceof Long);
            if (type.is(Kind.BIGINT) && value instanceof Integer number) {
                return Optional.of(List.of(number.longValue()));
            }
            return isSame ? Optional.of(List.of(value)) : Optional.empty();
        });
    }
}
