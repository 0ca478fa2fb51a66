/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.stream;

import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.Positions;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.http.encoding.Encoding;
import io.sluice.http.record.CatchUp;
import io.sluice.http.record.RecordWriter;
import io.sluice.http.route.Json;
import io.sluice.http.route.Problem;
import io.sluice.http.route.Words;
import io.sluice.log.batch.Record;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Writes what a subscription delivers, and knows where it is. What the bytes look like is the matter of the {@link StreamFormat}. Not thread-safe: the
 * elements of a stream come one after the other.
 */
final class StreamWriter {
    private static final int EXPECTED_RECORD_BYTES = 256;

    /** With more partitions, an id for each record would cost far more than the record. */
    private static final int FEW_PARTITIONS = 32;

    private static final int ID_BYTES_PER_PARTITION = 16;
    private static final int LINE_END = 10;
    private static final int CARRIAGE_RETURN = 13;

    private final StreamFormat format;
    private final Encoding key;
    private final Encoding value;
    private final long limit;
    private final boolean snapshot;
    private final CatchUp catchUp;
    private final SortedMap<PartitionName, Long> offsets;
    private final Map<String, String> topicIds;

    /** The bytes of the records since the last id. */
    private long withoutId;

    private long sent;

    /** @param start where the stream begins */
    StreamWriter(StreamQuery query, Positions start) {
        this.format = query.format();
        this.key = query.key();
        this.value = query.value();
        this.limit = query.limit();
        this.snapshot = query.isSnapshot();
        this.catchUp = new CatchUp(query.caughtUp());
        // A new snapshot replaces the records of the connections before.
        this.sent = snapshot ? 0 : query.sent();
        this.offsets = new TreeMap<>(start.offsets());
        this.topicIds = start.topicIds();
    }

    /** Where the stream is: the next offset of each partition. */
    Positions positions() {
        return Positions.of(offsets).ofTopics(topicIds);
    }

    /** Whether records have gone without an id. The stream then needs {@link #pendingId} when it pauses. */
    boolean owesId() {
        return skipsIds() && withoutId > 0;
    }

    private boolean skipsIds() {
        return format == StreamFormat.EVENTS && offsets.size() > FEW_PARTITIONS;
    }

    ByteString pendingId() {
        return withoutId == 0 ? ByteString.emptyByteString() : progress("progress");
    }

    private StreamId id() {
        withoutId = 0;
        return new StreamId(positions(), limit == StreamQuery.NO_LIMIT ? 0 : sent);
    }

    /** It has told as many records as it was to. */
    boolean isDone() {
        return sent == limit;
    }

    /** The first element: where the stream begins. */
    ByteString opening() {
        ByteString reset = snapshot ? progress("snapshot") : ByteString.emptyByteString();
        return format.opening().concat(reset).concat(progress("subscribed"));
    }

    /** The client has caught up when it reaches these. Empty unless it is there already. */
    ByteString endsAt(Positions ends) {
        catchUp.endsAt(ends, positions());
        return caughtUpIfDue();
    }

    private ByteString caughtUpIfDue() {
        return catchUp.takeIfDue() ? progress("caught_up") : ByteString.emptyByteString();
    }

    ByteString write(SubscriptionEvent event) {
        return event(event).concat(caughtUpIfDue());
    }

    private ByteString event(SubscriptionEvent event) {
        if (event instanceof SubscriptionEvent.Records records) {
            return records(records);
        }
        moved(event, event.nextOffset());
        return event instanceof SubscriptionEvent.Gap gap ? gap(gap) : progress("progress");
    }

    private void moved(SubscriptionEvent event, long next) {
        PartitionName name = new PartitionName(event.topic(), event.partition());
        offsets.put(name, next);
        catchUp.moved(name, next);
    }

    private ByteString records(SubscriptionEvent.Records event) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(
                EXPECTED_RECORD_BYTES * event.records().size());
        int behind = event.records().size();
        for (Record record : event.records()) {
            if (isDone()) {
                break;
            }
            sent++;
            // behind the last one lies what did not match
            moved(event, --behind == 0 ? event.nextOffset() : record.offset() + 1);
            byte[] json = json(event, record);
            withoutId += json.length;
            boolean due = !skipsIds() || isDone() || withoutId >= (long) ID_BYTES_PER_PARTITION * offsets.size();
            format.record(out, format == StreamFormat.EVENTS && due ? id() : null, json);
        }
        return ByteString.fromArrayUnsafe(out.toByteArray());
    }

    /** One line: the text of a JSON value may have line ends between its tokens. */
    private byte[] json(SubscriptionEvent.Records event, Record record) {
        ByteArrayOutputStream json = new ByteArrayOutputStream(EXPECTED_RECORD_BYTES);
        try (JsonGenerator out = Json.MAPPER.createGenerator(json)) {
            out.writeStartObject();
            out.writeStringField("topic", event.topic());
            out.writeNumberField("partition", event.partition());
            RecordWriter members = new RecordWriter(out, key, value);
            if (snapshot && record.value() == null) {
                members.writeRemoval(record);
            } else {
                members.write(record);
            }
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        byte[] line = json.toByteArray();
        for (int i = 0; i < line.length; i++) {
            if (line[i] == LINE_END || line[i] == CARRIAGE_RETURN) {
                line[i] = ' ';
            }
        }
        return line;
    }

    private ByteString gap(SubscriptionEvent.Gap gap) {
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("topic", gap.topic());
        data.put("partition", gap.partition());
        data.put("from", gap.fromOffset());
        data.put("to", gap.toOffset());
        data.put("reason", Words.of(gap.reason()));
        return format.event("gap", id(), data);
    }

    /** Also what is sent when nothing else was for a while. */
    ByteString heartbeat() {
        return format.heartbeat().orElseGet(() -> progress("progress"));
    }

    private ByteString progress(String name) {
        return format.event(name, id(), Map.of("positions", positions().byTopic()));
    }

    /** The last element: what went wrong. */
    ByteString problem(Problem problem, String instance) {
        return format.problem(id().toString(), Json.bytes(problem.document(instance)));
    }
}
