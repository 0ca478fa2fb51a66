/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.plan.Partitioning;
import io.sluice.sql.plan.Step;
import io.sluice.sql.source.Key;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.source.SourceRow;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.InternalFixedKeyRecordFactory;
import org.apache.kafka.streams.processor.api.Record;

/**
 * Reads a topic for a partitioned plan. Streams asks for a record's time before it processes it, and only then is its place
 * known. So the deserializers only keep the bytes, and the row is read with its time.
 */
final class PartitionedScan {
    private final String topic;
    private final SourceReader reader;
    private final Admission admission;
    private final Problems problems;
    private final BiPredicate<Key, Integer> isInPlace;

    /** The key of a record is deserialized just before its value. */
    private byte[] lastKey;

    private static final class Read {
        byte[] key;
        byte[] value;
        SourceRow row;
    }

    /** @param assumed where the plan expects each key */
    PartitionedScan(
            Step.Scan scan,
            SourceReader reader,
            Admission admission,
            Optional<Partitioning> assumed,
            Environment environment) {
        this.reader = reader;
        this.admission = admission;
        topic = scan.source().topic();
        problems = environment.problems();
        Optional<StreamPartitioner<Key, Object>> partitioner = assumed.map(
                partitioning -> Partitioners.of(partitioning, scan.shape().key(), environment));
        isInPlace = (key, partition) -> partitioner
                .flatMap(expected -> expected.partitions(
                        topic, key, null, assumed.orElseThrow().count()))
                .map(expected -> expected.contains(partition))
                .orElse(true);
    }

    KStream<Key, Object[]> addTo(StreamsBuilder builder) {
        return builder.stream(
                        topic,
                        Consumed.with(readOnly(this::key), readOnly(this::value))
                                .withTimestampExtractor(this::time))
                .processValues(() -> new ContextualFixedKeyProcessor<Key, Read, Object[]>() {
                    @Override
                    public void process(FixedKeyRecord<Key, Read> record) {
                        SourceRow row = record.value().row;
                        if (admission.admits(row)) {
                            checkPartition(row);
                            context()
                                    .forward(InternalFixedKeyRecordFactory.create(
                                            new Record<>(row.key(), row.values(), row.time(), record.headers())));
                        }
                    }
                });
    }

    private void checkPartition(SourceRow row) {
        if (!isInPlace.test(row.key(), row.record().partition())) {
            problems.error(
                    row.place(),
                    "The key is not in the partition where the join looks for it. Create the query again, or write with partitioner=murmur2_random");
        }
    }

    private static <T> Serde<T> readOnly(Function<byte[], T> read) {
        return Serdes.serdeFrom(
                (topic, value) -> {
                    throw new IllegalStateException("A step did not give its own serde for " + topic);
                },
                (topic, data) -> read.apply(data));
    }

    private Key key(byte[] data) {
        lastKey = data;
        return null;
    }

    private Read value(byte[] data) {
        Read read = new Read();
        read.key = lastKey;
        read.value = data;
        return read;
    }

    private long time(ConsumerRecord<Object, Object> record, long partitionTime) {
        Read read = (Read) record.value();
        read.row = SourceRow.read(
                new ConsumerRecord<>(
                        topic,
                        record.partition(),
                        record.offset(),
                        record.timestamp(),
                        record.timestampType(),
                        -1,
                        -1,
                        read.key,
                        read.value,
                        record.headers(),
                        Optional.empty()),
                reader,
                admission.latestTime());
        return read.row.validTime() < 0 ? Math.max(0, partitionTime) : read.row.time();
    }
}
