/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.coordinator;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.Record;
import io.sluice.log.batch.Records;
import java.nio.ByteBuffer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decodes the batches of a coordinator's log and replays their events. This class does no I/O and is not thread-safe. */
public final class LogReplay<E> {
    private static final Logger log = LoggerFactory.getLogger(LogReplay.class);

    private final String partition;
    private final EventFormat<E> format;
    private final Shard<E> shard;
    private long offset;
    private long events;
    private long skipped;

    /**
     * Starts a replay.
     *
     * @param partition its name, for messages
     * @param offset records before it are ignored
     */
    public LogReplay(String partition, EventFormat<E> format, Shard<E> shard, long offset) {
        this.partition = partition;
        this.format = format;
        this.shard = shard;
        this.offset = offset;
    }

    /** Replays the complete batches of the buffer, which must have the offsets that the log gave them. */
    public void replay(ByteBuffer batches) {
        for (Batch batch : Batch.in(batches)) {
            if (!batch.isControl()) {
                for (Record each : Records.in(batch.bytes())) {
                    replay(batch, each);
                }
            } else if (batch.recordCount() > 0) {
                apply(format.readControl(batch));
            }
            offset = batch.lastOffset() + 1;
        }
    }

    /** The log has no further batch below this offset. */
    void skipTo(long endOffset) {
        offset = Math.max(offset, endOffset);
    }

    /** The offset after the last replayed batch. */
    public long offset() {
        return offset;
    }

    long events() {
        return events;
    }

    /** The number of records of an unknown type or version. */
    long skipped() {
        return skipped;
    }

    private void replay(Batch batch, Record each) {
        if (each.offset() < offset) {
            return;
        }
        try {
            E event = format.read(each.key(), each.value());
            if (event != null && batch.isTransactional()) {
                event = format.inTransaction(
                        new EventFormat.Producer(batch.producerId(), batch.producerEpoch()), event);
            }
            apply(event);
        } catch (MalformedRecordException malformed) {
            log.error(
                    "Skipped a malformed record partition={} offset={}: {}",
                    partition,
                    each.offset(),
                    malformed.getMessage());
        }
    }

    private void apply(E event) {
        if (event == null) {
            skipped++;
        } else {
            shard.replay(event);
            events++;
        }
    }
}
