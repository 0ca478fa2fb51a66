/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.plan.Flow.KeyColumn;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Query.JoinType;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Plans one join: which side each expression of {@code ON} belongs to, the kind of join, and which side must move. */
final class JoinPlanner {
    private final Checker checker;
    private final Query.Join join;
    private final String name;
    private final List<Expression> leftKeys = new ArrayList<>();
    private final List<Expression> rightKeys = new ArrayList<>();

    JoinPlanner(Checker checker, Query.Join join, String name) {
        this.checker = checker;
        this.join = join;
        this.name = name;
    }

    /** @param isLast whether the query's result has this join's key, which then needs a column */
    Flow plan(Flow left, Flow right, boolean isLast) {
        checkKinds(left.shape(), right.shape());
        Expression on = checker.scope().resolve(join.on());
        for (Expression equality : on.node() == Operator.AND ? on.operands() : List.of(on)) {
            addEquality(equality, right);
        }
        List<SqlType> types = checker.keyTypes(leftKeys, left.shape());
        List<SqlType> rightTypes = checker.keyTypes(rightKeys, right.shape());
        if (!types.equals(rightTypes)) {
            throw on.mistake("The sides of ON must have the same type, but they are " + types + " and " + rightTypes
                    + ". Use CAST");
        }
        if (right.shape().isTable() && !right.hasKey(rightKeys)) {
            throw on.mistake("ON must compare the whole primary key of the table "
                    + join.right().alias() + ", and nothing else of it");
        }
        if (left.shape().isTable() && !left.matches(leftKeys, KeyColumn::names)) {
            return foreignKey(left, right);
        }
        return onKeys(keyed(left, leftKeys, types), keyed(right, rightKeys, types), isLast);
    }

    private SqlException mistake(String message) {
        return new SqlException(message, join.right().position());
    }

    private void checkKinds(Shape left, Shape right) {
        if (left.isTable() && !right.isTable()) {
            throw mistake("A table cannot be joined with a stream. Put the stream first");
        } else if (!right.isTable() && join.within().isEmpty()) {
            throw mistake("A join of two streams needs WITHIN, as in JOIN b WITHIN 1 HOUR ON ...");
        } else if (right.isTable() && join.within().isPresent()) {
            throw mistake("A join with a table takes no WITHIN");
        } else if (!left.isTable()
                && right.isTable()
                && (join.type() == JoinType.RIGHT || join.type() == JoinType.FULL)) {
            throw mistake("A stream and a table allow only JOIN and LEFT JOIN");
        } else if (!left.window()
                .map(Windowing::isSession)
                .equals(right.window().map(Windowing::isSession))) {
            throw mistake(
                    "The keys of both sides must have the same kind of window: none, sessions, or windows of a fixed size");
        }
    }

    private void addEquality(Expression equality, Flow right) {
        if (equality.node() != Operator.EQUAL) {
            throw equality.mistake("ON takes only equalities, joined by AND. Put other conditions into WHERE");
        }
        Name alias = join.right().alias();
        int rightSide = checker.scope().aliases(equality.operand(0)).contains(alias) ? 0 : 1;
        Set<Name> others = checker.scope().aliases(equality.operand(1 - rightSide));
        if (!checker.scope().aliases(equality.operand(rightSide)).equals(Set.of(alias))
                || others.isEmpty()
                || others.contains(alias)) {
            throw equality.mistake("One side of = must read only " + alias + ", and the other the sources before it");
        }
        // in the order of the right side's key, so that it need not move
        Expression key = equality.operand(rightSide);
        List<Expression> order =
                right.keys().stream().map(column -> column.names().get(0)).toList();
        int place = (int) rightKeys.stream()
                .filter(other -> order.indexOf(other) <= order.indexOf(key))
                .count();
        rightKeys.add(place, key);
        leftKeys.add(place, equality.operand(1 - rightSide));
    }

    private Flow keyed(Flow flow, List<Expression> keys, List<SqlType> types) {
        if (flow.shape().isTable() || flow.hasKey(keys)) {
            return flow;
        }
        if (flow.shape().window().isPresent()) {
            throw mistake("A source with windows can be joined only on its key");
        }
        return flow.rekey(keys, types);
    }

    private Flow onKeys(Flow left, Flow right, boolean isLast) {
        // a table is the larger side more often, and moving it takes longest
        Partitioning common = (right.shape().isTable() && !left.shape().isTable()
                        ? right.partitioning()
                        : left.partitioning().or(right::partitioning))
                .orElse(new Partitioning(Math.max(left.partitions(), right.partitions()), Optional.empty()));
        Shape shape = left.shape().plus(right.shape().columns());
        List<KeyColumn> keys = new ArrayList<>();
        List<Integer> added = new ArrayList<>();
        for (int i = 0; i < leftKeys.size(); i++) {
            KeyColumn key = keyColumn(left.keys().get(i), i);
            if (isLast && key.names().stream().noneMatch(name -> name.node() instanceof Node.Column)) {
                Field column = checker.scope().addKey(shape.key().get(i));
                shape = shape.plus(List.of(column));
                added.add(i);
                key = KeyColumn.of(Expression.column(column.name()));
            }
            keys.add(key);
        }
        Step step = new Step.Join(
                name,
                moved(left, common, name + "-left").step(),
                moved(right, common, name + "-right").step(),
                join.type(),
                join.within(),
                added,
                shape);
        return new Flow(step, keys, common.count(), Optional.of(common));
    }

    private Flow moved(Flow side, Partitioning wanted, String topic) {
        return checker.merged() ? side : side.partitionedAs(wanted, topic);
    }

    private KeyColumn keyColumn(KeyColumn before, int index) {
        if (join.type() == JoinType.FULL) {
            return new KeyColumn(List.of(), List.of());
        }
        List<Expression> right = List.of(rightKeys.get(index));
        return new KeyColumn(
                Stream.concat(before.names().stream(), right.stream()).toList(),
                switch (join.type()) {
                    case LEFT -> before.equal();
                    case RIGHT -> right;
                    default ->
                        Stream.concat(before.equal().stream(), right.stream()).toList();
                });
    }

    private Flow foreignKey(Flow left, Flow right) {
        if (join.type() == JoinType.RIGHT || join.type() == JoinType.FULL) {
            throw mistake("A join on a foreign key allows only JOIN and LEFT JOIN");
        } else if (left.shape().window().isPresent()) {
            throw mistake("A source with windows can be joined only on its key");
        } else if (left.keys().stream().anyMatch(key -> key.names().isEmpty())) {
            throw mistake(
                    "No column holds the key of a FULL JOIN of tables, so no join can follow it. Give it a name with CREATE TABLE");
        }
        Partitioning leftSide = left.partitioning().orElse(new Partitioning(left.partitions(), Optional.empty()));
        Partitioning rightSide = right.partitioning().orElse(new Partitioning(right.partitions(), Optional.empty()));
        Flow moved = moved(left, leftSide, name + "-left");
        return moved.then(new Step.ForeignKeyJoin(
                name,
                moved.step(),
                moved(right, rightSide, name + "-right").step(),
                join.type(),
                leftKeys,
                leftSide,
                rightSide,
                left.shape().plus(right.shape().columns())));
    }
}
