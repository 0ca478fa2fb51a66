/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Name;
import io.sluice.sql.Settings.Setting;
import io.sluice.sql.SqlException;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.plan.SelectList.Selection;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides which selected columns form the key, and checks that the result can be a stream or table. */
record Outputs(Checker checker, Purpose purpose, Flow flow) {
    /** @param rewrite makes a selected expression read the columns of the last step */
    Plan plan(List<Selection> selections, UnaryOperator<Expression> rewrite) {
        Map<Expression, Integer> keyParts = keyParts(selections);
        ExpressionCompiler compiler = checker.over(flow.shape());
        Set<Name> names = new HashSet<>();
        List<Output> outputs = new ArrayList<>();
        for (Selection selection : selections) {
            Expression expression = rewrite.apply(selection.expression());
            SqlType type = compiler.compile(expression).type();
            if (type.contains(part -> part.is(Kind.NULL))) {
                throw selection
                        .expression()
                        .mistake("The column " + selection.name() + " has an untyped NULL. Use CAST(NULL AS type)");
            }
            if (!names.add(selection.name())) {
                throw selection
                        .expression()
                        .mistake("Two columns are called " + selection.name() + ". Give one an alias");
            }
            Integer part = keyParts.get(selection.expression());
            outputs.add(new Output(
                    new Field(selection.name(), type),
                    expression,
                    part == null ? OptionalInt.empty() : OptionalInt.of(part)));
        }
        if (purpose == Purpose.PERSISTENT) {
            checkPersistent(outputs, selections);
            outputs.sort(Comparator.comparingInt(output -> output.keyPart().orElse(Integer.MAX_VALUE)));
        }
        Plan plan = new Plan(flow.step(), outputs, checker.settings(), checker.merged());
        if (plan.isPartitioned() && plan.settings().get(Setting.IDLE_MS).isPresent()) {
            checker.warnings()
                    .accept("The setting " + Setting.IDLE_MS.key()
                            + " has no effect on a query that an earlier release has planned");
        }
        return plan;
    }

    private Map<Expression, Integer> keyParts(List<Selection> selections) {
        Set<Expression> selected =
                selections.stream().map(Selection::expression).collect(Collectors.toSet());
        Map<Expression, Integer> parts = new HashMap<>();
        int count = flow.keys().size();
        for (int i = 0; i < count; i++) {
            int part = i;
            candidates(i).filter(selected::contains).findFirst().ifPresent(name -> parts.put(name, part));
        }
        if (purpose != Purpose.PERSISTENT && flow.shape().window().isPresent()) {
            parts.put(Expression.column(PseudoColumn.WINDOWSTART.field().name()), count);
            parts.put(Expression.column(PseudoColumn.WINDOWEND.field().name()), count + 1);
        }
        return parts;
    }

    /** After a join, only a column can stand for the key. */
    private Stream<Expression> candidates(int part) {
        List<Expression> names = flow.keys().get(part).names();
        return names.stream().filter(name -> names.size() == 1 || name.node() instanceof Node.Column);
    }

    private void checkPersistent(List<Output> outputs, List<Selection> selections) {
        for (int i = 0; i < flow.keys().size(); i++) {
            OptionalInt part = OptionalInt.of(i);
            long count = outputs.stream()
                    .filter(output -> output.keyPart().equals(part))
                    .count();
            String key = candidates(i).map(Expression::brief).collect(Collectors.joining(" or "));
            if (count == 0) {
                throw new SqlException("SELECT must have " + key + ", because it is the key of the result");
            } else if (count > 1) {
                throw new SqlException("SELECT has the key " + key + " more than once. AS_VALUE makes a copy of it");
            }
        }
        if (outputs.size() == flow.keys().size()) {
            throw new SqlException("SELECT must have a column beside the key. AS_VALUE makes a copy of a key column");
        }
        for (Selection selection : selections) {
            // PARTITION BY ROWTIME gives a key of that name, as in ksqlDB
            boolean isNewKey = flow.step() instanceof Step.Rekey rekey
                    && rekey.expressions().contains(selection.expression())
                    && selection.expression().equals(Expression.column(selection.name()));
            if (PseudoColumn.named(selection.name())
                    .filter(column -> column.isWindowBound() || !isNewKey)
                    .isPresent()) {
                throw selection
                        .expression()
                        .mistake("Every stream and table has its own " + selection.name()
                                + ". Give this column an alias");
            }
        }
    }
}
