/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Limits;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.expression.ExpressionCompiler;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.source.Key;
import java.time.Duration;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;

/**
 * Where a topology runs. It keeps readers and evaluators, so an application must have only one stream thread.
 *
 * @param logged whether stores have changelogs
 * @param inMemory whether our own stores are in memory. The setting {@code dsl.store.suppliers.class} decides for the others
 */
public record Environment(Formats formats, Limits limits, Problems problems, boolean logged, boolean inMemory) {
    Evaluation evaluation() {
        return new Evaluation(limits, problems);
    }

    /** A store that is ordered by its keys' bytes. */
    StoreBuilder<?> byteStore(String name) {
        return withLog(Stores.keyValueStoreBuilder(
                inMemory ? Stores.inMemoryKeyValueStore(name) : Stores.persistentKeyValueStore(name),
                Serdes.Bytes(),
                Serdes.ByteArray()));
    }

    StoreBuilder<?> table(String name, Serde<Key> keys, Serde<Object[]> rows) {
        return withLog(Stores.timestampedKeyValueStoreBuilder(
                inMemory ? Stores.inMemoryKeyValueStore(name) : Stores.persistentTimestampedKeyValueStore(name),
                keys,
                rows));
    }

    StoreBuilder<?> windows(String name, Serde<Key> keys, Serde<Object[]> rows, Duration size, Duration retention) {
        return withLog(Stores.timestampedWindowStoreBuilder(
                inMemory
                        ? Stores.inMemoryWindowStore(name, retention, size, false)
                        : Stores.persistentTimestampedWindowStore(name, retention, size, false),
                keys,
                rows));
    }

    private StoreBuilder<?> withLog(StoreBuilder<?> store) {
        return logged ? store : store.withLoggingDisabled();
    }

    ExpressionCompiler compiler(Shape shape) {
        return new ExpressionCompiler(shape.columns(), limits, warning -> {});
    }
}
