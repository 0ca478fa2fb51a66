/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Settings;
import io.sluice.sql.aggregate.Accumulator;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.expression.Projection;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.syntax.Window;
import io.sluice.sql.type.RowException;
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
import java.util.stream.Collectors;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Repartitioned;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.SessionStore;

/** {@code GROUP BY}. The store has a row for each group, with the state of each accumulator. */
final class Aggregation {
    /** Stands for null while a deletion passes the filter. */
    private static final Object[] DELETED = {};

    private final Step.Aggregate step;
    private final Environment environment;
    private final Evaluation evaluation;
    private final Accumulator[] accumulators;
    private final Projection groups;
    private final Serde<Key> keys;
    private final List<SqlType> stateTypes;
    private final boolean keepsOldState;

    /** @param having whether a filter follows, which Streams also gives the state before each change */
    Aggregation(Step.Aggregate step, boolean having, Settings settings, Environment environment) {
        this.step = step;
        this.environment = environment;
        this.keepsOldState = having && (step.input().shape().isTable() || hasSessions(step));
        Shape input = step.input().shape();
        ExpressionCompiler compiler = environment.compiler(input);
        evaluation = environment.evaluation();
        accumulators = step.calls().stream()
                .map(call -> compiler.aggregate(call, input.isTable(), settings))
                .toArray(Accumulator[]::new);
        groups = compiler.projection(step.groups());
        keys = InternalSerdes.keys(step.shape().key(), Optional.empty());
        stateTypes = Arrays.stream(accumulators).map(Accumulator::stateType).toList();
    }

    /** @param cached false if every change must pass at once */
    KStream<Key, Object[]> applyTo(Rows input, boolean cached, Optional<Predicate<Object[]>> having) {
        if (step.input().shape().isTable()) {
            KTable<Key, Object[]> rows = input.table()
                    .groupBy((key, row) -> KeyValue.pair(group(row), row), grouped())
                    .aggregate(this::initial, this::add, this::remove, store())
                    .mapValues(this::result);
            return having.map(test -> rows.filter((key, row) -> test.test(row)))
                    .orElse(rows)
                    .toStream();
        } else if (hasSessions(step)) {
            return sessions(input.stream(), cached, having);
        }
        KStream<Key, Object[]> rows = step.repartition()
                ? keyed(input.stream())
                        .repartition(Repartitioned.with(keys, inputRows()).withName(step.name()))
                : input.stream();
        return rows.process(new StreamGroups(step, this, having, cached, environment));
    }

    private static boolean hasSessions(Step.Aggregate step) {
        return step.window()
                .filter(window -> window.type() == Window.Type.SESSION)
                .isPresent();
    }

    private KStream<Key, Object[]> sessions(
            KStream<Key, Object[]> input, boolean cached, Optional<Predicate<Object[]>> having) {
        Window window = step.window().orElseThrow();
        Materialized<Key, Object[], SessionStore<Bytes, byte[]>> store = store();
        KTable<Windowed<Key>, Object[]> states = keyed(input)
                .groupByKey(grouped())
                .windowedBy(SessionWindows.ofInactivityGapAndGrace(
                        Duration.ofMillis(window.size()),
                        Duration.ofMillis(window.grace().orElseThrow())))
                .aggregate(
                        this::initial,
                        this::add,
                        this::merge,
                        (cached ? store : store.withCachingDisabled()).withRetention(retention(window)));
        KTable<Windowed<Key>, Object[]> rows = having.isEmpty()
                ? states.mapValues((key, state) -> result(plain(key), state))
                : states.mapValues((key, state) -> matching(plain(key), state, having.get()))
                        .filter((key, row) -> row != null);
        return rows.toStream((key, row) -> plain(key)).mapValues(row -> row == DELETED ? null : row);
    }

    /**
     * Streams passes a deletion on only if it knows that the row has matched before. Without a cache, it does not know that of a
     * session whose records all have one time. The state before then comes from {@link #merge}.
     */
    private Object[] matching(Key key, Object[] state, Predicate<Object[]> having) {
        Object[] row = result(key, state);
        if (having.test(row)) {
            return row;
        }
        return key.start() == key.end()
                        && state[state.length - 1] instanceof Object[] before
                        && having.test(result(key, before))
                ? DELETED
                : null;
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

    private Serde<Object[]> inputRows() {
        return InternalSerdes.rows(step.input().shape().types());
    }

    private static Key plain(Windowed<Key> key) {
        return new Key(key.key().values(), key.window().start(), key.window().end());
    }

    private <S extends StateStore> Materialized<Key, Object[], S> store() {
        return InternalSerdes.store(step.name(), keys, stateTypes, environment);
    }

    private Grouped<Key, Object[]> grouped() {
        return Grouped.with(step.name(), keys, inputRows());
    }

    private KStream<Key, Object[]> keyed(KStream<Key, Object[]> stream) {
        KStream<Key, Object[]> rows = stream.filter((key, row) -> row != null);
        KStream<Key, Object[]> keyed = step.repartition() ? rows.selectKey((key, row) -> group(row)) : rows;
        return keyed.filter((key, row) -> key != null && !key.hasNull());
    }

    /** Streams drops a row whose key is null. */
    private Key group(Object[] row) {
        Key key = Key.of(groups.apply(evaluation.start(row)));
        return key.hasNull() ? null : key;
    }

    Object[] initial() {
        return Arrays.stream(accumulators).map(Accumulator::initial).toArray();
    }

    Object[] add(Key key, Object[] row, Object[] state) {
        evaluation.start(row);
        return update(state, (i, own) -> accumulators[i].add(own, evaluation));
    }

    private Object[] remove(Key key, Object[] row, Object[] state) {
        evaluation.start(row);
        return update(state, (i, own) -> accumulators[i].remove(own, evaluation));
    }

    private Object[] merge(Key key, Object[] earlier, Object[] later) {
        evaluation.start(later);
        Object[] merged = Arrays.copyOf(
                update(earlier, (i, own) -> accumulators[i].merge(own, copy(state(later, i)), evaluation)),
                accumulators.length + 1);
        merged[accumulators.length] = later; // beyond the columns that are stored
        return merged;
    }

    @FunctionalInterface
    private interface Update {
        Object apply(int accumulator, Object state);
    }

    private Object[] update(Object[] before, Update update) {
        Object[] after = before.clone();
        for (int i = 0; i < accumulators.length; i++) {
            Object own = state(before, i);
            try {
                after[i] = update.apply(i, copy(own));
            } catch (RowException refused) {
                environment.problems().error(step.calls().get(i).brief(), refused.getMessage());
                after[i] = own;
            }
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

    Object[] result(Key key, Object[] state) {
        Object[] row = new Object[step.shape().columns().size()];
        int first = row.length - accumulators.length;
        for (int i = 0; i < first; i++) {
            row[i] = key.part(i);
        }
        for (int i = 0; i < accumulators.length; i++) {
            try {
                row[first + i] = accumulators[i].result(state(state, i));
            } catch (RowException unfit) {
                environment.problems().error(step.calls().get(i).brief(), unfit.getMessage());
            }
        }
        return row;
    }
}
