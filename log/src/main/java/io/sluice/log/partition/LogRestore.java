/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.partition;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.OffsetJumps;
import io.sluice.log.backup.BackupReader;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.batch.JumpBatch;
import io.sluice.log.file.LogFiles;
import io.sluice.log.meters.LogMeters;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.segment.LogContext;
import io.sluice.log.tier.PartitionObjects;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongPredicate;

/**
 * Builds the log of a replica from a backup. With the same arguments, all replicas get the same segments.
 *
 * @param restores the number of this restore; 0 if the offsets need not {@linkplain OffsetJumps jump}
 * @param timeMs of the restore. Old positions stay in range for as long as retention keeps a record of this time
 * @param commits whether the open transaction of a producer id is committed, and not aborted
 */
public record LogRestore(int restores, long timeMs, LongPredicate commits) {
    /** A log rolls only between appends, so each must fit into a segment and its index. */
    private static final int APPEND_BYTES_MAX = 1 << 20;

    private static final int APPEND_OFFSETS_MAX = Integer.MAX_VALUE / 4;

    /**
     * This blocks. After a failure or a crash, the folder is either complete or as it was.
     *
     * @param objects the partition in its new generation, which gets the tiered history
     * @param draft where the log is built, on the same disk. What an earlier attempt has left there is deleted
     * @param folder must be missing or empty
     */
    public void run(BackupReader reader, PartitionObjects objects, LogConfig config, Path draft, Path folder)
            throws IOException {
        LogContext context = contextOfDraft(objects.tier().logs());
        LogFiles files = context.files();
        for (LogFiles.Entry left : files.list(draft)) {
            files.delete(draft.resolve(left.name()));
        }
        try (PartitionLog log = PartitionLog.open(context, draft, config)) {
            copy(reader, objects, log, Math.min(APPEND_BYTES_MAX, config.segmentBytes()));
            endTransactions(log);
            jump(log);
            log.force();
        }
        files.forceDirectory(draft);
        files.makeDirectories(folder.getParent());
        files.replace(draft, folder);
        files.forceDirectory(folder.getParent());
        files.forceDirectory(folder.getParent().getParent());
    }

    /** The clock stands still, so that all replicas roll alike. One force at the end replaces those of the background. */
    private LogContext contextOfDraft(LogContext shared) {
        return new LogContext(
                shared.files(),
                InstantSource.fixed(Instant.ofEpochMilli(timeMs)),
                force -> {},
                shared.limits(),
                shared.openSegments(),
                shared.decompressors(),
                shared.checkBuffers(),
                new LogMeters(),
                null);
    }

    private void copy(BackupReader reader, PartitionObjects objects, PartitionLog log, int appendBytes)
            throws IOException {
        long start = reader.backup().startOffset();
        BackupReader.History history = reader.restoreHistory(objects);
        if (history != null) {
            log.tiered(objects.tier(), objects.topicId(), objects.partition())
                    .restartAt(start, history.mark(), history.trailer());
        } else if (start > 0) {
            log.restartAt(start, -1);
        }
        reader.forEachPart(part -> {
            List<Batch> batches = Batch.in(part);
            if (!batches.isEmpty()) {
                if (log.view().sizeBytes() == 0) {
                    beginWith(batches.get(0), log);
                }
                appendAll(batches, log, appendBytes);
            }
        });
        if (log.view().logEndOffset() < reader.backup().endOffset()) {
            appendAt(reader.backup().endOffset() - 1, emptyBatch(), log);
        }
        log.advanceHighWatermark(start);
        log.deleteRecordsBefore(start);
    }

    /** The log may start within its first batch, or in a gap before it. */
    private void beginWith(Batch first, PartitionLog log) throws IOException {
        long end = log.view().logEndOffset();
        if (first.baseOffset() < log.view().logStartOffset()) {
            log.restartAt(first.baseOffset(), -1);
        } else if (first.baseOffset() > end) {
            // A log starts with its first segment. A position before that would be out of range, and be reset.
            ByteBuffer filler = OffsetJumps.within(end, first.baseOffset()) ? JumpBatch.of(timeMs) : emptyBatch();
            BatchHeader.stampPlace(filler, 0, end, first.leaderEpoch());
            append(filler, log);
        }
    }

    private static void appendAll(List<Batch> batches, PartitionLog log, int appendBytes) throws IOException {
        Batch first = batches.get(0);
        ByteBuffer part = first.buffer();
        for (Batch next : batches.subList(1, batches.size())) {
            if (next.at() + next.sizeInBytes() - first.at() > appendBytes
                    || next.lastOffset() - first.baseOffset() > APPEND_OFFSETS_MAX
                    || JumpBatch.is(part, next.at())) {
                append(part.slice(first.at(), next.at() - first.at()), log);
                first = next;
            }
        }
        append(part.slice(first.at(), part.limit() - first.at()), log);
    }

    /** Each marker has the next epoch of its producer, so a producer that has outlived the cluster is fenced. */
    private void endTransactions(PartitionLog log) throws IOException {
        for (Map.Entry<Long, ProducerState> producer : new TreeMap<>(log.producers()).entrySet()) {
            long id = producer.getKey();
            ProducerState state = producer.getValue();
            if (state.inTransaction()) {
                short epoch = (short) Math.min(Short.MAX_VALUE, state.epoch() + 1);
                EndMarker marker = new EndMarker(id, epoch, commits.test(id), Math.max(0, state.coordinatorEpoch()));
                appendAt(log.view().logEndOffset(), marker.toBatch(timeMs), log);
            }
        }
    }

    private void jump(PartitionLog log) throws IOException {
        long end = log.view().logEndOffset();
        long target = OffsetJumps.target(end, restores);
        if (target > end) {
            appendAt(end, JumpBatch.of(timeMs), log);
            appendAt(target - 1, JumpBatch.of(timeMs), log);
        }
    }

    private static ByteBuffer emptyBatch() {
        return BatchBuilder.create().lastOffset(0).build();
    }

    /** The last restored epoch thus ends after the jump, and no client takes its position for truncated. */
    private static void appendAt(long offset, ByteBuffer batch, PartitionLog log) throws IOException {
        BatchHeader.stampPlace(batch, 0, offset, Math.max(0, log.view().lastEpoch()));
        append(batch, log);
    }

    private static void append(ByteBuffer batches, PartitionLog log) throws IOException {
        if (log.prepare(batches, AppendOrigin.REPLICATION, -1) instanceof AppendResult.Rejected refusal) {
            throw new LogCorruptException(
                    "the backup does not continue at offset " + log.view().logEndOffset() + ": " + refusal.message());
        }
        log.write();
    }
}
