/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.encoding;

import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.http.encoding.DecodedHeaders;
import io.sluice.http.encoding.Side;
import io.sluice.log.batch.Record;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.WireFormat;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/** Decodes the first records of a list. At the first schema that is missing, it waits until the node has caught up. */
final class Decoding {
    /** For the outcomes of a record. */
    private static final int OVERHEAD_BYTES = 64;

    private enum Image {
        UNCHECKED,
        MISSED,
        CAUGHT_UP,
        LAGGING
    }

    /** @param outcome null if there was nothing to decode */
    private record Field(ByteBuffer bytes, DecodedHeaders.Outcome outcome) {}

    private final SchemaEncoding encoding;
    private final Map<Side, TopicSchemas> sides = new EnumMap<>(Side.class);
    private final BooleanSupplier obstacleHolds;
    private final Optional<String> obstacle;
    private final int maxBytes;
    private final JsonOutput json = new JsonOutput();
    private final List<Record> done = new ArrayList<>();
    private Image image = Image.UNCHECKED;
    private BooleanSupplier missHolds;
    private BooleanSupplier isCurrent = RecordDecoder.Decoded.FINAL;
    private long bytes;

    Decoding(SchemaEncoding encoding, String topic, boolean keys, boolean values, int maxBytes) {
        this.encoding = encoding;
        this.obstacleHolds = encoding.unchanged();
        this.obstacle = encoding.obstacle(topic);
        this.maxBytes = maxBytes;
        if (keys) {
            sides.put(Side.KEY, encoding.of(topic, Side.KEY));
        }
        if (values) {
            sides.put(Side.VALUE, encoding.of(topic, Side.VALUE));
        }
    }

    CompletionStage<RecordDecoder.Decoded> run(List<Record> records, Executor executor) {
        while (done.size() < records.size() && (done.isEmpty() || !isFull())) {
            Record record = records.get(done.size());
            Field key = field(record, Side.KEY);
            Field value = field(record, Side.VALUE);
            if (image == Image.MISSED) {
                return encoding.schemas
                        .catchUp()
                        .thenComposeAsync(caughtUp -> resume(caughtUp, records, executor), executor);
            }
            count(key);
            count(value);
            bytes += OVERHEAD_BYTES;
            var headers = new DecodedHeaders(headers(record), key.outcome(), value.outcome());
            done.add(new Record(record.offset(), record.timestampMs(), key.bytes(), value.bytes(), headers));
        }
        return CompletableFuture.completedFuture(
                new RecordDecoder.Decoded(done, (int) Math.min(bytes, Integer.MAX_VALUE), isCurrent));
    }

    /** Records that fail cost time too. */
    private boolean isFull() {
        return bytes + json.discarded() >= maxBytes;
    }

    private CompletionStage<RecordDecoder.Decoded> resume(boolean caughtUp, List<Record> records, Executor executor) {
        image = caughtUp ? Image.CAUGHT_UP : Image.LAGGING;
        missHolds = caughtUp ? encoding.unchanged() : () -> false;
        return run(records, executor);
    }

    private Field field(Record record, Side side) {
        ByteBuffer data = side.of(record);
        TopicSchemas schemas = sides.get(side);
        if (data == null || schemas == null) {
            return new Field(copy(data), null);
        }
        try {
            ByteBuffer header = idHeader(record, side);
            SchemaId id = WireFormat.id(data, header);
            if (id instanceof SchemaId.Numeric && obstacle.isPresent()) {
                isCurrent = obstacleHolds;
                return failed(data, obstacle.get());
            }
            RegisteredSchema schema = schemas.find(
                    id, found -> WireFormat.payload(data, header, found).codec());
            return new Field(
                    json.of(WireFormat.payload(data, header, schema)),
                    new DecodedHeaders.Outcome(schema.id(), null, false));
        } catch (TopicSchemas.MissException miss) {
            // A small number begins like the id 0, which no registry gives.
            if (WireFormat.id(data, idHeader(record, side)).equals(new SchemaId.Numeric(0))) {
                return failed(data, miss.getMessage());
            } else if (missHolds == null) {
                image = Image.MISSED;
            } else {
                isCurrent = missHolds;
            }
            return image == Image.LAGGING
                    ? new Field(
                            copy(data), new DecodedHeaders.Outcome(-1, miss.getMessage() + TopicSchemas.LAGGING, true))
                    : failed(data, miss.getMessage());
        } catch (SchemaException invalid) {
            encoding.schemas.count(invalid);
            return failed(data, invalid.getMessage());
        }
    }

    private static Field failed(ByteBuffer data, String reason) {
        return new Field(copy(data), DecodedHeaders.Outcome.failed(reason));
    }

    private static ByteBuffer idHeader(Record record, Side side) {
        ByteBuffer last = null;
        for (Record.Header header : record.headers()) {
            if (header.key().equals(side.idHeader())) {
                last = header.value();
            }
        }
        return last;
    }

    private void count(Field field) {
        bytes += sizeOf(field.bytes());
        if (field.outcome() != null && field.outcome().error() != null) {
            bytes += field.outcome().error().length();
            encoding.undecodable.increment();
        } else if (field.outcome() != null) {
            encoding.decoded.increment();
        }
    }

    private List<Record.Header> headers(Record record) {
        List<Record.Header> headers = new ArrayList<>(record.headers().size());
        for (Record.Header header : record.headers()) {
            bytes += header.key().length() + sizeOf(header.value());
            headers.add(new Record.Header(header.key(), copy(header.value())));
        }
        return List.copyOf(headers);
    }

    /** A view would keep the whole batch in memory, of which only these records are counted. */
    private static ByteBuffer copy(ByteBuffer view) {
        return view == null
                ? null
                : ByteBuffer.allocate(view.remaining()).put(0, view, view.position(), view.remaining());
    }

    private static long sizeOf(ByteBuffer bytes) {
        return bytes == null ? 0 : bytes.remaining();
    }
}
