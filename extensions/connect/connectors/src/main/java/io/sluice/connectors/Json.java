/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** JSON for the types of {@link Values}. Fields are sorted, so that equal keys have the same text. */
public final class Json {
    private static final ObjectMapper MAPPER = mapper();

    /** PostgreSQL's limit. A record chooses its scale, and two billion zeros would end the worker. */
    private static final int MAX_PLAIN_SCALE = 16_383;

    private Json() {}

    /** Writes one line. */
    public static String write(Object value) {
        try {
            return MAPPER.writeValueAsString(value);
        } catch (JsonProcessingException e) {
            throw new Refusal("it cannot be written as JSON: " + e.getOriginalMessage());
        }
    }

    /** Returns maps, lists and plain values, or null if the text is not JSON. */
    public static Object read(String text) {
        try {
            return MAPPER.readValue(text, Object.class);
        } catch (JsonProcessingException e) {
            return null;
        }
    }

    /** JSON for an object or an array, and text without quotes for anything else. */
    public static String text(Object value) {
        if (value instanceof Map || value instanceof List) {
            return write(value);
        } else if (value instanceof byte[] bytes) {
            return Base64.getEncoder().encodeToString(bytes);
        } else if (value instanceof Duration time) {
            return Values.timeText(time);
        } else if (value instanceof BigDecimal decimal) {
            return Math.abs((long) decimal.scale()) <= MAX_PLAIN_SCALE ? decimal.toPlainString() : decimal.toString();
        }
        return String.valueOf(value);
    }

    private static ObjectMapper mapper() {
        var types = new SimpleModule()
                .addSerializer(LocalDate.class, ToStringSerializer.instance)
                .addSerializer(Instant.class, ToStringSerializer.instance)
                .addSerializer(Duration.class, new JsonSerializer<Duration>() {
                    @Override
                    public void serialize(Duration time, JsonGenerator out, SerializerProvider provider)
                            throws IOException {
                        out.writeString(Values.timeText(time));
                    }
                });
        var mapper = new ObjectMapper()
                .registerModule(types)
                .enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        // The size of a record is the limit. The largest binary value of MongoDB is above Jackson's default.
        mapper.getFactory()
                .setStreamReadConstraints(StreamReadConstraints.builder()
                        .maxStringLength(Integer.MAX_VALUE)
                        .maxNameLength(Integer.MAX_VALUE)
                        .build());
        return mapper;
    }
}
