/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.format.Layout;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.plan.Partitioning;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceWriter;
import io.sluice.sql.source.Windowing;
import io.sluice.sql.type.SqlType;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.processor.StreamPartitioner;

/** Sends a key to the partition that a {@link Partitioning} gives it. */
final class Partitioners {
    private Partitioners() {}

    static <V> StreamPartitioner<Key, V> of(Partitioning partitioning, List<SqlType> types, Environment environment) {
        Function<Key, byte[]> bytes;
        if (partitioning.layout().isPresent()) {
            Layout layout = partitioning.layout().get();
            RowWriter writer =
                    environment.formats().of(layout.encoding().format()).writer(layout);
            bytes = key -> writer.write(key.values().toArray(), 0);
        } else {
            Serializer<Key> internal =
                    InternalSerdes.keys(types, Optional.empty()).serializer();
            bytes = key -> internal.serialize("", key);
        }
        return (topic, key, value, partitions) ->
                partition(key == null ? null : bytes.apply(key), Optional.empty(), partitions);
    }

    static Optional<Set<Integer>> partition(byte[] key, Optional<Windowing> window, int partitions) {
        return key == null ? Optional.empty() : Optional.of(Set.of(SourceWriter.partition(key, window, partitions)));
    }
}
