/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.schemas;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.sluice.bench.measure.Figures;
import io.sluice.bench.measure.Options;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.avro.AvroSchema;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Turns Avro records into JSON. As in the node, a batch has one generator and each record its own array. Rounds below 0
 * warm up. Options: {@code batches=N rounds=N}.
 */
public final class Decoding {
    private static final int DIFFERENT_RECORDS = 10_000;
    private static final int BATCH_RECORDS = 100;

    private Decoding() {}

    /** Entry point. */
    public static void main(String[] args) throws IOException {
        Options options = new Options(args);
        int records = options.number("batches", 20_000) * BATCH_RECORDS;
        Codec codec = AvroSchema.parse(Orders.schema(0), Map.of(), SchemaLimits.DEFAULTS, true)
                .codec(List.of());
        Random random = new Random(0);
        List<ByteBuffer> payloads = Stream.generate(() -> ByteBuffer.wrap(codec.encode(Orders.value(random))))
                .limit(DIFFERENT_RECORDS)
                .toList();
        for (int round = -2; round < options.number("rounds", 5); round++) {
            long bytes = 0;
            long startNanos = System.nanoTime();
            for (int i = 0; i < records; i += BATCH_RECORDS) {
                int first = i % DIFFERENT_RECORDS;
                bytes += decode(codec, payloads.subList(first, first + BATCH_RECORDS));
            }
            double seconds = (System.nanoTime() - startNanos) / 1e9;
            new Figures("avro", "decode")
                    .with("round", round)
                    .with("records_s", records / seconds)
                    .with("json_bytes_each", bytes / records)
                    .print();
        }
    }

    /** Returns the size of the JSON. */
    private static long decode(Codec codec, List<ByteBuffer> batch) throws IOException {
        ByteArrayBuilder text = new ByteArrayBuilder();
        List<byte[]> values = new ArrayList<>();
        try (JsonGenerator out = Json.MAPPER.createGenerator(text).setRootValueSeparator(null)) {
            for (ByteBuffer payload : batch) {
                codec.decode(payload, out);
                out.flush();
                values.add(text.toByteArray());
                text.reset();
            }
        }
        return values.stream().mapToLong(value -> value.length).sum();
    }
}
