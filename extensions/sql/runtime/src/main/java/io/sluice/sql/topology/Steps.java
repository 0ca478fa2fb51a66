/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Name;
import io.sluice.sql.evaluation.Drop;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.expression.Projection;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.plan.Step;
import io.sluice.sql.plan.Timing;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Query.JoinType;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.state.KeyValueStore;

/** Adds the steps of a plan to a topology. The subclasses decide how rows come in, and how time passes. */
abstract sealed class Steps permits MergedSteps, PartitionedSteps {
    final StreamsBuilder builder = new StreamsBuilder();
    final Plan plan;
    final Environment environment;

    /** Whether the key of the result can hold a null. */
    final boolean holdsNull;

    Steps(Plan plan, Environment environment, boolean holdsNull) {
        this.holdsNull = holdsNull;
        this.plan = plan;
        this.environment = environment;
    }

    abstract KStream<Key, Object[]> scan(Step.Scan scan, SourceReader reader, Admission admission);

    /** Brings rows with equal keys to the task that has the store of this name. */
    abstract KStream<Key, Object[]> move(
            KStream<Key, Object[]> rows, String store, Repartitioned<Key, Object[]> serdes);

    abstract KStream<Key, Object[]> joinStreams(
            Step.Join join, KStream<Key, Object[]> left, KStream<Key, Object[]> right);

    abstract KStream<Key, Object[]> joinTable(Step.Join join, KStream<Key, Object[]> left, Rows right);

    abstract KStream<Key, Object[]> windows(Step.Aggregate step, Aggregation aggregation, KStream<Key, Object[]> rows);

    abstract KStream<Key, Object[]> finalWindows(Step.FinalWindows step, KStream<Key, Object[]> windows);

    /** Without watermarks, each row advances the time, and sessions are those of Streams. */
    abstract boolean hasWatermarks();

    /** Of the current record, for messages. */
    abstract String place();

    Rows build(Step step) {
        if (step instanceof Step.Scan scan) {
            Predicate<Name> needed = needed(scan);
            SourceReader reader = new SourceReader(
                    scan.source(),
                    environment.formats(),
                    i -> needed.test(scan.shape().columns().get(i).name()));
            return Rows.of(
                    scan(scan, reader, new Admission(scan, plan, environment)), table(scan.name(), scan.shape()));
        } else if (step instanceof Step.Filter filter) {
            return filter(filter);
        } else if (step instanceof Step.Explode explode) {
            return Rows.of(explode(explode));
        } else if (step instanceof Step.Over over) {
            return Rows.of(new OverWindows(over, plan.settings(), environment)
                    .applyTo(withValues(over.input()), (rows, serdes) -> move(rows, over.name(), serdes)));
        } else if (step instanceof Step.Rekey rekey) {
            return Rows.of(rekey(rekey));
        } else if (step instanceof Step.Repartition repartition) {
            return repartition(repartition);
        } else if (step instanceof Step.Join join) {
            return join(join);
        } else if (step instanceof Step.ForeignKeyJoin join) {
            return Joins.of(
                    join, build(join.left()), build(join.right()), table(join.name(), join.shape()), environment);
        } else if (step instanceof Step.Aggregate aggregate) {
            return aggregate(aggregate, Optional.empty());
        }
        Step.FinalWindows closing = (Step.FinalWindows) step;
        return Rows.of(finalWindows(closing, build(closing.input()).stream()));
    }

    /**
     * A join of tables must see each change before the other side changes. Behind caches, it would give a pair twice if both
     * sides came within one commit, and keep it if both were deleted. An aggregate must see each change to count
     * those without a group.
     */
    private Materialized<Key, Object[], KeyValueStore<Bytes, byte[]>> table(String name, Shape shape) {
        Materialized<Key, Object[], KeyValueStore<Bytes, byte[]>> store =
                InternalSerdes.store(name, InternalSerdes.keys(shape), shape.types(), environment);
        boolean needsEachChange = plan.has(step -> Timing.joinsTables(step)
                || (step instanceof Step.Aggregate groups
                        && groups.input().shape().isTable()
                        && !(groups.input() instanceof Step.Scan)));
        return needsEachChange ? store.withCachingDisabled() : store;
    }

    /** For a filter: reports the row unless it is kept. */
    private boolean keeps(boolean kept, Drop cause, String reason) {
        if (!kept) {
            environment.problems().dropped(cause, 1, place(), reason);
        }
        return kept;
    }

    private boolean hasValue(Object[] row) {
        return keeps(row != null, Drop.NO_VALUE, "The record has a null value");
    }

    private boolean hasGroup(Key key) {
        return keeps(
                key != null,
                Drop.NO_KEY,
                "An expression of GROUP BY is null. Give such rows a group with IFNULL, or create the table with KEY_FORMAT = 'JSON'");
    }

    private KStream<Key, Object[]> withValues(Step step) {
        return build(step).stream().filter((key, row) -> hasValue(row));
    }

    private Rows join(Step.Join join) {
        if (join.shape().isTable()) {
            return Joins.ofTables(join, build(join.left()), build(join.right()));
        }
        KStream<Key, Object[]> left = side(join.left(), Joins.isOuter(join, JoinType.LEFT));
        return Rows.of(Joins.withKey(
                join,
                join.within().isPresent()
                        ? joinStreams(join, left, side(join.right(), Joins.isOuter(join, JoinType.RIGHT)))
                        : joinTable(join, left, build(join.right()))));
    }

    private KStream<Key, Object[]> side(Step step, boolean isOuter) {
        return build(step).stream()
                .filter((key, row) -> hasValue(row)
                        && keeps(
                                isOuter || Joins.canMatch(key),
                                Drop.NO_KEY,
                                "The key of the join is null, and matches nothing"));
    }

    /** Rows that are stored keep all columns, because a replacement of the query may read more. */
    private Predicate<Name> needed(Step.Scan scan) {
        boolean isStored = scan.shape().isTable()
                || plan.root().all().stream()
                        .anyMatch(step ->
                                step instanceof Step.Join join && join.within().isPresent());
        return isStored ? name -> true : plan.columnsRead()::contains;
    }

    private Rows filter(Step.Filter filter) {
        Predicate<Evaluation> condition = environment.compiler(filter.shape()).condition(filter.condition());
        Evaluation evaluation = environment.evaluation();
        Predicate<Object[]> test = row -> row != null && condition.test(evaluation.start(row));
        if (filter.input() instanceof Step.Aggregate aggregate) {
            return aggregate(aggregate, Optional.of(test));
        }
        Rows input = build(filter.input());
        if (filter.shape().isTable() && !(filter.input() instanceof Step.FinalWindows)) {
            return Rows.of(input.table().filter((key, row) -> test.test(row)));
        }
        return Rows.of(input.stream().filter((key, row) -> hasValue(row) && test.test(row)));
    }

    private Rows aggregate(Step.Aggregate step, Optional<Predicate<Object[]>> having) {
        Aggregation aggregation = new Aggregation(step, having, this);
        if (step.input().shape().isTable()) {
            Rows input = build(step.input());
            // Streams also computes the group of each row that it takes back, so it can't do the counting.
            Evaluation again = new Evaluation(environment.limits(), Problems.IGNORED);
            input.stream().filter((key, row) -> row != null && hasGroup(aggregation.group(row, again)));
            return Rows.of(aggregation.ofTable(input.table()));
        }
        KStream<Key, Object[]> rows = withValues(step.input());
        rows = step.repartition() || aggregation.groupsNulls()
                ? rows.selectKey((key, row) -> aggregation.group(row)).filter((key, row) -> hasGroup(key))
                : rows.filter((key, row) -> hasGroup(Joins.canMatch(key) ? key : null));
        rows = step.repartition()
                ? move(rows, step.name(), Repartitioned.with(aggregation.keys(), aggregation.inputRows()))
                : rows;
        return Rows.of(
                step.window().isPresent()
                        ? windows(step, aggregation, rows)
                        : rows.process(new StreamGroups(
                                step,
                                aggregation,
                                GroupStore.withoutWindows(step.name(), aggregation, environment),
                                task -> null,
                                environment.problems())));
    }

    private KStream<Key, Object[]> explode(Step.Explode step) {
        ExpressionCompiler compiler = environment.compiler(step.input().shape());
        List<Evaluator> functions = step.expressions().stream()
                .map(call -> compiler.rows(call).evaluator())
                .toList();
        Evaluation evaluation = environment.evaluation();
        return withValues(step.input()).flatMapValues(row -> {
            evaluation.start(row);
            List<List<Object>> arrays = functions.stream()
                    .map(function -> Objects.requireNonNullElse(Values.list(function.evaluate(evaluation)), List.of()))
                    .toList();
            int count = arrays.stream().mapToInt(List::size).max().orElse(0);
            // one at a time, because each is a copy of the whole row
            return () -> IntStream.range(0, count)
                    .mapToObj(i -> withElements(row, arrays, i))
                    .iterator();
        });
    }

    private static Object[] withElements(Object[] row, List<List<Object>> arrays, int index) {
        Object[] copy = Arrays.copyOf(row, row.length + arrays.size());
        for (int i = 0; i < arrays.size(); i++) {
            copy[row.length + i] = index < arrays.get(i).size() ? arrays.get(i).get(index) : null;
        }
        return copy;
    }

    private KStream<Key, Object[]> rekey(Step.Rekey step) {
        List<Field> columns = step.shape().columns();
        Projection newKey = environment.compiler(step.shape()).projection(step.expressions());
        int[] oldKey = step.oldKey().stream()
                .mapToInt(name -> Field.indexOf(columns, name))
                .toArray();
        // a null value still gets the parts of its new key that follow from the old one
        Projection withoutValue = environment
                .compiler(step.shape())
                .projection(step.expressions().stream()
                        .map(part -> step.oldKey().containsAll(part.columns())
                                ? part
                                : Expression.literal(SqlType.NULL, null))
                        .toList());
        boolean isJoined = plan.has(other -> (other instanceof Step.Repartition || other instanceof Step.Join)
                && other.inputs().contains(step));
        Evaluation evaluation = environment.evaluation();
        return build(step.input()).stream().selectKey((key, value) -> {
            if (step.expressions().isEmpty()) {
                return null;
            }
            Object[] row = value == null ? new Object[columns.size()] : value;
            for (int i = 0; value == null && key != null && i < oldKey.length; i++) {
                row[oldKey[i]] = key.part(i);
            }
            Object[] parts = (value == null ? withoutValue : newKey).apply(evaluation.start(row));
            Key next = new Key(Arrays.asList(parts), key == null ? 0 : key.start(), key == null ? 0 : key.end());
            // null equals nothing, and Streams matches no null key
            return isJoined && next.hasNull() ? null : next;
        });
    }

    private Rows repartition(Step.Repartition step) {
        Shape shape = step.shape();
        KStream<Key, Object[]> moved = build(step.input()).stream()
                .repartition(Repartitioned.with(InternalSerdes.keys(shape), InternalSerdes.rows(shape.types()))
                        .withName(step.name())
                        .withNumberOfPartitions(step.partitioning().count())
                        .withStreamPartitioner(Partitioners.of(step.partitioning(), shape.key(), environment)));
        return Rows.of(moved, table(step.name() + "-table", shape));
    }
}
