/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.format.binary.BinaryRows;
import io.sluice.sql.plan.Shape;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.type.SqlType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateStore;

/** Keys and rows in stores and internal topics. These bytes are stored data. */
final class InternalSerdes {
    private InternalSerdes() {}

    static Serde<Object[]> rows(List<SqlType> types) {
        BinaryRows format = new BinaryRows(types);
        return Serdes.serdeFrom(
                (topic, row) -> row == null ? null : format.write(row),
                (topic, data) -> data == null ? null : format.read(data));
    }

    static Serde<Key> keys(Shape shape) {
        return keys(shape.key(), shape.window());
    }

    static Serde<Key> keys(List<SqlType> types, Optional<Windowing> windowing) {
        BinaryRows format = new BinaryRows(types);
        Windowing window = windowing.orElse(null);
        return Serdes.serdeFrom(
                (topic, key) -> {
                    byte[] data = key == null ? null : format.write(key.values().toArray());
                    return data == null || window == null ? data : window.append(data, key.start(), key.end());
                },
                (topic, data) -> {
                    if (data == null || window == null) {
                        return data == null ? null : Key.of(format.read(data));
                    }
                    return new Key(
                            Arrays.asList(format.read(window.strip(data))), window.start(data), window.end(data));
                });
    }

    static <S extends StateStore> Materialized<Key, Object[], S> store(
            String name, Serde<Key> keys, List<SqlType> types, Environment environment) {
        Materialized<Key, Object[], S> store =
                Materialized.<Key, Object[], S>as(name).withKeySerde(keys).withValueSerde(rows(types));
        return environment.logged() ? store : store.withLoggingDisabled();
    }
}
