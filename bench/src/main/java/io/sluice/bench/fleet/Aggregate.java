/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.fleet;

import fleet.Json;
import fleet.Outputs;
import fleet.Position;
import fleet.RegionMinute;
import io.sluice.bench.measure.Options;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.WindowedSerdes;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.state.Stores;

/** The query of {@code fleet.sql} as an application of Kafka Streams, with exactly-once processing. */
public final class Aggregate {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private Aggregate() {}

    public static void main(String[] args) {
        Options options = new Options(args);
        Serde<RegionMinute> rows = json(RegionMinute.class);
        TimestampExtractor timeOfTruck = (record, partitionTime) -> ((Position) record.value()).ts();
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(
                        Outputs.POSITIONS,
                        Consumed.with(Serdes.ByteArray(), json(Position.class)).withTimestampExtractor(timeOfTruck))
                .map((truck, position) -> KeyValue.pair(position.region(), RegionMinute.of(position)))
                .groupByKey(Grouped.with(Serdes.String(), rows))
                .windowedBy(TimeWindows.ofSizeAndGrace(MINUTE, Duration.ofHours(1)))
                .reduce(
                        RegionMinute::plus,
                        Materialized.as(
                                Stores.persistentTimestampedWindowStore("sums", Duration.ofDays(1), MINUTE, false)))
                .toStream()
                .to(
                        Outputs.SUMS,
                        Produced.with(WindowedSerdes.timeWindowedSerdeFrom(String.class, MINUTE.toMillis()), rows));

        KafkaStreams streams = new KafkaStreams(
                builder.build(),
                new StreamsConfig(Map.of(
                        "bootstrap.servers", options.text("bootstrap"),
                        "application.id", "aggregate",
                        "state.dir", options.text("folder"),
                        "processing.guarantee", StreamsConfig.EXACTLY_ONCE_V2,
                        "commit.interval.ms", options.text("commit"))));
        streams.setStateListener((state, before) -> System.out.println(state));
        streams.start();
    }

    private static <T> Serde<T> json(Class<T> type) {
        return Serdes.serdeFrom(
                (topic, value) -> value == null ? null : Json.write(value),
                (topic, bytes) -> bytes == null ? null : Json.read(bytes, type));
    }
}
