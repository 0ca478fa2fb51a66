/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;

/** Kafka's converter writes the float -0 to JSON, but reads every fraction as a decimal, whose zero has no sign. */
final class NegativeZero {
    /** Marks the few records that need another reader, so that a sink need not search them all. */
    static final String HEADER = "sluice.negative-zero";

    private static final ObjectMapper DOUBLES = new ObjectMapper().enable(DeserializationFeature.USE_LONG_FOR_INTS);

    private NegativeZero() {}

    static boolean isIn(Schema schema, Object value) {
        return value != null
                && switch (schema.type()) {
                    case FLOAT32, FLOAT64 -> Double.compare(((Number) value).doubleValue(), -0.0) == 0;
                    case ARRAY -> ((List<?>) value).stream().anyMatch(item -> isIn(schema.valueSchema(), item));
                    case STRUCT ->
                        schema.fields().stream().anyMatch(field -> isIn(field.schema(), ((Struct) value).get(field)));
                    default -> false;
                };
    }

    /** The result is empty for what only Kafka's converter can read or refuse. */
    static Optional<SchemaAndValue> read(byte[] json) {
        try {
            return Optional.of(new SchemaAndValue(null, DOUBLES.readValue(json, Object.class)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }
}
