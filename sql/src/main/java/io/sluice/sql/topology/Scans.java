/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.RecordMetadata;

/**
 * Reads a topic. Streams asks for a record's time before it processes it, and only then is the record's place known. So
 * a deserializer hands on its failure as a value, and a processor reports and skips it.
 */
final class Scans {
    private final SourceReader reader;
    private final boolean isTable;
    private final Problems problems;
    /** Null if the stores have changelogs, with which Streams can go back. */
    private Map<Integer, Long> lastOffsets;

    /** The key of a record is read just before its value. */
    private String keyFailure;

    /** A value as it was read. */
    private static final class Read {
        Object[] row;
        String failure;
    }

    private Scans(SourceReader reader, boolean isTable, Problems problems) {
        this.reader = reader;
        this.isTable = isTable;
        this.problems = problems;
    }

    static KStream<Key, Object[]> of(
            StreamsBuilder builder, Step.Scan scan, Predicate<Name> needed, Environment environment) {
        List<Field> columns = scan.shape().columns();
        SourceReader reader = new SourceReader(
                scan.source(),
                environment.formats(),
                i -> needed.test(columns.get(i).name()));
        Scans scans = new Scans(reader, scan.source().isTable(), environment.problems());
        scans.lastOffsets = environment.logged() ? null : new HashMap<>();
        return builder.stream(
                        scan.source().topic(),
                        Consumed.with(readOnly(scans::key), readOnly(scans::value))
                                .withTimestampExtractor(scans::time))
                .processValues(() -> scans.new Completion());
    }

    private static <T> Serde<T> readOnly(Function<byte[], T> read) {
        return Serdes.serdeFrom(
                (topic, value) -> {
                    throw new IllegalStateException("A step did not give its own serde for " + topic);
                },
                (topic, data) -> read.apply(data));
    }

    private Key key(byte[] data) {
        try {
            keyFailure = null;
            return reader.key(data);
        } catch (RowException unreadable) {
            keyFailure = unreadable.getMessage();
            return null;
        }
    }

    private Read value(byte[] data) {
        Read read = new Read();
        read.failure = keyFailure;
        try {
            read.row = reader.value(data);
        } catch (RowException unreadable) {
            read.failure = unreadable.getMessage();
        }
        return read;
    }

    private long time(ConsumerRecord<Object, Object> record, long partitionTime) {
        Read read = (Read) record.value();
        try {
            if (read.failure == null) {
                return reader.time((Key) record.key(), read.row, record.timestamp());
            }
        } catch (RowException invalid) {
            read.failure = invalid.getMessage();
        }
        return Math.max(0, partitionTime);
    }

    /** After a lost session, Streams reads again from its last commit. A live query would repeat rows, and count twice. */
    private void requireProgress(RecordMetadata place) {
        Long last = lastOffsets == null ? null : lastOffsets.put(place.partition(), place.offset());
        if (last != null && place.offset() <= last) {
            throw new SqlException("The live query has lost its place in " + place.topic() + ". Start it again");
        }
    }

    private final class Completion extends ContextualFixedKeyProcessor<Key, Read, Object[]> {
        @Override
        public void process(FixedKeyRecord<Key, Read> record) {
            RecordMetadata place = context().recordMetadata().orElseThrow();
            requireProgress(place);
            Object[] row = record.value().row;
            if (record.value().failure != null) {
                problems.error(
                        SourceReader.place(place.topic(), place.partition(), place.offset()), record.value().failure);
            } else if (record.key() != null || !isTable) {
                if (row != null) {
                    reader.complete(
                            row, record.key(), record.timestamp(), place.partition(), place.offset(), record.headers());
                }
                context().forward(record.withValue(row));
            }
        }
    }
}
