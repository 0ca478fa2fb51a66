/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.repair.CompactionMarks;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import io.sluice.log.LogWriteException;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.batch.RecordValidator;
import io.sluice.log.compaction.CompactionJob;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.repair.SegmentCheck;
import io.sluice.log.repair.SegmentRepair;
import io.sluice.log.segment.LogContext;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The storage engine behind the port. */
public final class FilePartitionStore implements PartitionStore {
    private final boolean isNew;
    private final PartitionLog log;

    private FilePartitionStore(boolean isNew, PartitionLog log) {
        this.isNew = isNew;
        this.log = log;
    }

    /** Opens logs that share a context. */
    public static Opener opener(LogContext context) {
        return (folder, config) ->
                new FilePartitionStore(Files.notExists(folder), PartitionLog.open(context, folder, config));
    }

    @Override
    public AppendResult prepare(ByteBuffer batches, AppendOrigin origin, int leaderEpoch) throws IOException {
        return log.prepare(batches, origin, leaderEpoch);
    }

    @Override
    public AppendResult.Rejected validate(ByteBuffer batches, LogConfig settings, RecordValidator validator) {
        return log.validate(batches, settings, validator);
    }

    @Override
    public void expectRetry(ByteBuffer batches) {
        log.expectRetry(batches);
    }

    @Override
    public boolean needsEnrolment(ByteBuffer batch) {
        return log.needsEnrolment(batch);
    }

    @Override
    public AppendResult prepareEnrolled(ByteBuffer batch, int leaderEpoch) throws IOException {
        return log.prepareEnrolled(batch, leaderEpoch);
    }

    @Override
    public AppendResult prepareMarker(EndMarker marker, int transactionVersion, int leaderEpoch) throws IOException {
        return log.prepareMarker(marker, transactionVersion, leaderEpoch);
    }

    @Override
    public void write() throws IOException {
        try {
            log.write();
        } catch (IOException failure) {
            throw classified(failure);
        }
    }

    /** {@link LossJump#written} forces the first write. */
    @Override
    public boolean writeMayForce(ByteBuffer copies) throws IOException {
        return log.beginsSegment(copies) || (!forcesEveryWrite() && forcedOffset() == 0);
    }

    @Override
    public void discard() {
        log.discard();
    }

    @Override
    public long pendingBytes() {
        return log.pendingBytes();
    }

    @Override
    public void force() throws IOException {
        log.force();
    }

    @Override
    public void forceSoon() {
        log.forcing().inBackground();
    }

    @Override
    public boolean forcesEveryWrite() {
        return log.forcing().forcesEveryWrite();
    }

    @Override
    public long forcedOffset() throws IOException {
        return log.forcing().forcedOffset();
    }

    @Override
    public void onForced(Runnable listener) {
        log.forcing().onProgress(listener);
    }

    @Override
    public void beginEpoch(int leaderEpoch) throws IOException {
        log.beginEpoch(leaderEpoch);
    }

    @Override
    public void advanceHighWatermark(long offset) {
        log.advanceHighWatermark(offset);
    }

    @Override
    public LogView view() {
        return log.view();
    }

    @Override
    public void truncateTo(long offset) throws IOException {
        log.truncateTo(offset);
    }

    @Override
    public void restartAt(long offset, int epochBefore) throws IOException {
        log.restartAt(offset, epochBefore);
    }

    @Override
    public long deleteRecordsBefore(long offset) throws IOException {
        return log.deleteRecordsBefore(offset);
    }

    @Override
    public void configure(LogConfig config) throws IOException {
        log.configure(config);
    }

    @Override
    public void maintain() throws IOException {
        log.maintain();
    }

    @Override
    public List<PartitionHandle.ProducerInfo> producers() {
        return log.producers().entrySet().stream()
                .map(producer -> info(producer.getKey(), producer.getValue()))
                .toList();
    }

    private static PartitionHandle.ProducerInfo info(long producerId, ProducerState state) {
        return new PartitionHandle.ProducerInfo(
                producerId,
                state.epoch(),
                state.lastBatch(),
                state.lastSeenMs(),
                state.coordinatorEpoch(),
                state.transactionFirstOffset());
    }

    @Override
    public CompactionRun planCompaction(boolean allReplicasInSync) throws IOException {
        CompactionJob job = log.planCompaction(allReplicasInSync);
        return job == null ? null : new JobRun(log, job);
    }

    @Override
    public boolean isTiered() {
        return log.isTiered();
    }

    @Override
    public TieredLog tiered(Tier tier, TopicPartition partition) throws IOException {
        return log.tiered(tier, partition.topicId(), partition.partition());
    }

    @Override
    public PinnedLog pin(Path folder, PinnedLog earlier) throws IOException {
        return log.pin(folder, earlier);
    }

    @Override
    public boolean isNew() {
        return isNew;
    }

    @Override
    public boolean mayHaveLostEnd() {
        return log.mayHaveLostEnd();
    }

    @Override
    public CompactionMarks compactionMarks() throws IOException {
        return new CompactionMarks(log.cleanedBefore(), log.purgedBefore());
    }

    @Override
    public SegmentCheck planCheck(long offset) throws IOException {
        return log.planCheck(offset);
    }

    @Override
    public boolean recordCheck(SegmentCheck check) throws IOException {
        return log.recordCheck(check);
    }

    @Override
    public SegmentRepair planRepair(long from) throws IOException {
        return log.planRepair(from);
    }

    @Override
    public boolean applyRepair(SegmentRepair repair) throws IOException {
        return log.applyRepair(repair);
    }

    @Override
    public void discardRepair(SegmentRepair repair) throws IOException {
        log.discardRepair(repair);
    }

    @Override
    public void close() throws IOException {
        log.close();
    }

    @Override
    public void delete() throws IOException {
        log.delete();
    }

    private record JobRun(PartitionLog log, CompactionJob job) implements CompactionRun {
        @Override
        public void run() throws IOException {
            job.run();
        }

        @Override
        public void apply() throws IOException {
            log.applyCompaction(job);
        }

        @Override
        public void discard() {
            try {
                log.discardCompaction(job);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** The log wraps the failure of a write that it has undone. */
    private static IOException classified(IOException failure) {
        return failure instanceof LogWriteException && failure.getCause() instanceof DiskFullException
                ? new DiskFullException(failure.getMessage(), failure)
                : failure;
    }
}
