/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.client;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Writes the frames of a client. Keys and values are byte strings both ways ({@code base64} in the words of the protocol), unless they have a schema. */
final class ClientFrameWriter {
    private static final int SMALL_FRAME_BYTES = 256;

    /** Names, numbers and heads of a record that is produced. */
    static final int RECORD_OVERHEAD_BYTES = 40;

    /** The same of one header. */
    static final int HEADER_OVERHEAD_BYTES = 12;

    /** The same of a frame, besides the names of topic and producer. */
    static final int FRAME_OVERHEAD_BYTES = 256;

    private static final int SCHEMA_IDS_BYTES = 16;

    private ClientFrameWriter() {}

    static byte[] write(ClientFrame frame) {
        CborWriter out = new CborWriter(
                frame instanceof ClientFrame.Produce produce ? expectedBytes(produce) : SMALL_FRAME_BYTES);
        if (frame instanceof ClientFrame.Credit credit) {
            out.map(4).text("type").text("credit").text("id").text(credit.id());
            out.text("records").number(credit.records()).text("bytes").number(credit.bytes());
        } else if (frame instanceof ClientFrame.Produce produce) {
            produce(out, produce);
        } else if (frame instanceof ClientFrame.Begin begin) {
            begin(out, begin);
        } else if (frame instanceof ClientFrame.Query query) {
            out.map(2 + query.fields().size())
                    .text("type")
                    .text("query")
                    .text("id")
                    .text(query.id());
            query.fields().forEach((name, value) -> CborJson.write(out.text(name), value));
        } else if (frame instanceof ClientFrame.Ack ack) {
            out.map(ack.delayMs() == null ? 5 : 6)
                    .text("type")
                    .text("ack")
                    .text("id")
                    .text(ack.id());
            out.text("topic").text(ack.topic()).text("partition").number(ack.partition());
            out.text(ack.outcome()).array(1).array(2).number(ack.offset()).number(ack.offset());
            if (ack.delayMs() != null) {
                out.text("delay").number(ack.delayMs());
            }
        } else if (frame instanceof ClientFrame.Leave leave) {
            out.map(3)
                    .text("type")
                    .text("unsubscribe")
                    .text("id")
                    .text(leave.id())
                    .text("rest_unused")
                    .bool(true);
        } else if (frame instanceof ClientFrame.Authenticate authenticate) {
            out.map(2).text("type").text("authenticate").text("ticket").text(authenticate.ticket());
        } else {
            ClientFrame.Commit commit = (ClientFrame.Commit) frame;
            out.map(3).text("type").text("commit").text("id").text(commit.id()).text("positions");
            positions(out, commit.positions());
        }
        return out.toByteArray();
    }

    private static void begin(CborWriter out, ClientFrame.Begin begin) {
        Subscribe what = begin.what();
        out.map(what.filter() == null ? 12 : 13)
                .text("type")
                .text("subscribe")
                .text("id")
                .text(begin.id());
        topics(out, what.topics());
        out.text("from");
        from(out, begin.from(), begin.queue());
        if (what.filter() != null) {
            out.text("filter").text(what.filter());
        }
        out.text("conflate").bool(what.conflates()).text("caught_up").bool(what.notifiesCaughtUp());
        out.text("fields").array(what.fields().size());
        for (Subscribe.Field field : what.fields()) {
            out.text(field.onWire());
        }
        out.text("policy").text(what.policy().name().toLowerCase(Locale.ROOT));
        out.text("isolation").text(what.isolation().name().toLowerCase(Locale.ROOT));
        encodings(out, what.decodesKeys(), what.decodesValues());
        out.text("credit").map(2);
        out.text("records").number(begin.creditRecords()).text("bytes").number(begin.creditBytes());
    }

    private static void topics(CborWriter out, Map<String, Set<Integer>> topics) {
        out.text("topics").array(topics.size());
        topics.forEach((topic, partitions) -> {
            if (partitions.isEmpty()) {
                out.text(topic);
            } else {
                out.map(2).text("topic").text(topic).text("partitions").array(partitions.size());
                partitions.forEach(out::number);
            }
        });
    }

    private static void from(CborWriter out, StartFrom from, boolean queue) {
        if (from instanceof StartFrom.Earliest) {
            out.text("earliest");
        } else if (from instanceof StartFrom.Latest) {
            out.text("latest");
        } else if (from instanceof StartFrom.Snapshot) {
            out.text("snapshot");
        } else if (from instanceof StartFrom.Timestamp timestamp) {
            out.map(1).text("timestamp").number(timestamp.ms());
        } else if (from instanceof StartFrom.Group group) {
            out.map(1).text(queue ? "share" : "group").text(group.name());
        } else {
            Positions start = ((StartFrom.Offsets) from).positions();
            Map<String, String> ids = start.topicIds();
            out.map(ids.isEmpty() ? 2 : 3).text("offsets");
            positions(out, start);
            if (!ids.isEmpty()) {
                out.text("ids").map(ids.size());
                ids.forEach((topic, id) -> out.text(topic).text(id));
            }
            out.text("otherwise").text("earliest");
        }
    }

    private static void positions(CborWriter out, Positions positions) {
        SortedMap<String, SortedMap<Integer, Long>> topics = new TreeMap<>();
        positions
                .offsets()
                .forEach((partition, next) -> topics.computeIfAbsent(partition.topic(), topic -> new TreeMap<>())
                        .put(partition.partition(), next));
        out.map(topics.size());
        topics.forEach((topic, partitions) -> {
            out.text(topic).map(partitions.size());
            partitions.forEach(
                    (partition, next) -> out.text(Integer.toString(partition)).number(next));
        });
    }

    private static void produce(CborWriter out, ClientFrame.Produce produce) {
        boolean named = produce.producer() != null;
        out.map(named ? 9 : 7).text("type").text("produce").text("id").text(produce.id());
        out.text("topic").text(produce.topic()).text("acks").text(produce.acks().onWire());
        if (named) {
            out.text("producer").text(produce.producer()).text("sequence").number(produce.sequence());
        }
        boolean schemas = produce.records().stream().anyMatch(Record::needsEncoding);
        encodings(out, schemas, schemas);
        out.text("records").array(produce.records().size());
        for (Record record : produce.records()) {
            record(out, record, schemas);
        }
    }

    private static void encodings(CborWriter out, boolean keySchemas, boolean valueSchemas) {
        out.text("key").text(keySchemas ? "schema" : "base64");
        out.text("value").text(valueSchemas ? "schema" : "base64");
    }

    /** @param schemas whether the frame has the encoding "schema", in which other bytes have names of their own */
    private static void record(CborWriter out, Record record, boolean schemas) {
        boolean timed = record.timestampMs() >= 0;
        List<Header> headers = record.headers();
        boolean placed = record.partition() >= 0;
        int ids =
                (record.keySchema().isPresent() ? 1 : 0) + (record.valueSchema().isPresent() ? 1 : 0);
        out.map(1
                + ids
                + (placed ? 1 : 0)
                + (timed ? 1 : 0)
                + (record.key() == null ? 0 : 1)
                + (headers.isEmpty() ? 0 : 1));
        if (placed) {
            out.text("p").number(record.partition());
        }
        if (timed) {
            out.text("t").number(record.timestampMs());
        }
        if (record.key() != null) {
            out.text(schemas && !record.keyUse.json() ? "kx" : "k").bytes(record.key());
        }
        out.text(schemas && !record.valueUse.json() && record.value() != null ? "vx" : "v")
                .bytes(record.value());
        if (ids > 0) {
            record.keySchema().ifPresent(id -> out.text("ks").number(id));
            record.valueSchema().ifPresent(id -> out.text("vs").number(id));
        }
        if (!headers.isEmpty()) {
            out.text("h").array(headers.size());
            for (Header header : headers) {
                if (schemas && header.value() != null) {
                    out.array(3).text(header.name()).bytes(null).bytes(header.value());
                } else {
                    out.array(2).text(header.name()).bytes(header.value());
                }
            }
        }
    }

    /** Never less than what a record takes in a frame. */
    static long recordBytes(Record record) {
        long bytes = RECORD_OVERHEAD_BYTES + record.sizeInBytes() + (record.needsEncoding() ? SCHEMA_IDS_BYTES : 0);
        for (Header header : record.headers()) {
            // three bytes a character at most
            bytes += HEADER_OVERHEAD_BYTES + 2L * header.name().length();
        }
        return bytes;
    }

    private static int expectedBytes(ClientFrame.Produce produce) {
        long bytes = (long) FRAME_OVERHEAD_BYTES + produce.topic().length();
        for (Record record : produce.records()) {
            bytes += recordBytes(record);
        }
        return (int) Math.min(bytes, 64 << 20);
    }
}
