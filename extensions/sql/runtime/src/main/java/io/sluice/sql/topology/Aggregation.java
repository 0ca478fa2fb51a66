/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.aggregate.Accumulator;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.expression.Projection;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateStore;

/** {@code GROUP BY}. The store has a row for each group, with the state of each accumulator. */
final class Aggregation {
    private final Step.Aggregate step;
    private final Environment environment;
    private final Evaluation evaluation;
    private final Accumulator[] accumulators;
    private final List<UnaryOperator<Object>> results;
    private final Projection groups;
    private final boolean groupsNulls;
    private final Serde<Key> keys;
    private final List<SqlType> stateTypes;
    private final boolean keepsOldState;

    private final Optional<Predicate<Object[]>> having;
    private final boolean isFinal;
    private final boolean isCached;

    Aggregation(Step.Aggregate step, Optional<Predicate<Object[]>> having, Steps steps) {
        Plan plan = steps.plan;
        this.step = step;
        this.environment = steps.environment;
        this.having = having;
        // Streams gives a filter the state before each change too.
        keepsOldState =
                having.isPresent() && (step.input().shape().isTable() || (hasSessions(step) && !steps.hasWatermarks()));
        isFinal = plan.has(Step.FinalWindows.class::isInstance);
        // Only a watermark empties the cache before it closes windows.
        isCached = !plan.has(next -> next instanceof Step.FinalWindows closing
                && (!steps.hasWatermarks() || closing.idleTimeout().isPresent()));
        Shape input = step.input().shape();
        ExpressionCompiler compiler = environment.compiler(input);
        evaluation = environment.evaluation();
        accumulators = step.calls().stream()
                .map(call -> compiler.aggregate(call, step.inputKind(), plan.settings()))
                .toArray(Accumulator[]::new);
        results = results(accumulators, step.shape());
        groupsNulls = step.exact() && steps.holdsNull;
        groups = compiler.projection(step.groups());
        keys = InternalSerdes.keys(step.shape().key(), Optional.empty());
        stateTypes = Arrays.stream(accumulators).map(Accumulator::stateType).toList();
    }

    /** The last columns of the shape are those of the accumulators. */
    static List<UnaryOperator<Object>> results(Accumulator[] accumulators, Shape shape) {
        int first = shape.columns().size() - accumulators.length;
        return IntStream.range(0, accumulators.length)
                .mapToObj(i -> accumulators[i].resultsAs(shape.types().get(first + i)))
                .toList();
    }

    boolean groupsNulls() {
        return groupsNulls;
    }

    KStream<Key, Object[]> ofTable(KTable<Key, Object[]> input) {
        KTable<Key, Object[]> rows = input.groupBy((key, row) -> KeyValue.pair(group(row), row), grouped())
                .aggregate(this::initial, this::add, this::remove, store())
                .mapValues(this::result);
        return having.map(test -> rows.filter((key, row) -> test.test(row)))
                .orElse(rows)
                .toStream();
    }

    static boolean hasSessions(Step.Aggregate step) {
        return step.window()
                .filter(window -> window.type() == Window.Type.SESSION)
                .isPresent();
    }

    boolean isFinal() {
        return isFinal;
    }

    /** False if every change must pass at once. */
    boolean isCached() {
        return isCached;
    }

    /** A window that may still change takes rows for as long as its state is kept. */
    long closedAt(Clock clock) {
        return isFinal ? clock.watermark().closed() : clock.watermark().expired();
    }

    boolean hasHaving() {
        return having.isPresent();
    }

    boolean matches(Key key, Object[] state) {
        return having.isEmpty() || matching(key, state) != null;
    }

    /** The result, or null if it fails {@code HAVING}. */
    Object[] matching(Key key, Object[] state) {
        Object[] row = result(key, state);
        return having.isEmpty() || having.get().test(row) ? row : null;
    }

    static Duration retention(Window window) {
        return Duration.ofMillis(Math.max(
                window.retention().orElse(0), window.size() + window.grace().orElseThrow()));
    }

    Serde<Key> keys() {
        return keys;
    }

    Serde<Object[]> states() {
        return InternalSerdes.rows(stateTypes);
    }

    Serde<Object[]> inputRows() {
        return InternalSerdes.rows(step.input().shape().types());
    }

    <S extends StateStore> Materialized<Key, Object[], S> store() {
        return InternalSerdes.store(step.name(), keys, stateTypes, environment);
    }

    Grouped<Key, Object[]> grouped() {
        return Grouped.with(step.name(), keys, inputRows());
    }

    /** Streams drops a row whose key is null. */
    Key group(Object[] row) {
        return group(row, evaluation);
    }

    Key group(Object[] row, Evaluation own) {
        Object[] values = groups.apply(own.start(row));
        if (step.exact()) {
            Arrays.setAll(values, i -> Values.canonical(values[i]));
        }
        Key key = Key.of(values);
        return key.hasNull() && !groupsNulls ? null : key;
    }

    Object[] initial() {
        Object[] state = new Object[accumulators.length];
        Arrays.setAll(state, i -> accumulators[i].initial());
        return state;
    }

    Object[] add(Key key, Object[] row, Object[] state) {
        evaluation.start(row);
        return update(state, (i, own) -> accumulators[i].add(own, evaluation));
    }

    private Object[] remove(Key key, Object[] row, Object[] state) {
        evaluation.start(row);
        return update(state, (i, own) -> accumulators[i].remove(own, evaluation));
    }

    Object[] merge(Object[] earlier, Object[] later) {
        evaluation.start(later);
        return update(earlier, (i, own) -> accumulators[i].merge(own, copy(state(later, i)), evaluation));
    }

    @FunctionalInterface
    private interface Update {
        Object apply(int accumulator, Object state);
    }

    private Object[] update(Object[] before, Update update) {
        Object[] after = before.clone();
        for (int i = 0; i < accumulators.length; i++) {
            after[i] = update.apply(i, copy(state(before, i)));
        }
        return after;
    }

    /** A group that is older than an aggregate which a replacement added has no state for it. */
    private Object state(Object[] states, int index) {
        return states[index] == null ? accumulators[index].initial() : states[index];
    }

    private Object copy(Object state) {
        if (keepsOldState && state instanceof List<?> list) {
            return list.stream().map(this::copy).collect(Collectors.toCollection(ArrayList::new));
        } else if (keepsOldState && state instanceof Map<?, ?> map) {
            Map<Object, Object> copy = new HashMap<>();
            map.forEach((key, value) -> copy.put(key, copy(value)));
            return copy;
        }
        return keepsOldState && state instanceof ByteBuffer
                ? ByteBuffer.wrap(Values.bytes(state).clone())
                : state;
    }

    private Object[] result(Key key, Object[] state) {
        Object[] row = new Object[step.shape().columns().size()];
        int first = row.length - accumulators.length;
        for (int i = 0; i < first; i++) {
            row[i] = key.part(i);
        }
        for (int i = 0; i < accumulators.length; i++) {
            row[first + i] = results.get(i).apply(state(state, i));
        }
        return row;
    }
}
