/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.header.Header;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;

/** Turns records into lines. A value that is JSON is copied as text, so that its numbers keep every digit. */
final class LineFormat {
    /** One line that is too deep for a reader would make its whole file unreadable. */
    private static final int DEPTH_MAX = 100;

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final JsonFactory STRICT = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxNestingDepth(DEPTH_MAX)
                    .maxNumberLength(Integer.MAX_VALUE)
                    .maxStringLength(Integer.MAX_VALUE)
                    .build())
            .build();

    private final JsonConverter converter = new JsonConverter();

    LineFormat() {
        converter.configure(
                Map.of("schemas.enable", false, "decimal.format", "numeric", "replace.null.with.default", false),
                false);
    }

    Line of(SinkRecord record) throws IOException {
        var line = new ByteArrayOutputStream();
        try (JsonGenerator out = JSON.createGenerator(line)) {
            out.writeStartObject();
            out.writeStringField("topic", record.originalTopic());
            out.writeNumberField("partition", record.originalKafkaPartition());
            out.writeNumberField("offset", record.originalKafkaOffset());
            out.writeObjectField("timestamp", record.timestamp());
            write(out, "key", record.keySchema(), record.key());
            writeValue(out, record);
            out.writeArrayFieldStart("headers");
            for (Header header : record.headers()) {
                out.writeStartObject();
                out.writeStringField("key", header.key());
                write(out, "value", header.schema(), header.value());
                out.writeEndObject();
            }
            out.writeEndArray();
            out.writeEndObject();
            out.writeRaw('\n');
        }
        long hour = TimeUnit.MILLISECONDS.toHours(Objects.requireNonNullElse(record.timestamp(), 0L));
        return new Line(record.originalKafkaOffset(), hour, line.toByteArray());
    }

    private void writeValue(JsonGenerator out, SinkRecord record) throws IOException {
        String text = record.value() instanceof byte[] bytes ? textOrNull(bytes) : null;
        if (text == null) {
            write(out, "value", record.valueSchema(), record.value());
        } else if (isPortableJson(text)) {
            out.writeFieldName("value");
            out.writeRawValue(text.replace('\n', ' ').replace('\r', ' '));
        } else {
            out.writeStringField("valueText", text);
        }
    }

    private void write(JsonGenerator out, String name, Schema schema, Object value) throws IOException {
        if (value instanceof byte[] bytes) {
            String text = textOrNull(bytes);
            if (text == null) {
                out.writeBinaryField(name + "Base64", bytes);
            } else {
                out.writeStringField(name, text);
            }
        } else if (schema == null || value == null) {
            out.writeObjectField(name, value);
        } else {
            out.writeFieldName(name);
            out.writeRawValue(new String(converter.fromConnectData("", schema, value), UTF_8));
        }
    }

    private static String textOrNull(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        return Arrays.equals(text.getBytes(UTF_8), bytes) ? text : null;
    }

    /** The JSON {@code null} would look like a tombstone, and readers refuse half of a surrogate pair. */
    private static boolean isPortableJson(String text) {
        boolean hasEscapes = text.contains("\\u");
        try (JsonParser in = STRICT.createParser(text)) {
            for (JsonToken token = in.nextToken(); token != null; token = in.nextToken()) {
                if (hasEscapes && !UTF_8.newEncoder().canEncode(in.getText())) {
                    return false;
                } else if (in.getParsingContext().inRoot()) {
                    return token != JsonToken.VALUE_NULL && in.nextToken() == null;
                }
            }
            return false;
        } catch (IOException notJson) {
            return false;
        }
    }
}
