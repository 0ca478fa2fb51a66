/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.compaction;

import io.sluice.log.LogConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.Compression;
import io.sluice.log.batch.CorruptBatchException;
import io.sluice.log.batch.Decompressor;
import io.sluice.log.batch.JumpBatch;
import io.sluice.log.batch.Record;
import io.sluice.log.producer.ProducerState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Decides for each record of a batch whether it stays, and makes the batch that is left. Not thread-safe.
 *
 * <p>A record goes when the key map has a later offset of its key. A tombstone goes once its batch's delete horizon has passed: the
 * horizon is set (attribute bit 6, base timestamp, KIP-534) when the batch is first compacted with all older values of its
 * keys gone, so {@code delete.retention.ms} is counted from there. A horizon alone does not prove that the older values are gone: a power
 * loss may keep the batch with the horizon but bring back the segment with the older value, and a follower gets batches with the leader's
 * horizons. So a tombstone goes only from below the first dirty offset, which moves on once a whole compaction is on disk. What stays keeps its offset, and the batch its base offset,
 * last offset, leader epoch, producer and sequences. A batch that loses all its records goes, but for the last batch of a known
 * producer, which stays as an empty one, so that its sequence can be read from the log.
 *
 * <p>Aborted records are removed at once. A marker is treated like a tombstone once no batch of its transaction is left, but
 * the last marker of a known producer stays, because it has the producer's epoch. A marker never loses its record.
 *
 * <p>Left as they are: other control batches, a {@link JumpBatch}, and records without a key (from before the topic was compacted).
 */
final class BatchCleaner {
    private final LogConfig config;
    private final long nowMs;
    private final KeyMap keys;
    private final KeyHash hash;
    private final Decompressor decompressor;
    private final Map<Long, ProducerState> producers;
    private final long expiresBelow;
    private final long mappedUpTo;
    private long recordsRead;
    private long recordsKept;
    private long batchesChanged;
    private long purgedBefore;

    /**
     * @param producers the known producers by their id
     * @param expiresBelow no tombstone or marker from this offset on is removed for its age; at most the first dirty offset
     * @param mappedUpTo every record below it, and from the first dirty one on, is in the key map
     */
    BatchCleaner(
            LogConfig config,
            long nowMs,
            KeyMap keys,
            KeyHash hash,
            Decompressor decompressor,
            Map<Long, ProducerState> producers,
            long expiresBelow,
            long mappedUpTo) {
        this.config = config;
        this.nowMs = nowMs;
        this.keys = keys;
        this.hash = hash;
        this.decompressor = decompressor;
        this.producers = producers;
        this.expiresBelow = expiresBelow;
        this.mappedUpTo = mappedUpTo;
    }

    /** Batches that did not stay as they are, so far. */
    long batchesChanged() {
        return batchesChanged;
    }

    /** The offset after the last tombstone or marker that has expired so far. */
    long purgedBefore() {
        return purgedBefore;
    }

    long recordsRead() {
        return recordsRead;
    }

    long recordsKept() {
        return recordsKept;
    }

    /**
     * What is left of a control batch, as in {@link #clean}.
     *
     * @param needed it must stay as it is, for example because batches of its transaction are left
     */
    ByteBuffer cleanMarker(Batch batch, boolean needed) throws CorruptBatchException {
        recordsRead += batch.recordCount();
        ProducerState producer = producers.get(batch.producerId());
        boolean obsolete = !needed && (producer == null || producer.lastMarkerOffset() != batch.baseOffset());
        if (obsolete && isPastHorizon(batch)) {
            purgedBefore = batch.lastOffset() + 1;
            batchesChanged++;
            return null;
        }
        recordsKept += batch.recordCount();
        if (obsolete && !batch.hasDeleteHorizon()) {
            batchesChanged++;
            return rebuild(batch, batch.records(decompressor), true);
        }
        return batch.bytes();
    }

    /** What is left of a batch of an aborted transaction, as in {@link #clean}. */
    ByteBuffer cleanAborted(Batch batch) {
        recordsRead += batch.recordCount();
        boolean needed = isLastOfProducer(batch);
        if (needed && batch.recordCount() == 0) {
            return batch.bytes();
        }
        batchesChanged++;
        return needed ? emptied(batch) : null;
    }

    private boolean isPastHorizon(Batch batch) {
        return batch.hasDeleteHorizon() && batch.baseTimestampMs() <= nowMs && batch.lastOffset() < expiresBelow;
    }

    /** What is left of a batch of visible records: its own bytes if nothing changes, null if nothing is left. */
    ByteBuffer clean(Batch batch) throws CorruptBatchException {
        boolean tombstonesMayGo = isPastHorizon(batch);
        List<Record> records = batch.recordCount() == 0 ? List.of() : batch.records(decompressor);
        List<Record> kept = new ArrayList<>(records.size());
        boolean tombstones = false;
        for (Record record : records) {
            boolean tombstone = record.key() != null && record.value() == null;
            if (tombstone && tombstonesMayGo) {
                purgedBefore = record.offset() + 1;
            } else if (isLatest(record)) {
                kept.add(record);
                tombstones |= tombstone;
            }
        }
        recordsRead += records.size();
        recordsKept += kept.size();
        boolean setHorizon = tombstones && !batch.hasDeleteHorizon() && batch.lastOffset() < mappedUpTo;
        boolean emptyAndNeeded =
                kept.isEmpty() && (isLastOfProducer(batch) || JumpBatch.is(batch.buffer(), batch.at()));
        if (kept.size() == records.size() && !setHorizon && (emptyAndNeeded || !kept.isEmpty())) {
            return batch.bytes();
        }
        batchesChanged++;
        if (kept.isEmpty()) {
            return emptyAndNeeded ? emptied(batch) : null;
        }
        return rebuild(batch, kept, setHorizon);
    }

    private boolean isLatest(Record record) {
        if (record.key() == null) {
            return true;
        }
        hash.of(record.key());
        return keys.get(hash.high(), hash.low()) <= record.offset();
    }

    private boolean isLastOfProducer(Batch batch) {
        ProducerState producer = producers.get(batch.producerId());
        return producer != null && producer.lastOffset() == batch.lastOffset();
    }

    /** The batch without its records. */
    static ByteBuffer emptied(Batch batch) {
        return frame(batch).lastOffset(batch.lastOffset()).build();
    }

    private ByteBuffer rebuild(Batch batch, List<Record> kept, boolean setHorizon) {
        BatchBuilder builder = frame(batch);
        Compression codec = batch.codec();
        builder.compression(
                codec, codec == config.compression() ? config.compressionLevel() : Compression.DEFAULT_LEVEL);
        if (batch.isLogAppendTime()) {
            builder.logAppendTime(batch.maxTimestampMs());
        }
        if (setHorizon) {
            builder.deleteHorizon(nowMs + Math.min(config.deleteRetentionMs(), Long.MAX_VALUE - 1 - nowMs));
        } else if (batch.hasDeleteHorizon()) {
            builder.deleteHorizon(batch.baseTimestampMs());
        }
        kept.forEach(builder::add);
        return builder.lastOffset(batch.lastOffset()).build();
    }

    private static BatchBuilder frame(Batch batch) {
        BatchBuilder builder =
                BatchBuilder.create().baseOffset(batch.baseOffset()).leaderEpoch(batch.leaderEpoch());
        if (batch.producerId() != BatchHeader.NO_PRODUCER_ID) {
            builder.producer(batch.producerId(), batch.producerEpoch(), batch.baseSequence());
        }
        if (batch.isTransactional()) {
            builder.transactional();
        }
        if (batch.isControl()) {
            builder.control();
        }
        return builder;
    }
}
