/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BinaryNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.encoding.Side;
import io.sluice.http.route.Json;
import io.sluice.http.route.JsonBody;
import io.sluice.http.route.Problem;
import io.sluice.http.route.ProblemException;
import io.sluice.log.batch.Record;
import io.sluice.node.produce.ProducerRecord;
import io.sluice.node.produce.TopicRecord;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reads the records of a body: one record, an array, an object with an array {@code records}, or one record a line. With {@link BodyForm#values} each item is
 * not a record, but the value of one.
 *
 * <pre>
 *   {"key": "k", "value": "v", "headers": [{"key": "h", "value": "x"}], "partition": 0, "timestamp": 1795242000000}
 * </pre>
 *
 * Every member may be left out. {@code "valueBase64": "..."} and {@code "value": {"base64": "..."}} stand for bytes of any kind, and likewise for the key. Headers may also be
 * an object of texts.
 *
 * <p>What a read, a stream or {@code sluice consume --json} has written is a valid body. The members that say where it came from are ignored.
 */
public final class RecordBodies {
    private static final String RECORDS = "records";
    private static final String PARTITION = "partition";

    private static final Set<String> MEMBERS = Set.of(
            "key",
            "keyBase64",
            "keySchema",
            "keyError",
            "value",
            "valueBase64",
            "valueSchema",
            "valueError",
            "headers",
            PARTITION,
            "timestamp",
            "topic",
            "offset");

    private static final Set<String> PAGE_MEMBERS = Set.of(RECORDS, PARTITION, "topic", "id", "next", "start", "end");
    private static final Set<String> HEADER_MEMBERS = Set.of("key", "value", "valueBase64");

    /** In the place of the number of lines before, for a body that is one JSON value. */
    private static final long NO_LINES = -1;

    private final byte[] body;
    private final BodyForm form;
    private final int partitions;
    private final long linesBefore;
    private final List<ProducerRecord> records = new ArrayList<>();

    /** Where the current item begins, counted from 1; 0 between two. */
    private long line;

    private RecordBodies(byte[] body, BodyForm form, int partitions, long linesBefore) {
        this.body = body;
        this.form = form;
        this.partitions = partitions;
        this.linesBefore = linesBefore;
    }

    /**
     * All of them, in their order; at least one.
     *
     * @param lines one record a line; else one JSON value
     * @param partitions of the topic
     * @throws ProblemException that names the first record at fault
     */
    static List<ProducerRecord> parse(byte[] body, boolean lines, BodyForm form, int partitions) {
        List<ProducerRecord> records = new RecordBodies(body, form, partitions, lines ? 0 : NO_LINES).parse();
        if (records.isEmpty()) {
            throw JsonBody.bad("The body has no record.");
        }
        return records;
    }

    /** Some lines of a body. */
    static List<ProducerRecord> lines(byte[] lines, long linesBefore, BodyForm form, int partitions) {
        return new RecordBodies(lines, form, partitions, linesBefore).parse();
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
        RecordBodies bodies = new RecordBodies(body, form, Integer.MAX_VALUE, NO_LINES);
        List<TopicRecord> records = new ArrayList<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            ObjectNode node = bodies.members(in, false);
            if (!node.path("topic").isTextual()) {
                throw bodies.bad("it must name its topic");
            }
            ProducerRecord record = bodies.record(node);
            records.add(new TopicRecord(node.path("topic").textValue(), record));
            bodies.records.add(record);
        }
        return records;
    }

    private List<ProducerRecord> parse() {
        try (JsonParser in = Json.SEQUENCES.createParser(body)) {
            if (linesBefore == NO_LINES) {
                document(in);
            } else {
                lines(in);
            }
            return records;
        } catch (JsonProcessingException e) {
            if (line == 0 && e.getLocation() != null) {
                line = linesBefore + e.getLocation().getLineNr();
            }
            throw bad("it " + Json.fault(e, Math.max(0, linesBefore)));
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    private void lines(JsonParser in) throws IOException {
        while (in.nextToken() != null) {
            line = linesBefore + in.currentTokenLocation().getLineNr();
            if (form.values()) {
                records.add(value(in));
            } else {
                ObjectNode node = members(in, true);
                if (!node.has(RECORDS) && !isEvent(node)) {
                    records.add(record(node));
                }
            }
            line = 0;
        }
    }

    private void document(JsonParser in) throws IOException {
        JsonToken first = in.nextToken();
        if (first == JsonToken.START_ARRAY) {
            array(in);
        } else if (first == JsonToken.START_OBJECT) {
            ObjectNode node = members(in, true);
            if (!node.has(RECORDS)) {
                // A lone value could not be told from an array of values. An empty object is rather a mistake.
                if (form.values() || node.isEmpty()) {
                    throw shape();
                }
                records.add(record(node));
            }
        } else {
            throw shape();
        }
        if (in.nextToken() != null) {
            throw JsonBody.bad("The body has more than one JSON value: for one record a line, send the Content-Type"
                    + " application/x-ndjson.");
        }
    }

    private ProblemException shape() {
        return JsonBody.bad(
                form.values()
                        ? "The body must be an array of values: for one value a line, send the Content-Type application/x-ndjson."
                        : "The body must be a record, an array of records, or an object with an array records.");
    }

    private void array(JsonParser in) throws IOException {
        while (in.nextToken() != JsonToken.END_ARRAY) {
            records.add(form.values() ? value(in) : record(members(in, false)));
        }
    }

    private boolean isEvent(ObjectNode node) {
        if (StreamEvents.isProblem(node)) {
            throw bad("it is the problem that ended a stream, so records may be missing");
        }
        return StreamEvents.isPosition(node);
    }

    /** @param outermost whether the object may have an array {@code records}, which are then added */
    private ObjectNode members(JsonParser in, boolean outermost) throws IOException {
        if (in.currentToken() != JsonToken.START_OBJECT) {
            throw bad("it must be a JSON object");
        }
        int first = records.size();
        ObjectNode node = Json.MAPPER.createObjectNode();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            if (node.has(name)) {
                throw bad(Problem.quoted(name) + " appears twice");
            }
            in.nextToken();
            if (outermost && name.equals(RECORDS)) {
                if (in.currentToken() != JsonToken.START_ARRAY) {
                    throw bad("records must be an array");
                }
                array(in);
                node.putNull(RECORDS);
            } else {
                node.set(name, member(in, name));
            }
        }
        if (outermost && node.has(RECORDS)) {
            page(node, first);
        }
        return node;
    }

    /** The answer to a read names the partition once, for all its records. */
    private void page(ObjectNode page, int first) {
        String unknown = unknown(page, PAGE_MEMBERS);
        if (unknown != null) {
            throw JsonBody.bad((linesBefore == NO_LINES ? "The body" : "Line " + line) + " has the unknown member "
                    + Problem.quoted(unknown) + " beside records.");
        }
        List<ProducerRecord> own = records.subList(first, records.size());
        List<ProducerRecord> read = List.copyOf(own);
        own.clear();
        int partition = partition(page);
        for (ProducerRecord record : read) {
            records.add(
                    record.partition() == ProducerRecord.ANY_PARTITION
                            ? new ProducerRecord(
                                    partition, record.timestampMs(), record.key(), record.value(), record.headers())
                            : record);
        }
    }

    private ProducerRecord value(JsonParser in) throws IOException {
        ObjectNode node = Json.MAPPER.createObjectNode();
        node.set("value", member(in, "value"));
        ProducerRecord record = new ProducerRecord(
                ProducerRecord.ANY_PARTITION, ProducerRecord.NOW, null, bytes(node, "value", form.value()), List.of());
        return encoded(record, node, Side.VALUE);
    }

    private ProducerRecord record(ObjectNode node) throws IOException {
        String unknown = unknown(node, MEMBERS);
        if (unknown != null) {
            throw bad("the member " + Problem.quoted(unknown)
                    + " is unknown; a record has key, value, headers, partition and timestamp");
        }
        ProducerRecord record = new ProducerRecord(
                partition(node),
                timestamp(node),
                bytes(node, "key", form.key()),
                bytes(node, "value", form.value()),
                headers(node.path("headers")));
        return encoded(encoded(record, node, Side.KEY), node, Side.VALUE);
    }

    private ProducerRecord encoded(ProducerRecord record, ObjectNode node, Side side) {
        long id = number(node, side.schemaMember, SchemaEncoder.LATEST);
        boolean schema = form.encoding(side) == Encoding.SCHEMA;
        if (id != SchemaEncoder.LATEST && !schema) {
            throw bad("it has " + side.schemaMember + ", so add ?" + side.member() + "=schema to the URL");
        } else if (id > Integer.MAX_VALUE) {
            throw bad(side.schemaMember + " must be at most " + Integer.MAX_VALUE);
        }
        return schema && node.hasNonNull(side.member())
                ? form.encoder().encoded(node.path("topic").textValue(), side, (int) id, record, place())
                : record;
    }

    /** @return null if all members are known */
    private static String unknown(JsonNode node, Set<String> known) {
        for (Map.Entry<String, JsonNode> member : node.properties()) {
            if (!known.contains(member.getKey())) {
                return member.getKey();
            }
        }
        return null;
    }

    private JsonNode member(JsonParser in, String name) throws IOException {
        boolean isJson = (name.equals("key") && form.key().isJson())
                || (name.equals("value") && form.value().isJson());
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
        return JsonBody.bad("Invalid record " + place() + ": " + what + ".");
    }

    private String place() {
        return linesBefore == NO_LINES ? Integer.toString(records.size()) : "in line " + line;
    }

    private int partition(JsonNode node) {
        long partition = number(node, PARTITION, ProducerRecord.ANY_PARTITION);
        if (partition >= partitions) {
            throw bad("the topic has no partition " + partition + "; leave the member out to let the key choose one");
        }
        return (int) partition;
    }

    /** Kafka's -1 stands for a record without a time, and an export keeps it. */
    private long timestamp(JsonNode node) {
        JsonNode given = node.path("timestamp");
        return Json.isWhole(given) && given.longValue() == -1
                ? ProducerRecord.NOW
                : number(node, "timestamp", ProducerRecord.NOW);
    }

    private long number(JsonNode node, String name, long otherwise) {
        JsonNode number = node.path(name);
        if (number.isMissingNode() || number.isNull()) {
            return otherwise;
        }
        if (!Json.isWhole(number) || number.longValue() < 0) {
            throw bad(name + " must be a whole number, at least 0");
        }
        return number.longValue();
    }

    private byte[] bytes(JsonNode node, String name, Encoding encoding) throws IOException {
        JsonNode raw = node.path(name + "Base64");
        JsonNode plain = node.path(name);
        if (!raw.isMissingNode()) {
            if (!plain.isMissingNode()) {
                throw bad("it has both " + name + " and " + name + "Base64");
            }
            return base64(raw, name + "Base64");
        } else if (plain.isMissingNode() || plain.isNull()) {
            return null;
        } else if (isBytes(plain)) {
            return base64(plain.get("base64"), name + ".base64");
        }
        return switch (encoding) {
            case JSON, SCHEMA -> plain.binaryValue();
            case BASE64 -> base64(plain, name);
            case UTF8 -> {
                if (!plain.isTextual()) {
                    throw bad(name + " must be a string; to write any JSON, add ?" + name + "=json to the URL");
                }
                yield text(plain.textValue(), name);
            }
        };
    }

    private byte[] text(String text, String name) {
        byte[] bytes = Encoding.utf8(text);
        if (bytes == null) {
            throw bad(name + " contains half of a character (an unpaired surrogate)");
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
        throw bad(name + " must be a string in base64");
    }

    private List<Record.Header> headers(JsonNode node) throws IOException {
        List<Record.Header> headers = new ArrayList<>();
        if (node.isArray()) {
            for (JsonNode header : node) {
                if (!header.path("key").isTextual()) {
                    throw bad("a header must be an object with a string key");
                }
                String unknown = unknown(header, HEADER_MEMBERS);
                if (unknown != null) {
                    throw bad("the member " + Problem.quoted(unknown)
                            + " of a header is unknown; a header has key, and value or valueBase64");
                }
                headers.add(header(header.path("key").textValue(), header));
            }
        } else if (node.isObject()) {
            for (Map.Entry<String, JsonNode> header : node.properties()) {
                headers.add(
                        header(header.getKey(), Json.MAPPER.createObjectNode().set("value", header.getValue())));
            }
        } else if (!node.isMissingNode() && !node.isNull()) {
            throw bad("headers must be an array or an object");
        }
        return headers;
    }

    private Record.Header header(String name, JsonNode members) throws IOException {
        text(name, "the name of a header");
        JsonNode plain = members.path("value");
        if (!plain.isMissingNode() && !plain.isNull() && !plain.isTextual() && !isBytes(plain)) {
            throw bad("the value of the header " + Problem.quoted(name) + " must be a string");
        }
        byte[] value = bytes(members, "value", Encoding.UTF8);
        return new Record.Header(name, value == null ? null : ByteBuffer.wrap(value));
    }

    private static boolean isBytes(JsonNode node) {
        return node.size() == 1 && node.has("base64");
    }
}
