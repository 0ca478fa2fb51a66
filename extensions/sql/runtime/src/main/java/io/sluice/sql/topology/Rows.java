/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.source.Key;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.KTable;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.state.KeyValueStore;

/** The output of a step. The changes of a table get a store only when a step needs the table. */
record Rows(Supplier<KStream<Key, Object[]>> changes, Supplier<KTable<Key, Object[]>> current) {
    static Rows of(KStream<Key, Object[]> stream, Materialized<Key, Object[], KeyValueStore<Bytes, byte[]>> store) {
        return new Rows(() -> stream, () -> stream.toTable(store));
    }

    static Rows of(KStream<Key, Object[]> stream) {
        return new Rows(() -> stream, null);
    }

    static Rows of(KTable<Key, Object[]> table) {
        return new Rows(table::toStream, () -> table);
    }

    KStream<Key, Object[]> stream() {
        return changes.get();
    }

    KTable<Key, Object[]> table() {
        return current.get();
    }
}
