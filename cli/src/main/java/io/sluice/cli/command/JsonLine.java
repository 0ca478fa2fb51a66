/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.record.StreamEvents;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;

/**
 * A record as a line of JSON, which {@code consume --json} writes and {@code produce --format json} reads:
 *
 * <pre>
 *   {"topic":"t","partition":3,"offset":7,"timestamp":1700000000000,"key":"k","value":{"base64":"wygADQ=="},"headers":[{"key":"h","value":"v"}]}
 * </pre>
 *
 * Bytes that are not UTF-8 are {@code {"base64": "..."}}. Only {@code value} must be there; {@code topic} and {@code offset} are not copied, because the
 * record gets new ones. The lines of a stream over HTTP are read too: they have {@code keyBase64} and {@code valueBase64}, and events between the records.
 */
final class JsonLine {
    private static final String VALUE = "value";
    private static final String OFFSET = "offset";
    private static final String BASE64 = "base64";
    private static final String NO_RECORD = " (remove the lines that are not records)";
    static final List<String> MEMBERS = List.of("topic", "partition", OFFSET, "timestamp", "key", VALUE, "headers");
    private static final Set<String> HEADER_MEMBERS = Set.of("key", VALUE);

    /** A value may be as long as a line: its limits are the topic's. */
    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxStringLength(Integer.MAX_VALUE)
                            .build())
                    .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
                    .disable(JsonFactory.Feature.CHARSET_DETECTION)
                    .build())
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS, DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
            .build();

    private JsonLine() {}

    static void write(ConsumerRecord<byte[], byte[]> record, OutputStream out) throws IOException {
        writeWith(record, member("key", record.key()), member(VALUE, record.value()), out);
    }

    static Map<String, Object> member(String name, byte[] bytes) {
        return Collections.singletonMap(name, text(bytes));
    }

    /** With the members that stand for the key and the value. */
    static void writeWith(
            ConsumerRecord<?, ?> record, Map<String, Object> key, Map<String, Object> value, OutputStream out)
            throws IOException {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("topic", record.topic());
        json.put("partition", record.partition());
        json.put(OFFSET, record.offset());
        json.put("timestamp", record.timestamp());
        json.putAll(key);
        json.putAll(value);
        List<Map<String, Object>> headers = new ArrayList<>();
        for (Header header : record.headers()) {
            Map<String, Object> one = new LinkedHashMap<>();
            one.put("key", header.key());
            one.put(VALUE, text(header.value()));
            headers.add(one);
        }
        json.put("headers", headers);
        out.write(MAPPER.writeValueAsBytes(json));
        out.write('\n');
    }

    /** What a command answers with {@code --json}. */
    static String pretty(Map<String, Object> json) {
        try {
            return MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(json);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    private static Object text(byte[] bytes) {
        if (bytes == null) {
            return null;
        }
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            return Map.of(BASE64, Base64.getEncoder().encodeToString(bytes));
        }
    }

    /** Whether {@link #read} takes it. */
    static boolean isReadable(byte[] line) {
        try {
            return read(line, unchanged -> {}) != null;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    static boolean isBlank(byte[] line) {
        for (byte one : line) {
            if (one != ' ' && one != '\t' && one != '\r') {
                return false;
            }
        }
        return true;
    }

    /**
     * @param encoder may put bytes in place of the key and the value
     * @return null for an event of a stream
     * @throws IllegalArgumentException in words, if it is not a record
     */
    static NewRecord read(byte[] line, Consumer<ObjectNode> encoder) {
        if (!(parse(line, NO_RECORD) instanceof ObjectNode json)) {
            throw new IllegalArgumentException("not a JSON object" + remedy(line, NO_RECORD));
        }
        if (StreamEvents.isPosition(json)) {
            return null;
        } else if (StreamEvents.isProblem(json)) {
            throw new IllegalArgumentException("the problem that ended a stream, so records may be missing");
        } else if (json.path("records").isArray()) {
            throw new IllegalArgumentException(
                    "a page of records (jq -c '.records[] + {partition}' turns it into one record a line)");
        }
        encoder.accept(json);
        wrapBase64(json, "key");
        wrapBase64(json, VALUE);
        String unknown = unknown(json, MEMBERS);
        if (unknown != null && unknown.matches("(key|value)(Schema|Error)")) {
            throw new IllegalArgumentException(unknown + " needs --" + unknown.replaceFirst("[A-Z].*", " schema"));
        } else if (unknown != null) {
            throw new IllegalArgumentException(
                    "unknown field \"" + unknown + "\"; a record has " + String.join(", ", MEMBERS));
        }
        if (!json.has(VALUE)) {
            throw new IllegalArgumentException("no value; a record without one has \"value\": null");
        }
        Long partition = number(json, "partition", Integer.MAX_VALUE);
        if (partition != null && partition < 0) {
            throw new IllegalArgumentException("partition " + partition + " is negative");
        }
        Long timestamp = number(json, "timestamp", Long.MAX_VALUE);
        return new NewRecord(
                json.path("topic").textValue(),
                partition == null ? null : partition.intValue(),
                json.path(OFFSET).isIntegralNumber()
                        ? Long.valueOf(json.path(OFFSET).longValue())
                        : null,
                timestamp == null || timestamp < 0 ? null : timestamp, // Kafka's -1 is "none"
                bytes(json, "key"),
                bytes(json, VALUE),
                headers(json.path("headers")));
    }

    /** A key or value that is JSON itself. */
    static JsonNode readPart(RecordPart part, byte[] text) {
        JsonNode json;
        try {
            json = parse(text, " (text needs quotes)");
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("the " + part.word() + " is " + e.getMessage(), e);
        }
        if (json.isMissingNode()) {
            throw new IllegalArgumentException("the " + part.word() + " is empty; write null for none");
        }
        return json;
    }

    /** Turns REST's {@code "valueBase64": "..."} into {@code "value": {"base64": "..."}}. */
    private static void wrapBase64(JsonNode json, String name) {
        String other = name + "Base64";
        if (json instanceof ObjectNode object && object.has(other)) {
            if (object.has(name)) {
                throw new IllegalArgumentException("both " + name + " and " + other);
            }
            object.putObject(name).set(BASE64, object.remove(other));
        }
    }

    /** @param otherwise the remedy for text that does not even begin as JSON does */
    private static JsonNode parse(byte[] line, String otherwise) {
        try {
            return MAPPER.readTree(TextLines.withoutMark(line));
        } catch (JsonProcessingException e) {
            String reason = e.getOriginalMessage().split(":?\\s*\n|: | \\(bound as", 2)[0]; // the rest is about Jackson
            int column = e.getLocation() == null ? 0 : e.getLocation().getColumnNr();
            throw new IllegalArgumentException(
                    "not valid JSON" + (column > 0 ? " at column " + column : "") + ": " + reason
                            + remedy(line, otherwise),
                    e);
        } catch (IOException e) {
            throw new IllegalArgumentException("not text in UTF-8", e);
        }
    }

    /** For what editors and tools usually do to a file. */
    private static String remedy(byte[] line, String otherwise) {
        if (!(text(line) instanceof String text) || text.indexOf(0) >= 0) {
            return " (it is not UTF-8: save the file as UTF-8, or convert it with iconv)";
        }
        String content = text.strip();
        if (content.startsWith("[")) {
            return " (jq -c '.[]' turns an array into one record a line)";
        }
        if (content.equals("{")) {
            return " (jq -c . puts each record on one line)";
        }
        return content.startsWith("{") ? "" : otherwise;
    }

    private static String unknown(JsonNode json, Collection<String> known) {
        for (Iterator<String> names = json.fieldNames(); names.hasNext(); ) {
            String name = names.next();
            if (!known.contains(name)) {
                return name;
            }
        }
        return null;
    }

    private static Long number(JsonNode json, String name, long max) {
        JsonNode number = json.path(name);
        if (number.isMissingNode() || number.isNull()) {
            return null;
        }
        if (!number.isIntegralNumber() || !number.canConvertToLong() || number.longValue() > max) {
            throw new IllegalArgumentException(name + " is " + number + ", not a whole number up to " + max);
        }
        return number.longValue();
    }

    private static byte[] bytes(JsonNode json, String name) {
        JsonNode value = json.path(name);
        if (value.isMissingNode() || value.isNull()) {
            return null;
        }
        if (value instanceof BinaryNode encoded) {
            return encoded.binaryValue();
        }
        if (value.isTextual()) {
            return utf8(name, value.textValue());
        }
        if (value.size() == 1 && value.path(BASE64).isTextual()) {
            try {
                return Base64.getDecoder().decode(value.path(BASE64).textValue());
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(name + " is not valid base64: " + e.getMessage(), e);
            }
        }
        throw new IllegalArgumentException(name + " must be text in quotes, null, or {\"base64\": \"...\"}");
    }

    private static byte[] utf8(String name, String text) {
        byte[] bytes = Encoding.utf8(text);
        if (bytes == null) {
            throw new IllegalArgumentException(name + " has half of a character (an unpaired surrogate)");
        }
        return bytes;
    }

    private static List<Header> headers(JsonNode json) {
        if (!json.isMissingNode() && !json.isNull() && !json.isArray()) {
            throw new IllegalArgumentException("headers must be an array of {\"key\": \"...\", \"value\": \"...\"}");
        }
        List<Header> headers = new ArrayList<>();
        for (JsonNode header : json) {
            wrapBase64(header, VALUE);
            if (!header.path("key").isTextual() || unknown(header, HEADER_MEMBERS) != null) {
                throw new IllegalArgumentException("a header must be {\"key\": \"...\", \"value\": \"...\"}");
            }
            String key = header.path("key").textValue();
            utf8("the key of a header", key);
            headers.add(new RecordHeader(key, bytes(header, VALUE)));
        }
        return headers;
    }
}
