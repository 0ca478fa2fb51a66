/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.topology;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;

/** The topology of {@code PRINT}, which shows the records of a topic without knowing their format. */
public final class Printing {
    public static final List<Field> COLUMNS = List.of(
            Field.of("rowtime", SqlType.TIMESTAMP),
            Field.of("partition", SqlType.INTEGER),
            Field.of("offset", SqlType.BIGINT),
            Field.of("key", SqlType.STRING),
            Field.of("value", SqlType.STRING));

    private Printing() {}

    /** @param interval 2 gives every second record of a partition */
    public static Topology topology(
            String source, long interval, String topic, Environment environment, Function<LiveRow, byte[]> encoder) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream(
                        source,
                        Consumed.with(Serdes.ByteArray(), Serdes.ByteArray())
                                .withTimestampExtractor((record, partitionTime) -> Math.max(0, record.timestamp())))
                .process(() -> new ContextualProcessor<byte[], byte[], byte[], byte[]>() {
                    private long seen;

                    @Override
                    public void process(Record<byte[], byte[]> record) {
                        if (seen++ % interval == 0) {
                            RecordMetadata place = context().recordMetadata().orElseThrow();
                            Object[] row = {
                                Instant.ofEpochMilli(record.timestamp()),
                                place.partition(),
                                place.offset(),
                                text(source, record.key(), environment),
                                text(source, record.value(), environment)
                            };
                            context()
                                    .forward(new Record<>(
                                            null, encoder.apply(new LiveRow(null, row, false)), record.timestamp()));
                        }
                    }
                })
                .to(topic, Produced.with(Serdes.ByteArray(), Serdes.ByteArray()));
        return builder.build();
    }

    /** JSON for data with a known schema, text if it is text, and otherwise hexadecimal digits. */
    private static String text(String source, byte[] data, Environment environment) {
        return data == null
                ? null
                : environment
                        .formats()
                        .decode(source, data)
                        .or(() -> plain(data))
                        .orElseGet(() -> "0x" + HexFormat.of().formatHex(data));
    }

    private static Optional<String> plain(byte[] data) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(data)).toString())
                    .filter(text -> text.chars().noneMatch(c -> c < ' ' && c != '\t' && c != '\n' && c != '\r'));
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }
}
