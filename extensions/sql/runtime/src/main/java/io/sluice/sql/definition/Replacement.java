/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.definition;

import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.Encoding;
import io.sluice.sql.format.Format;
import io.sluice.sql.plan.Output;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.ColumnDefinition.Role;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.type.Evolution;
import io.sluice.sql.type.Evolution.Fields;
import io.sluice.sql.type.Evolution.Numbers;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;

/** What {@code CREATE OR REPLACE} may change: nothing that the stored records and the state depend on. */
final class Replacement {
    private Replacement() {}

    /** For a definition without a query. The queries that use it have its old columns in their plans, and keep them. */
    static void check(Source old, Source next) {
        checkProperties(old, next);
        List<Field> key = old.fields(Role.KEY);
        Evolution ofKey = new Evolution(
                Fields.APPEND, old.key().format() == Format.KAFKA ? Numbers.UNCHANGED : Numbers.MORE_DIGITS);
        require(
                key.size() == next.fields(Role.KEY).size()
                        && ofKey.firstConflict(key, next.fields(Role.KEY)).isEmpty(),
                "the key");
        checkValues(old, next, evolution(old.value().format()));
    }

    /** @param readers the ids of the running queries, which will read the new records with the old columns */
    static void checkSink(Source old, Source next, List<String> readers) {
        checkProperties(old, next);
        require(old.fields(Role.KEY).equals(next.fields(Role.KEY)), "the key");
        // The fields get their numbers from their positions, and generated classes rely on these.
        boolean isNumbered = next.value().format() == Format.PROTOBUF
                && next.value().option(Encoding.SCHEMA_ID).isEmpty();
        checkValues(
                old,
                next,
                isNumbered ? Evolution.POSITIONAL : evolution(old.value().format()));
        Optional<Field> unreadable =
                new Evolution(Fields.ADD_OR_MOVE, Numbers.MORE_DIGITS).firstConflict(old.fields(), next.fields());
        if (unreadable.isPresent() && !readers.isEmpty()) {
            throw new SqlException("The queries " + readers + " could no longer read the column "
                    + unreadable.get().name() + ". Pause them, replace " + old.name() + ", and then replace them");
        }
    }

    private static Evolution evolution(Format format) {
        return switch (format) {
            case JSON, JSON_SR, AVRO, PROTOBUF -> new Evolution(Fields.ADD_MOVE_OR_REMOVE, Numbers.ANY_WIDER);
            case DELIMITED -> new Evolution(Fields.APPEND, Numbers.ANY_WIDER);
            case PROTOBUF_NOSR -> Evolution.POSITIONAL;
            case KAFKA, NONE -> new Evolution(Fields.APPEND, Numbers.UNCHANGED);
        };
    }

    private static void checkValues(Source old, Source next, Evolution evolution) {
        evolution.firstConflict(old.fields(Role.VALUE), next.fields(Role.VALUE)).ifPresent(column -> {
            throw refusal(
                    "the columns in this way, because the " + old.value().format() + " records so far have " + column);
        });
    }

    private static List<ColumnDefinition> headers(Source source) {
        return source.columns().stream()
                .filter(column -> column.role() == Role.HEADERS)
                .toList();
    }

    private static void checkProperties(Source old, Source next) {
        require(old.isTable() == next.isTable(), "a stream into a table, or a table into a stream");
        require(old.topic().equals(next.topic()), "the topic");
        require(old.window().equals(next.window()), "the windows of the key");
        require(
                old.key().equals(next.key())
                        && old.value()
                                .option(Encoding.DELIMITER)
                                .equals(next.value().option(Encoding.DELIMITER))
                        && old.value().format() == next.value().format()
                        && old.value().bare() == next.value().bare()
                        && old.asWritten() == next.asWritten(),
                "the formats");
        require(old.eventTime().equals(next.eventTime()), "the TIMESTAMP");
        require(startsWith(headers(next), headers(old)), "the columns of headers, except by adding some at the end");
    }

    static void check(Plan old, Plan next) {
        List<Step> before = keyed(old);
        List<Step> after = keyed(next);
        require(
                before.stream()
                        .map(Replacement::essence)
                        .toList()
                        .equals(after.stream().map(Replacement::essence).toList()),
                "the sources, the joins, the key, the grouping, the windows or OVER");
        if (before.stream().allMatch(Replacement::isStateless)) {
            return;
        }
        require(
                filtersOfTables(old).equals(filtersOfTables(next)),
                "WHERE or HAVING over a table, because its rows so far have passed the old one");
        for (int i = 0; i < before.size(); i++) {
            if (before.get(i) instanceof Step.Aggregate aggregate) {
                require(
                        startsWith(((Step.Aggregate) after.get(i)).calls(), aggregate.calls()),
                        "the aggregates, except by adding some at the end");
                require(
                        !aggregate.input().shape().isTable()
                                || (aggregate
                                                .input()
                                                .equals(after.get(i).inputs().get(0))
                                        && aggregate
                                                .expressions()
                                                .equals(after.get(i).expressions())),
                        "WHERE or the aggregates over a table, because a row that is taken back must be the one that was added");
            }
            checkOperands(before.get(i), after.get(i));
            checkStoredRows(before.get(i), after.get(i));
        }
        if (old.root().shape().isTable()) {
            old.outputs().forEach(output -> checkColumnOfTable(output, next));
        }
    }

    private static void checkColumnOfTable(Output old, Plan next) {
        Name name = old.field().name();
        require(
                next.outputs().stream()
                        .filter(output -> output.field().name().equals(name))
                        .allMatch(output -> output.expression().equals(old.expression())),
                "the expression of " + name + ", because the table's rows so far have the old value");
    }

    private static List<Expression> filtersOfTables(Plan plan) {
        return plan.root().all().stream()
                .filter(step -> step instanceof Step.Filter && step.shape().isTable())
                .flatMap(step -> step.expressions().stream())
                .toList();
    }

    private static boolean isStateless(Step step) {
        return step instanceof Step.Rekey
                || (step instanceof Step.Scan && !step.shape().isTable());
    }

    /** The bytes of a key and the state of an aggregate depend on the types that they are computed from. */
    private static void checkOperands(Step old, Step next) {
        require(isStateless(old) || old.shape().key().equals(next.shape().key()), "the type of a key in its state");
        old.expressions()
                .forEach(expression -> checkOperand(
                        expression,
                        old.inputs().get(0).shape(),
                        next.inputs().get(0).shape()));
    }

    private static void checkOperand(Expression expression, Shape old, Shape next) {
        Optional<SqlType> type = typeOfPath(expression, old);
        if (type.isEmpty()) {
            expression.operands().forEach(operand -> checkOperand(operand, old, next));
        } else {
            require(
                    type.equals(typeOfPath(expression, next)),
                    "the type of " + expression.brief() + ", on which its state depends");
        }
    }

    /** Empty unless the expression is a column, or a field at any depth of one. */
    private static Optional<SqlType> typeOfPath(Expression expression, Shape input) {
        if (expression.node() instanceof Node.Member member) {
            return typeOfPath(expression.operand(0), input).flatMap(struct -> typeOf(member.name(), struct.fields()));
        }
        return expression.as(Node.Column.class).flatMap(column -> typeOf(column.name(), input.columns()));
    }

    private static Optional<SqlType> typeOf(Name name, List<Field> fields) {
        return fields.stream()
                .filter(field -> field.name().equals(name))
                .map(Field::type)
                .findFirst();
    }

    /** Stores and internal topics know a column only by its position. */
    private static void checkStoredRows(Step old, Step next) {
        if (old instanceof Step.Scan scan) {
            Evolution.POSITIONAL
                    .firstConflict(
                            scan.source().row(), ((Step.Scan) next).source().row())
                    .ifPresent(column -> {
                        throw refusal("the rows in its state, which have the column " + column + " of "
                                + scan.source().name() + " in a fixed place");
                    });
        } else if (old instanceof Step.ForeignKeyJoin) {
            checkPositions(old.shape(), next.shape());
        }
        for (int i = 0; i < old.inputs().size() && !isStateless(old); i++) {
            checkPositions(old.inputs().get(i).shape(), next.inputs().get(i).shape());
        }
    }

    private static void checkPositions(Shape old, Shape next) {
        for (int i = 0; i < old.columns().size(); i++) {
            Field column = old.columns().get(i);
            // A column has another name if its source has a new alias.
            int place = Field.indexOf(next.columns(), column.name());
            require(
                    (place == i || (place < 0 && i < next.columns().size()))
                            && Evolution.POSITIONAL.allows(
                                    column.type(), next.columns().get(i).type()),
                    "the rows in its state, in which the new columns of a source would move others");
        }
    }

    private static List<Step> keyed(Plan plan) {
        return plan.root().all().stream()
                .filter(step -> !(step instanceof Step.Filter || step instanceof Step.Explode))
                .toList();
    }

    /** What must stay equal in a step. */
    private static List<Object> essence(Step step) {
        if (step instanceof Step.Scan scan) {
            return List.of(scan.source().name(), scan.source().topic());
        } else if (step instanceof Step.Join join) {
            return List.of(join.type(), join.within());
        } else if (step instanceof Step.ForeignKeyJoin join) {
            return List.of(join.type(), join.expressions(), join.leftPartitioning(), join.rightPartitioning());
        } else if (step instanceof Step.Aggregate aggregate) {
            return List.of(aggregate.groups(), aggregate.window(), aggregate.repartition());
        } else if (step instanceof Step.Over over) {
            return List.of(over.keys(), over.calls(), over.time(), over.frame(), over.repartition());
        } else if (step instanceof Step.Repartition repartition) {
            return List.of(repartition.name(), repartition.partitioning());
        }
        return List.of(step.getClass(), step.expressions());
    }

    private static boolean startsWith(List<?> whole, List<?> start) {
        return whole.size() >= start.size() && whole.subList(0, start.size()).equals(start);
    }

    private static void require(boolean unchanged, String what) {
        if (!unchanged) {
            throw refusal(what);
        }
    }

    private static SqlException refusal(String what) {
        return new SqlException(
                "A replacement cannot change " + what + ". Drop it and create it again, or choose a new name");
    }
}
