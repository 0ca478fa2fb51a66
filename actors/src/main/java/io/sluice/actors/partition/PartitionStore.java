/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.repair.RepairableLog;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.batch.RecordValidator;
import io.sluice.log.file.DiskFullException;
import io.sluice.log.partition.TieredLog;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;

/**
 * The log as its partition uses it: the port between the actor and the storage engine. Semantics are those of
 * {@link io.sluice.log.partition.PartitionLog}; its one user is the partition's actor.
 */
public interface PartitionStore extends RepairableLog {
    /** Opens logs. */
    @FunctionalInterface
    interface Opener {
        PartitionStore open(Path folder, LogConfig config) throws IOException;
    }

    AppendResult prepare(ByteBuffer batches, AppendOrigin origin, int leaderEpoch) throws IOException;

    /** Any thread. */
    AppendResult.Rejected validate(ByteBuffer batches, LogConfig settings, RecordValidator validator);

    void expectRetry(ByteBuffer batches);

    boolean needsEnrolment(ByteBuffer batch);

    AppendResult prepareEnrolled(ByteBuffer batch, int leaderEpoch) throws IOException;

    AppendResult prepareMarker(EndMarker marker, int transactionVersion, int leaderEpoch) throws IOException;

    /**
     * Writes all that is prepared.
     *
     * @throws DiskFullException there is no room: nothing of what was prepared is in the log, and a later append may succeed
     * @throws IOException the log can't be trusted any more
     */
    void write() throws IOException;

    /** Whether writing what is prepared, and a leader's batches after it, may wait for the disk. */
    default boolean writeMayForce(ByteBuffer copies) throws IOException {
        return false;
    }

    /** Forgets what is prepared: its buffers belong to their owners again, and nothing of it will be in the log. */
    void discard();

    long pendingBytes();

    /** Forces what is written, and waits for the disk. It is for rare writes: a log's first one, and a jump. */
    void force() throws IOException;

    /** Forces what is written, in the background. */
    void forceSoon();

    boolean forcesEveryWrite();

    /** A power loss leaves everything below this offset. It fails if a force has. */
    long forcedOffset() throws IOException;

    /** The listener runs on any thread when {@link #forcedOffset} has something new to tell. */
    void onForced(Runnable listener);

    void beginEpoch(int leaderEpoch) throws IOException;

    void advanceHighWatermark(long offset);

    /** Cuts the end off. */
    void truncateTo(long offset) throws IOException;

    /**
     * Forgets all records and goes on at {@code offset}.
     *
     * @param epochBefore leader epoch of the record before it; -1 if unknown
     */
    void restartAt(long offset, int epochBefore) throws IOException;

    long deleteRecordsBefore(long offset) throws IOException;

    void configure(LogConfig config) throws IOException;

    /** Retention, rolling, expiry. */
    void maintain() throws IOException;

    List<PartitionHandle.ProducerInfo> producers();

    /**
     * What there is to compact.
     *
     * @param allReplicasInSync if not, markers and tombstones do not expire, because a missing replica needs them
     * @return null if nothing is
     */
    CompactionRun planCompaction(boolean allReplicasInSync) throws IOException;

    /** Whether opening had to create its folder. */
    default boolean isNew() {
        return false;
    }

    /** Whether its settings or its files say so. */
    default boolean isTiered() {
        return false;
    }

    /** Connects the log with the object store. */
    default TieredLog tiered(Tier tier, TopicPartition partition) throws IOException {
        throw new IOException("this log can't be tiered");
    }

    /** Keeps the present content for a backup. A failure leaves the log intact. */
    default PinnedLog pin(Path folder, PinnedLog earlier) throws IOException {
        throw new IOException("this log can't be backed up");
    }

    void close() throws IOException;

    void delete() throws IOException;

    /** One compaction: planned by the actor, run elsewhere, applied by the actor. */
    interface CompactionRun {
        /** Reads and writes files; on any thread, at most once. */
        void run() throws IOException;

        /** Makes the result the log's, if the log has not changed under it. On the actor. */
        void apply() throws IOException;

        /** Throws away what was written. On the actor, instead of {@link #apply}. */
        void discard();
    }
}
