/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Expands the stars of {@code SELECT}, and gives each column its name. */
final class SelectList {
    /** A column with a resolved expression. */
    record Selection(Name name, Expression expression) {}

    private final Scope scope;
    private final Map<String, Integer> nextNumber = new HashMap<>();
    private final List<Selection> selections = new ArrayList<>();

    private SelectList(Scope scope) {
        this.scope = scope;
    }

    /**
     * @param partitionBy resolved. {@code *} puts these first and the old key last
     * @param withBounds whether {@code *} gives the bounds of windows
     */
    static List<Selection> of(
            Query query,
            Checker checker,
            Flow flow,
            List<Expression> partitionBy,
            boolean withBounds,
            UnaryOperator<Expression> resolve) {
        SelectList list = new SelectList(checker.scope());
        for (Query.Item item : query.items()) {
            if (item instanceof Query.Selected selected) {
                Expression resolved = resolve.apply(selected.expression());
                Optional<Name> bound =
                        query.standardWindow().flatMap(window -> StandardWindows.bound(selected.expression()));
                list.add(selected.alias().or(() -> bound).orElseGet(() -> list.name(resolved)), resolved);
            } else if (item instanceof Query.AllColumns star) {
                list.addColumns(star, flow, partitionBy, withBounds);
            } else {
                Expression struct = resolve.apply(((Query.AllFields) item).struct());
                list.addFields(
                        struct, checker.over(flow.shape()).compile(struct).type());
            }
            checker.limits().require(Limits.Limit.COLUMNS, list.selections.size(), "The number of columns");
        }
        return list.selections;
    }

    private void add(Name name, Expression expression) {
        selections.add(new Selection(name, expression));
    }

    private void addColumns(Query.AllColumns star, Flow flow, List<Expression> partitionBy, boolean withBounds) {
        List<Scope.Entry> entries = new ArrayList<>(scope.star(star));
        entries.removeIf(entry -> entry.isWindowBound() && !withBounds);
        if (!partitionBy.isEmpty()) {
            Set<Expression> oldKey = flow.keys().stream()
                    .flatMap(key -> key.names().stream().limit(1))
                    .collect(Collectors.toSet());
            entries.sort(Comparator.comparing(entry -> !scope.isJoin() && oldKey.contains(entry.expression())));
            for (Expression key : partitionBy) {
                Optional<Scope.Entry> column = entries.stream()
                        .filter(entry -> entry.expression().equals(key))
                        .findFirst();
                if (column.isPresent()) {
                    add(scope.outputName(column.get(), true), key);
                    entries.remove(column.get());
                } else if (star.source().isEmpty() && !key.equals(Expression.literal(SqlType.NULL, null))) {
                    add(name(key), key);
                }
            }
        }
        entries.forEach(
                entry -> add(scope.outputName(entry, true), entry.expression().at(star.position())));
    }

    private void addFields(Expression struct, SqlType type) {
        if (!type.is(Kind.STRUCT)) {
            throw struct.mistake("->* needs a STRUCT, not " + type);
        }
        type.fields()
                .forEach(field -> add(
                        field.name(),
                        new Expression(new Node.Member(field.name()), List.of(struct), struct.position())));
    }

    private Name name(Expression expression) {
        Optional<Scope.Entry> column = scope.entry(expression);
        if (column.isPresent()) {
            return scope.outputName(column.get(), false);
        }
        if (expression.node() instanceof Node.Member member) {
            String field = member.name().text();
            String free = unused(field, number -> number == 0 ? field : field + "_" + number);
            return new Name(free, member.name().spelling() + free.substring(field.length()));
        }
        return Name.quoted(unused("KSQL_COL", number -> "KSQL_COL_" + number));
    }

    private String unused(String stem, IntFunction<String> numbered) {
        int number = nextNumber.getOrDefault(stem, 0);
        while (scope.has(numbered.apply(number))) {
            number++;
        }
        nextNumber.put(stem, number + 1);
        return numbered.apply(number);
    }
}
