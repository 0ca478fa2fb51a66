/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.subscription.Isolation;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SlowReaderPolicy;
import io.sluice.actors.subscription.StartPosition;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.http.encoding.Encoding;
import io.sluice.queues.worker.Ack;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Reads one frame of a client. The fields of a map may come in any order, {@code type} too, so that each is read as what its name says, and at the
 * end the type says whether they belong together. One a frame.
 */
final class ClientFrameReader {
    static final int MAX_ID_LENGTH = 64;

    /** What a frame may hold besides {@code type} and {@code id}. */
    private static final Map<String, Set<String>> FIELDS = Map.of(
            "subscribe",
            Set.of(
                    "topics",
                    "from",
                    "filter",
                    "fields",
                    "policy",
                    "key",
                    "value",
                    "isolation",
                    "credit",
                    "caught_up",
                    "conflate"),
            "query",
            Set.of("sql", "parameters", "settings", "variables", "run", "position", "delivered", "credit"),
            "credit",
            Set.of("records", "bytes"),
            "commit",
            Set.of("positions"),
            "ack",
            Set.of("topic", "partition", "accept", "release", "reject", "renew", "unused", "abandon", "delay"),
            "seek",
            Set.of("positions"),
            "pause",
            Set.of(),
            "resume",
            Set.of(),
            "unsubscribe",
            Set.of("rest_unused"));

    static final Map<String, Encoding> ENCODINGS =
            Map.of("utf8", Encoding.UTF8, "base64", Encoding.BASE64, "json", Encoding.JSON, "schema", Encoding.SCHEMA);
    private static final Map<String, SlowReaderPolicy> POLICIES =
            Map.of("pause", SlowReaderPolicy.PAUSE, "drop", SlowReaderPolicy.DROP, "close", SlowReaderPolicy.CLOSE);
    private static final Map<String, Isolation> ISOLATIONS =
            Map.of("read_committed", Isolation.READ_COMMITTED, "read_uncommitted", Isolation.READ_UNCOMMITTED);

    private static final Map<String, String> RECORD_FIELDS =
            Map.of("key", "key", "value", "value", "headers", "headers", "timestamp", "timestamp");

    private final JsonParser in;
    private final FrameTokens tokens;
    private final Set<String> seen = new LinkedHashSet<>();

    private QueryReader query;
    private String type;
    private String id;
    private List<TopicSelection> topics;
    private From from = new From.At(StartPosition.latest());
    private boolean caughtUp;
    private boolean conflate;
    private boolean restUnused;
    private String filter;
    private Set<String> fields;
    private SlowReaderPolicy policy = SlowReaderPolicy.PAUSE;
    private Encoding key = Encoding.UTF8;
    private Encoding value = Encoding.UTF8;
    private Isolation isolation = Isolation.READ_COMMITTED;
    private ClientFrame.Grant credit = ClientFrame.Grant.NONE;
    private long records;
    private Long bytes;
    private Positions positions;
    private String topic;
    private int partition;
    private long delayMs;
    private final List<Acknowledgement> ranges = new ArrayList<>();

    ClientFrameReader(JsonParser in) {
        this.in = in;
        this.tokens = new FrameTokens(in);
    }

    ClientFrame read() throws IOException, FrameException {
        try {
            JsonToken first = in.nextToken();
            if (first != JsonToken.START_OBJECT) {
                throw tokens.wrong("", "a frame is an object, not " + tokens.describe());
            }
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                String name = in.currentName();
                if (!seen.add(name)) {
                    throw tokens.wrong(name, "given twice");
                }
                in.nextToken();
                field(name);
            }
            if (in.nextToken() != null) {
                throw tokens.wrong("", "something follows the end of the frame");
            }
            return frame();
        } catch (FrameTokens.Wrong e) {
            throw new FrameException(id, e.getMessage());
        }
    }

    private void field(String name) throws IOException, FrameTokens.Wrong {
        switch (name) {
            case "type" -> type = tokens.string(name, 1, 32);
            case "id" -> id = tokens.string(name, 1, MAX_ID_LENGTH);
            case "topics" -> topics = TopicsReader.read(in, tokens);
            case "from" -> from = new FromReader(in, tokens).read();
            case "caught_up" -> caughtUp = tokens.flag(name);
            case "conflate" -> conflate = tokens.flag(name);
            case "filter" -> filter = tokens.string(name, 1, Integer.MAX_VALUE);
            case "fields" -> fields = recordFields();
            case "policy" -> policy = tokens.choice(name, POLICIES);
            case "key" -> key = tokens.choice(name, ENCODINGS);
            case "value" -> value = tokens.choice(name, ENCODINGS);
            case "isolation" -> isolation = tokens.choice(name, ISOLATIONS);
            case "credit" -> credit = credit();
            case "records" -> records = tokens.number(name, FrameTokens.MAX_NUMBER);
            case "bytes" -> bytes = tokens.number(name, FrameTokens.MAX_NUMBER);
            case "topic" -> topic = TopicsReader.topic(name, tokens.string(name, 1, Integer.MAX_VALUE), tokens);
            case "partition" -> partition = (int) tokens.number(name, Integer.MAX_VALUE);
            case "accept", "release", "reject", "renew", "unused", "abandon" -> ranges(name);
            case "rest_unused" -> restUnused = tokens.flag(name);
            case "delay" -> delayMs = tokens.number(name, FrameTokens.MAX_NUMBER);
            case "positions" -> positions = TopicsReader.positions(in, tokens, name);
            case "sql", "parameters", "settings", "variables", "run", "position", "delivered" -> {
                query = query == null ? new QueryReader(in, tokens) : query;
                query.field(name);
            }
            default -> throw tokens.wrong(name, "unknown field");
        }
    }

    private void ranges(String name) throws IOException, FrameTokens.Wrong {
        tokens.expectArray(name);
        for (int i = 0; in.nextToken() != JsonToken.END_ARRAY; i++) {
            String path = name + "[" + i + "]";
            tokens.expectArray(path);
            in.nextToken();
            long first = tokens.number(path, FrameTokens.MAX_NUMBER);
            in.nextToken();
            ranges.add(new Acknowledgement(first, tokens.number(path, FrameTokens.MAX_NUMBER), Ack.OUTCOMES.get(name)));
            if (in.nextToken() != JsonToken.END_ARRAY) {
                throw tokens.wrong(path, "expected [first, last]");
            }
        }
    }

    private ClientFrame ack() throws FrameTokens.Wrong {
        require("topic");
        require("partition");
        try {
            Ack ack = new Ack(new PartitionName(topic, partition), ranges);
            return new ClientFrame.Acknowledge(id, seen.contains("delay") ? ack.withDelay(delayMs) : ack);
        } catch (IllegalArgumentException e) {
            throw tokens.wrong("", e.getMessage());
        }
    }

    private Set<String> recordFields() throws IOException, FrameTokens.Wrong {
        tokens.expectArray("fields");
        Set<String> read = new HashSet<>();
        while (in.nextToken() != JsonToken.END_ARRAY) {
            String path = "fields[" + read.size() + "]";
            String field = tokens.choice(path, RECORD_FIELDS);
            if (!read.add(field)) {
                throw tokens.wrong(path, "'" + field + "' is given twice");
            }
        }
        return read;
    }

    private ClientFrame.Grant credit() throws IOException, FrameTokens.Wrong {
        tokens.expectObject("credit", "an object");
        long grantedRecords = 0;
        Long grantedBytes = null;
        Set<String> names = new HashSet<>();
        while (in.nextToken() == JsonToken.FIELD_NAME) {
            String name = in.currentName();
            String path = "credit." + name;
            if (!names.add(name)) {
                throw tokens.wrong(path, "given twice");
            }
            in.nextToken();
            switch (name) {
                case "records" -> grantedRecords = tokens.number(path, FrameTokens.MAX_NUMBER);
                case "bytes" -> grantedBytes = tokens.number(path, FrameTokens.MAX_NUMBER);
                default -> throw tokens.wrong(path, "unknown field");
            }
        }
        return new ClientFrame.Grant(grantedRecords, grantedBytes);
    }

    private ClientFrame frame() throws FrameTokens.Wrong {
        require("type");
        Set<String> own = FIELDS.get(type);
        if (own == null) {
            throw tokens.wrong(
                    "type",
                    "expected one of " + String.join(", ", new TreeSet<>(FIELDS.keySet())) + ", got '"
                            + FrameTokens.line(type) + "'");
        }
        require("id");
        for (String name : seen) {
            if (!name.equals("type") && !name.equals("id") && !own.contains(name)) {
                throw tokens.wrong(name, "not a field of " + type);
            }
        }
        return switch (type) {
            case "subscribe" -> subscribe();
            case "query" -> {
                if (seen.contains("run") || seen.contains("position") || seen.contains("delivered")) {
                    require("run");
                    require("position");
                }
                yield (query == null ? new QueryReader(in, tokens) : query).frame(id, credit);
            }
            case "credit" -> {
                if (!seen.contains("records") && !seen.contains("bytes")) {
                    throw tokens.wrong("", "credit must grant records, bytes or both");
                }
                yield new ClientFrame.Credit(id, new ClientFrame.Grant(records, bytes));
            }
            case "commit" -> {
                require("positions");
                yield new ClientFrame.Commit(id, positions);
            }
            case "seek" -> {
                require("positions");
                yield new ClientFrame.Seek(id, positions);
            }
            case "ack" -> ack();
            case "pause" -> new ClientFrame.Pause(id);
            case "resume" -> new ClientFrame.Resume(id);
            default -> new ClientFrame.Unsubscribe(id, restUnused);
        };
    }

    private ClientFrame subscribe() throws FrameTokens.Wrong {
        require("topics");
        boolean snapshot = from.isSnapshot();
        if (snapshot) {
            from = new From.At(new StartPosition.Snapshot(conflate));
        } else if (conflate) {
            throw tokens.wrong("conflate", "allowed only with from 'snapshot'");
        }
        boolean all = fields == null;
        Projection projection = new Projection(
                all || fields.contains("key"),
                all || fields.contains("value"),
                all || fields.contains("headers"),
                all || fields.contains("timestamp"),
                key,
                value,
                snapshot);
        return new ClientFrame.Subscribe(
                id, topics, from, filter, projection, policy, isolation, credit, caughtUp || snapshot);
    }

    private void require(String name) throws FrameTokens.Wrong {
        if (!seen.contains(name)) {
            throw tokens.wrong(name, "missing");
        }
    }
}
