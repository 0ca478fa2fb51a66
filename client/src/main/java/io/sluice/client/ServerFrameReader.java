/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Reads one frame of a node. Fields may come in any order, so each is read as what its name says, and at the end the type says which have to be there.
 * What is not known is passed over: a newer node may say more. One a frame.
 */
final class ServerFrameReader {
    private static final int MAX_EXPECTED_RECORDS = 50_000;

    private final CborReader in;

    private String type;
    private String id;
    private String topic;
    private Integer partition;
    private Long next;
    private Long bytes;
    private Long lock;
    private Long from;
    private Long to;
    private String reason;
    private String code;
    private String message;
    private Boolean fatal;
    private Boolean reconnect;
    private List<String> addresses = List.of();
    private List<Entry> records;
    private Positions positions;
    private List<Row.Column> columns;
    private List<ServerFrame.RowValues> rows;
    private String run;
    private long position;
    private Long line;
    private long column;
    private final Map<String, String> topicIds = new HashMap<>();

    private ServerFrameReader(CborReader in) {
        this.in = in;
    }

    /**
     * Reads a frame.
     *
     * @param length of the frame in the array, which is free again afterwards
     * @return null for a frame of a type that this client doesn't know
     */
    static ServerFrame read(byte[] frame, int length) throws CborException {
        CborReader in = new CborReader(frame, length);
        ServerFrameReader reader = new ServerFrameReader(in);
        for (int left = in.beginMap(); in.hasNext(left); left--) {
            reader.field(in.text());
        }
        if (!in.isAtEnd()) {
            throw new CborException("unexpected bytes after the end of the frame");
        }
        return reader.frame();
    }

    private void field(String name) throws CborException {
        switch (name) {
            case "type" -> type = in.text();
            case "id" -> id = in.text();
            case "topic" -> topic = in.text();
            case "partition" -> partition = in.naturalInt();
            case "next" -> next = in.natural();
            case "bytes" -> bytes = in.natural();
            case "lock" -> lock = in.natural();
            case "from" -> from = in.natural();
            case "reason" -> reason = in.text();
            case "code" -> code = in.text();
            case "message" -> message = in.text();
            case "fatal" -> fatal = in.bool();
            case "reconnect" -> reconnect = in.bool();
            case "records" -> records();
            case "positions" -> positions();
            case "columns" -> columns();
            case "rows" -> rows();
            case "run" -> run = in.text();
            case "position" -> position = in.natural();
            case "line" -> line = in.natural();
            case "column" -> column = in.natural();
            case "ids" -> topicIds();
            // an offset in one frame, addresses in another
            case "to" -> to();
            default -> in.skip();
        }
    }

    /** Of a gap an offset, of a bye addresses. */
    private void to() throws CborException {
        if (!in.isArrayNext()) {
            to = in.natural();
            return;
        }
        addresses = new ArrayList<>();
        for (int left = in.beginArray(); in.hasNext(left); left--) {
            addresses.add(in.text());
        }
    }

    private void columns() throws CborException {
        List<Row.Column> read = new ArrayList<>();
        for (int left = in.beginArray(); in.hasNext(left); left--) {
            if (!(CborJson.value(in, 0) instanceof Map<?, ?> one
                    && one.get("name") instanceof String name
                    && one.get("type") instanceof String sqlType)) {
                throw new CborException("a column has no name or no type");
            }
            read.add(new Row.Column(name, sqlType, Boolean.TRUE.equals(one.get("key"))));
        }
        columns = List.copyOf(read);
    }

    private void rows() throws CborException {
        rows = new ArrayList<>();
        for (int left = in.beginArray(); in.hasNext(left); left--) {
            if (!(CborJson.value(in, 0) instanceof Map<?, ?> row && row.get("values") instanceof List<?> values)) {
                throw new CborException("a row has no values");
            }
            rows.add(new ServerFrame.RowValues(
                    values,
                    row.get("key") instanceof String key ? key : null,
                    Boolean.TRUE.equals(row.get("deleted"))));
        }
    }

    private void positions() throws CborException {
        Map<TopicPartition, Long> read = new TreeMap<>();
        for (int left = in.beginMap(); in.hasNext(left); left--) {
            String ofTopic = in.text();
            offsets().forEach((number, next) -> read.put(new TopicPartition(ofTopic, number), next));
        }
        positions = Positions.of(read);
    }

    private void topicIds() throws CborException {
        for (int left = in.beginMap(); in.hasNext(left); left--) {
            String ofTopic = in.text();
            topicIds.put(ofTopic, in.text());
        }
    }

    /** {@code {"0": 17}} */
    private Map<Integer, Long> offsets() throws CborException {
        Map<Integer, Long> read = new HashMap<>();
        for (int left = in.beginMap(); in.hasNext(left); left--) {
            String number = in.text();
            read.put(partitionNumber(number), in.natural());
        }
        return read;
    }

    private static int partitionNumber(String digits) throws CborException {
        try {
            int number = Integer.parseInt(digits);
            if (number >= 0) {
                return number;
            }
        } catch (NumberFormatException e) {
            // said below
        }
        throw new CborException("'" + digits + "' is not a partition number");
    }

    /** An element of a list of records: one that was read, or what became of one that was to be written. */
    private record Entry(Record record, int partition, boolean duplicate, String error, int count, boolean removed) {}

    private void records() throws CborException {
        int left = in.beginArray();
        records = new ArrayList<>(Math.max(16, Math.min(left, MAX_EXPECTED_RECORDS)));
        for (; in.hasNext(left); left--) {
            records.add(entry());
        }
    }

    private Entry entry() throws CborException {
        long offset = Record.NO_OFFSET;
        long timestamp = Record.NO_TIMESTAMP;
        byte[] key = null;
        byte[] value = null;
        SchemaUse keyUse = SchemaUse.NONE;
        SchemaUse valueUse = SchemaUse.NONE;
        List<Header> headers = List.of();
        int at = Record.ANY_PARTITION;
        boolean duplicate = false;
        String error = null;
        int count = 0;
        boolean removed = false;
        for (int left = in.beginMap(); in.hasNext(left); left--) {
            switch (in.shortName()) {
                case 'o' -> offset = in.natural();
                case 't' -> timestamp = in.number();
                case 'k' -> key = content();
                case 'v' -> value = content();
                case 'h' -> headers = headers();
                case 'n' -> count = in.naturalInt();
                case 'p' -> at = in.naturalInt();
                case 0 -> {
                    switch (in.text()) {
                        case "kx" -> key = in.bytesOrNull();
                        case "ks" -> keyUse = SchemaUse.of(in.naturalInt());
                        case "ke" -> keyUse = SchemaUse.failed(in.text());
                        case "vx" -> value = in.bytesOrNull();
                        case "vs" -> valueUse = SchemaUse.of(in.naturalInt());
                        case "ve" -> valueUse = SchemaUse.failed(in.text());
                        case "error" -> error = in.text();
                        case "removed" -> removed = in.bool();
                        case "duplicate" -> duplicate = in.bool();
                        default -> in.skip();
                    }
                }
                default -> in.skip();
            }
        }
        return new Entry(
                new Record(
                        topic == null ? "" : topic,
                        partition == null ? 0 : partition,
                        offset,
                        timestamp,
                        key,
                        value,
                        headers,
                        keyUse,
                        valueUse),
                at,
                duplicate,
                error,
                count,
                removed);
    }

    /** A decoded key or value comes as any item, and becomes JSON text. */
    private byte[] content() throws CborException {
        if (in.takeNull()) {
            return null;
        }
        return in.major() == CborReader.BYTES ? in.bytesOrNull() : CborJson.read(in);
    }

    private List<Header> headers() throws CborException {
        List<Header> headers = new ArrayList<>();
        for (int left = in.beginArray(); in.hasNext(left); left--) {
            int inside = in.beginArray();
            if (!in.hasNext(inside)) {
                throw new CborException("a header has no name");
            }
            String name = in.text();
            if (!in.hasNext(inside - 1)) {
                throw new CborException("header '" + name + "' has no value");
            }
            byte[] value =
                    in.major() == CborReader.TEXT ? in.text().getBytes(StandardCharsets.UTF_8) : in.bytesOrNull();
            for (int more = inside - 2; in.hasNext(more); more--) {
                if (value == null && in.major() == CborReader.BYTES) {
                    value = in.bytesOrNull();
                } else {
                    in.skip();
                }
            }
            headers.add(new Header(name, value));
        }
        return headers;
    }

    private ServerFrame frame() throws CborException {
        if (type == null) {
            throw new CborException("the frame has no type");
        }
        return switch (type) {
            case "records" -> recordsFrame();
            case "columns" -> new ServerFrame.Columns(need("id", id), need("columns", columns), run, position);
            case "rows" -> new ServerFrame.Rows(need("id", id), need("rows", rows), position, need("bytes", bytes));
            case "end" -> new ServerFrame.End(need("id", id));
            case "acked" -> new ServerFrame.Acked(need("id", id));
            case "expiring" -> new ServerFrame.Expiring();
            case "progress" -> new ServerFrame.Progress(need("id", id), need("positions", positions));
            case "caught_up" -> new ServerFrame.CaughtUp(need("id", id), need("positions", positions));
            case "subscribed" ->
                new ServerFrame.Subscribed(
                        need("id", id), need("positions", positions).ofTopics(topicIds));
            case "gap" -> new ServerFrame.GapNotice(need("id", id), gap());
            case "error" ->
                new ServerFrame.Error(
                        id,
                        need("code", code),
                        (line == null ? "" : "line " + line + ", column " + column + ": ")
                                + (message == null ? "" : message),
                        need("fatal", fatal),
                        records == null ? List.of() : results());
            case "bye" -> new ServerFrame.Bye(reason == null ? "" : reason, need("reconnect", reconnect), addresses);
            case "produced" -> new ServerFrame.Produced(need("id", id), results());
            default -> null;
        };
    }

    private ServerFrame recordsFrame() throws CborException {
        var frame = new ServerFrame.Records(
                need("id", id),
                need("topic", topic),
                need("partition", partition),
                need("next", next),
                need("bytes", bytes),
                placed());
        return lock == null
                ? frame
                : new ServerFrame.Deliveries(
                        frame, records.stream().map(Entry::count).toList(), Duration.ofMillis(lock));
    }

    private Gap gap() throws CborException {
        Gap.Reason why = switch (need("reason", reason)) {
            case "dropped" -> Gap.Reason.DROPPED;
            case "deleted" -> Gap.Reason.DELETED;
            default -> Gap.Reason.OTHER;
        };
        return new Gap(need("topic", topic), need("partition", partition), need("from", from), need("to", to), why);
    }

    /** The records with topic and partition, which they have but in a frame whose fields come in an odd order. */
    private List<Record> placed() throws CborException {
        List<Record> placed = new ArrayList<>(need("records", records).size());
        for (Entry entry : records) {
            Record record = entry.record();
            if (record.offset() < 0) {
                throw new CborException("a record has no offset");
            }
            boolean done = record.partition() == partition && record.topic().equals(topic);
            Record whole = done
                    ? record
                    : new Record(
                            topic,
                            partition,
                            record.offset(),
                            record.timestampMs(),
                            record.key(),
                            record.value(),
                            record.headers(),
                            record.keyUse,
                            record.valueUse);
            placed.add(entry.removed() ? whole.asRemoval() : whole);
        }
        return placed;
    }

    private List<ServerFrame.Placed> results() throws CborException {
        List<ServerFrame.Placed> results =
                new ArrayList<>(need("records", records).size());
        for (Entry entry : records) {
            if (entry.partition() < 0) {
                throw new CborException("a produced record has no partition");
            }
            results.add(new ServerFrame.Placed(
                    entry.partition(), entry.record().offset(), entry.duplicate(), entry.error()));
        }
        return results;
    }

    private <T> T need(String name, T value) throws CborException {
        if (value == null) {
            throw new CborException("a frame of type '" + type + "' has no '" + name + "'");
        }
        return value;
    }
}
