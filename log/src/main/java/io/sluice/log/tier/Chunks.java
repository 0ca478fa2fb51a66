/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.producer.ProducerSnapshot;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.segment.HeaderVisitor;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.CRC32C;

/** Is shown the batches of an upload, divides them into chunks, and follows their producers. */
final class Chunks implements HeaderVisitor {
    private final long fromOffset;
    private final Tier tier;
    private final long nowMs;
    private final ProducerStates producers;
    private final List<Trailer.Chunk> complete = new ArrayList<>();
    private final CRC32C crc = new CRC32C();
    private final ByteBuffer lastHeader = ByteBuffer.allocate(BatchHeader.SIZE);
    private long firstTimestampMs = BatchHeader.NO_TIMESTAMP;
    private int bytes;
    private int chunkPosition;
    private long chunkBaseOffset;
    private long chunkMaxTimestampMs = BatchHeader.NO_TIMESTAMP;

    Chunks(long fromOffset, ProducerSnapshot before, Tier tier) {
        this.fromOffset = fromOffset;
        this.tier = tier;
        this.nowMs = tier.logs().clock().millis();
        this.producers = ProducerStates.restore(
                before, tier.logs().limits().maxProducersPerPartition(), ProducerStates.Listener.NONE);
    }

    @Override
    public void batch(ByteBuffer buffer, int at, int position) {
        Batch batch = new Batch(buffer, at);
        if (batch.lastOffset() < fromOffset) {
            return;
        }
        if (bytes == 0) {
            firstTimestampMs = batch.maxTimestampMs();
        }
        if (bytes == chunkPosition) {
            chunkBaseOffset = batch.baseOffset();
        }
        crc.update(buffer.slice(at, batch.sizeInBytes()));
        lastHeader.put(0, buffer, at, BatchHeader.SIZE);
        bytes += batch.sizeInBytes();
        if (!batch.isControl()) {
            // With the times of markers, a search for a time after all records would download every chunk.
            chunkMaxTimestampMs = Math.max(chunkMaxTimestampMs, batch.maxTimestampMs());
        }
        producers.copied(buffer, at, nowMs);
        producers.written();
        if (bytes - chunkPosition >= tier.settings().chunkBytes()) {
            endChunk();
        }
    }

    private void endChunk() {
        if (bytes > chunkPosition) {
            complete.add(new Trailer.Chunk(
                    chunkBaseOffset,
                    BatchHeader.lastOffset(lastHeader, 0) + 1,
                    chunkPosition,
                    bytes - chunkPosition,
                    chunkMaxTimestampMs,
                    (int) crc.getValue()));
            crc.reset();
            chunkPosition = bytes;
            chunkMaxTimestampMs = BatchHeader.NO_TIMESTAMP;
        }
    }

    Trailer trailer(long endOffset, List<AbortedTransaction> aborted, LeaderEpochHistory epochs) {
        endChunk();
        long silentMs = tier.logs().limits().producerIdExpirationMs().getAsLong();
        Map<Long, ProducerState> kept = new LinkedHashMap<>();
        producers.snapshot().forEach((id, state) -> {
            if (nowMs - state.lastSeenMs() < silentMs) {
                kept.put(id, state.withoutTransaction());
            }
        });
        return new Trailer(
                complete, aborted, epochs, new ProducerSnapshot(endOffset, ProducerSnapshot.NO_ABORT, kept, List.of()));
    }

    int bytes() {
        return bytes;
    }

    long firstTimestampMs() {
        return firstTimestampMs;
    }

    int lastCrc(long endOffset) {
        return Manifest.fingerprint(new Batch(lastHeader, 0), endOffset);
    }
}
