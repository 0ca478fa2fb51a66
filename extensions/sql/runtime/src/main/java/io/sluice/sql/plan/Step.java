/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Name;
import io.sluice.sql.aggregate.InputKind;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/**
 * A step of a query. Stores and internal topics are named after a step's {@code name}, so that a
 * later release finds them.
 */
public sealed interface Step {
    Shape shape();

    List<Step> inputs();

    /** What it evaluates on the rows of its inputs. */
    default List<Expression> expressions() {
        return List.of();
    }

    /** This step and all before it, inputs first. */
    default List<Step> all() {
        return Stream.concat(inputs().stream().flatMap(input -> input.all().stream()), Stream.of(this))
                .toList();
    }

    /** A step with one input. */
    sealed interface Unary extends Step {
        Step input();

        @Override
        default List<Step> inputs() {
            return List.of(input());
        }

        @Override
        default Shape shape() {
            return input().shape();
        }
    }

    /** Reads a topic. The columns are those of {@link Source#row}, under the plan's names. */
    record Scan(String name, Source source, Shape shape) implements Step {
        @Override
        public List<Step> inputs() {
            return List.of();
        }
    }

    /** In a table, a row that stops matching is deleted. */
    record Filter(Step input, Expression condition) implements Unary {
        @Override
        public List<Expression> expressions() {
            return List.of(condition);
        }
    }

    /** Adds a column for each table function, and emits a row for each of their elements. */
    record Explode(Step input, List<Expression> expressions, Shape shape) implements Unary {}

    /**
     * Gives a stream's rows a new key, without moving them.
     *
     * @param oldKey the columns of the key so far, from which a null value may still get its new key
     */
    record Rekey(Step input, List<Expression> expressions, List<Name> oldKey, Shape shape) implements Unary {}

    /** Moves rows through an internal topic to the partitions of their keys. */
    record Repartition(String name, Step input, Partitioning partitioning) implements Unary {}

    /**
     * Joins on equal keys. A row has the columns of both sides, and then those of the key if no column holds it.
     *
     * @param within only for two streams
     */
    record Join(
            String name,
            Step left,
            Step right,
            Query.JoinType type,
            Optional<Query.Within> within,
            List<Integer> addedKeyParts,
            Shape shape)
            implements Step {
        /** How long an outer join of streams waits for late rows before it writes one as unmatched. */
        public OptionalLong outerGrace() {
            return within.isEmpty() || type == Query.JoinType.INNER
                    ? OptionalLong.empty()
                    : OptionalLong.of(within.get().grace().orElse(Timing.FINAL_GRACE_MS));
        }

        @Override
        public List<Step> inputs() {
            return List.of(left, right);
        }
    }

    /** Joins each row of the left table with the row of the right one whose key the expressions give. */
    record ForeignKeyJoin(
            String name,
            Step left,
            Step right,
            Query.JoinType type,
            List<Expression> expressions,
            Partitioning leftPartitioning,
            Partitioning rightPartitioning,
            Shape shape)
            implements Step {
        @Override
        public List<Step> inputs() {
            return List.of(left, right);
        }
    }

    /**
     * A row has the group's key, the bounds of its window if there is one, and the result of each call.
     *
     * @param repartition false if the input already has this key
     * @param window its grace period is known
     * @param exact false in stored plans whose state has no groups for nulls, and rounded sums of a table
     */
    record Aggregate(
            String name,
            Step input,
            List<Expression> groups,
            boolean repartition,
            List<Expression> calls,
            Optional<Window> window,
            boolean exact,
            Shape shape)
            implements Unary {
        public InputKind inputKind() {
            return inputKind(input.shape(), exact);
        }

        static InputKind inputKind(Shape input, boolean exact) {
            return !input.isTable() ? InputKind.STREAM : exact ? InputKind.TABLE : InputKind.ROUNDED_TABLE;
        }

        @Override
        public List<Expression> expressions() {
            return Stream.concat(groups.stream(), calls.stream()).toList();
        }
    }

    /**
     * Adds a column for each call, computed from the row's frame among those with equal {@code keys}.
     *
     * @param repartition false if these rows are in one partition already
     * @param time the {@code ROWTIME} of a source. Where an outer join has none, the record's time stands in
     */
    record Over(
            String name,
            Step input,
            List<Expression> keys,
            List<SqlType> keyTypes,
            boolean repartition,
            List<Expression> calls,
            Expression time,
            Node.Over frame,
            Shape shape)
            implements Unary {
        @Override
        public List<Expression> expressions() {
            return Stream.concat(keys.stream(), calls.stream()).toList();
        }
    }

    /**
     * Holds each window back until it is closed.
     *
     * @param idleTimeout milliseconds without a record, after which the clock moves time on
     */
    record FinalWindows(String name, Step input, Window window, OptionalLong idleTimeout) implements Unary {}
}
