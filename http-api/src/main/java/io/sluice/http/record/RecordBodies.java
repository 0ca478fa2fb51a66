/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.sluice.cluster.produce.ProducerRecord;
import io.sluice.cluster.produce.TopicRecord;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.log.batch.Record;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the records of a body: an array, an object with an array {@code records}, or one record a line. With {@link BodyForm#values} each item is not a
 * record, but the value of one.
 *
 * <pre>
 *   {"key": "k", "value": "v", "headers": [{"key": "h", "value": "x"}], "partition": 0, "timestamp": 1795242000000}
 * </pre>
 *
 * Every member may be left out; {@code keyBase64} and {@code valueBase64} stand for bytes of any kind; headers may also be an object of texts.
 */
public final class RecordBodies {
    private static final Set<String> MEMBERS =
            Set.of("key", "keyBase64", "value", "valueBase64", "headers", "partition", "timestamp");

    private static final Set<String> HEADER_MEMBERS = Set.of("key", "value", "valueBase64");

    private final byte[] body;
    private final BodyForm form;
    private int index;

    private RecordBodies(byte[] body, BodyForm form) {
        this.body = body;
        this.form = form;
    }

    /**
     * All of them, in their order; at least one.
     *
     * @param lines one record a line; else one JSON value
     * @throws ProblemException that names the first record at fault
     */
    static List<ProducerRecord> parse(byte[] body, boolean lines, BodyForm form) {
        List<ProducerRecord> records = parse(body, lines, 0, form);
        if (records.isEmpty()) {
            throw JsonBody.bad("The body has no record.");
        }
        return records;
    }

    /**
     * Some lines of a body.
     *
     * @param first number of the first record
     */
    static List<ProducerRecord> lines(byte[] lines, int first, BodyForm form) {
        return parse(lines, true, first, form);
    }

    /**
     * Reads an array of records that name their {@code topic}.
     *
     * @param in a parser of {@link Json#SEQUENCES} over {@code body}, at the start of the array
     */
    public static List<TopicRecord> withTopics(JsonParser in, byte[] body, BodyForm form) throws IOException {
        if (in.currentToken() != JsonToken.START_ARRAY) {
            throw JsonBody.bad("The member records of the body must be an array.");
        }
        RecordBodies bodies = new RecordBodies(body, form);
        List<TopicRecord> records = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            ObjectNode node = bodies.members(in, true);
            if (!node.path("topic").isTextual()) {
                throw bodies.bad("must name its topic");
            }
            records.add(new TopicRecord(node.path("topic").textValue(), bodies.fromMembers(node)));
            bodies.index++;
        }
        return records;
    }

    private static List<ProducerRecord> parse(byte[] body, boolean lines, int first, BodyForm form) {
        RecordBodies bodies = new RecordBodies(body, form);
        bodies.index = first;
        try (JsonParser in = Json.SEQUENCES.createParser(body)) {
            return lines ? bodies.lines(in) : bodies.array(in);
        } catch (JsonProcessingException e) {
            throw JsonBody.bad("Record " + bodies.index + " of the body, counted from 0, " + Json.fault(e) + ".");
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private List<ProducerRecord> lines(JsonParser in) throws IOException {
        List<ProducerRecord> records = new ArrayList<>();
        while (in.nextToken() != null) {
            records.add(record(in));
            index++;
        }
        return records;
    }

    private List<ProducerRecord> array(JsonParser in) throws IOException {
        JsonToken first = in.nextToken();
        boolean wrapped = first == JsonToken.START_OBJECT;
        if (wrapped
                && (in.nextToken() != JsonToken.FIELD_NAME || !in.currentName().equals("records"))) {
            throw shape();
        }
        if ((wrapped ? in.nextToken() : first) != JsonToken.START_ARRAY) {
            throw shape();
        }
        List<ProducerRecord> records = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            records.add(record(in));
            index++;
        }
        if (wrapped && in.nextToken() != JsonToken.END_OBJECT) {
            throw shape();
        }
        if (in.nextToken() != null) {
            throw shape();
        }
        return records;
    }

    private static ProblemException shape() {
        return JsonBody.bad(
                "The body must be an array of records, or an object with nothing but an array records; one record a line is application/x-ndjson.");
    }

    private ProducerRecord record(JsonParser in) throws IOException {
        if (form.values()) {
            ObjectNode node = Json.MAPPER.createObjectNode();
            node.set("value", member(in, "value"));
            return new ProducerRecord(
                    ProducerRecord.ANY_PARTITION,
                    ProducerRecord.NOW,
                    null,
                    bytes(node, "value", form.value()),
                    List.of());
        }
        return fromMembers(members(in, false));
    }

    private ObjectNode members(JsonParser in, boolean withTopic) throws IOException {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            throw bad("must be an object");
        }
        ObjectNode node = Json.MAPPER.createObjectNode();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            if (!MEMBERS.contains(name) && !(withTopic && name.equals("topic"))) {
                throw bad("has a member " + Problem.quoted(name) + "; only " + (withTopic ? "topic, " : "")
                        + "key, value, headers, partition and timestamp are known");
            }
            if (node.has(name)) {
                throw bad("has more than one " + name);
            }
            in.nextToken();
            node.set(name, member(in, name));
        }
        return node;
    }

    private ProducerRecord fromMembers(ObjectNode node) throws IOException {
        return new ProducerRecord(
                (int) number(node, "partition", ProducerRecord.ANY_PARTITION, Integer.MAX_VALUE),
                number(node, "timestamp", ProducerRecord.NOW, Long.MAX_VALUE),
                bytes(node, "key", form.key()),
                bytes(node, "value", form.value()),
                headers(node.path("headers")));
    }

    private JsonNode member(JsonParser in, String name) throws IOException {
        boolean isJson = (name.equals("key") && form.key() == Encoding.JSON)
                || (name.equals("value") && form.value() == Encoding.JSON);
        return isJson && in.currentToken() != JsonToken.VALUE_NULL
                ? BinaryNode.valueOf(asItStands(in))
                : in.readValueAsTree();
    }

    /** No number loses a digit. */
    private byte[] asItStands(JsonParser in) throws IOException {
        int from = (int) in.currentTokenLocation().getByteOffset();
        in.skipChildren();
        in.finishToken();
        int to = (int) in.currentLocation().getByteOffset();
        while (Character.isWhitespace(body[to - 1])) {
            to--; // behind a number that stands alone
        }
        return Arrays.copyOfRange(body, from, to);
    }

    private ProblemException bad(String what) {
        return JsonBody.bad("Record " + index + " of the body, counted from 0, " + what + ".");
    }

    private long number(JsonNode node, String name, long otherwise, long max) {
        JsonNode number = node.path(name);
        if (number.isMissingNode() || number.isNull()) {
            return otherwise;
        }
        if (!Json.isWhole(number) || number.longValue() < 0 || number.longValue() > max) {
            throw bad("has a " + name + " that is no whole number from 0 on");
        }
        return number.longValue();
    }

    private byte[] bytes(JsonNode node, String name, Encoding encoding) throws IOException {
        JsonNode raw = node.path(name + "Base64");
        JsonNode plain = node.path(name);
        if (!raw.isMissingNode()) {
            if (!plain.isMissingNode()) {
                throw bad("has both " + name + " and " + name + "Base64");
            }
            return base64(raw, name + "Base64");
        } else if (plain.isMissingNode() || plain.isNull()) {
            return null;
        }
        return switch (encoding) {
            case JSON -> plain.binaryValue();
            case BASE64 -> base64(plain, name);
            case UTF8 -> {
                if (!plain.isTextual()) {
                    throw bad("has a " + name + " that is not text; to write any JSON, add ?" + name
                            + "=json to the URL");
                }
                yield text(plain, name);
            }
        };
    }

    private byte[] text(JsonNode node, String name) {
        byte[] bytes = Encoding.utf8(node.textValue());
        if (bytes == null) {
            throw bad("has a " + name + " with half of a character (an unpaired surrogate), which is no UTF-8");
        }
        return bytes;
    }

    private byte[] base64(JsonNode node, String name) {
        try {
            if (node.isTextual()) {
                return node.binaryValue();
            }
        } catch (IOException e) {
            // told below
        }
        throw bad("has a " + name + " that is no base64");
    }

    private List<Record.Header> headers(JsonNode node) throws IOException {
        List<Record.Header> headers = new ArrayList<>();
        if (node.isMissingNode() || node.isNull()) {
            return headers;
        }
        if (node.isArray()) {
            for (JsonNode header : node) {
                if (!header.isObject() || header.path("key").getNodeType() != JsonNodeType.STRING) {
                    throw bad("has a header that is no object with a text key");
                }
                header.fieldNames().forEachRemaining(name -> {
                    if (!HEADER_MEMBERS.contains(name)) {
                        throw bad("has a header with a member " + Problem.quoted(name)
                                + "; only key, value and valueBase64 are known");
                    }
                });
                text(header.path("key"), "header");
                headers.add(header(header.path("key").textValue(), bytes(header, "value", Encoding.UTF8)));
            }
        } else if (node.isObject()) {
            for (Map.Entry<String, JsonNode> header : node.properties()) {
                if (!header.getValue().isTextual() && !header.getValue().isNull()) {
                    throw bad("has a header " + Problem.quoted(header.getKey()) + " whose value is no text");
                }
                text(TextNode.valueOf(header.getKey()), "header");
                headers.add(
                        header(header.getKey(), header.getValue().isNull() ? null : text(header.getValue(), "header")));
            }
        } else {
            throw bad("has headers that are neither an array nor an object");
        }
        return headers;
    }

    private static Record.Header header(String name, byte[] value) {
        return new Record.Header(name, value == null ? null : ByteBuffer.wrap(value));
    }
}
