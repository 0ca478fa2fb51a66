/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.file.DiskFullException;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * What is appended: gathered, written with one write, answered. An append with {@code acks=-1} is answered when the high
 * watermark has passed it, one with {@code acks=1} when it is on the leader's disk.
 *
 * <p>{@code acks=-1} asks for {@code min.insync.replicas} of them: with fewer left in the partition's set the append is refused before anything is written, so that a
 * producer that tries again writes nothing twice.
 *
 * <p>The same holds for producers while the leader knows that it can't commit. A request is answered as a whole, so one
 * partition that waits would make all others in it time out, with every retry.
 *
 * <p>A full disk refuses what was gathered with {@code KAFKA_STORAGE_ERROR}, which clients try again, and changes nothing else: the
 * next append tries to write again, so that writing resumes by itself when there is room. Readers don't notice.
 *
 * <p>This class is not thread-safe: its partition's actor owns it.
 */
final class Appends {
    /** Written together at most; more than this in the mailbox makes several writes. */
    static final long GATHER_BYTES_MAX = 4L << 20;

    static final short ALL = -1;

    private record Gathered(PartitionCommand.Append append, AppendResult result, long lastOffset) {}

    private record Uncommitted(PartitionCommand.Append append, AppendResult result, long lastOffset, long dueMs) {}

    private static final AppendResult TOO_FEW_REPLICAS = new AppendResult.Rejected(
            ErrorCode.NOT_ENOUGH_REPLICAS, "not written: fewer replicas are in sync than min.insync.replicas");

    private static final AppendResult TOO_FEW_REPLICAS_NOW = new AppendResult.Rejected(
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
            "written, but fewer replicas are in sync than min.insync.replicas");

    private static final AppendResult NO_QUORUM = new AppendResult.Rejected(
            ErrorCode.NOT_ENOUGH_REPLICAS, "not written: too many replicas of the partition are missing");
    private static final AppendResult NO_QUORUM_NOW = new AppendResult.Rejected(
            ErrorCode.NOT_ENOUGH_REPLICAS_AFTER_APPEND, "written, but too many replicas of the partition are missing");

    private final PartitionStore store;
    private final Replication replication;
    private final ReadablePartition handle;
    private final DiskRoom disk;
    private final PartitionMeters meters;
    private final InitialJump jump;
    private final int epoch;
    private final Queue<Uncommitted> uncommitted = new ArrayDeque<>();
    private final Queue<Gathered> unforced = new ArrayDeque<>();
    private List<Gathered> gathered = new ArrayList<>();
    private List<Gathered> spare = new ArrayList<>();
    private boolean diskFull;

    /** The highest offset that was not committed in time. */
    private long overdueOffset = -1;

    Appends(
            PartitionStore store,
            Replication replication,
            ReadablePartition handle,
            DiskRoom disk,
            PartitionMeters meters,
            InitialJump jump,
            int epoch) {
        this.store = store;
        this.replication = replication;
        this.handle = handle;
        this.disk = disk;
        this.meters = meters;
        this.jump = jump;
        this.epoch = epoch;
    }

    /**
     * Prepares a claimed append.
     *
     * @param enrolled the coordinator has allowed it to open a transaction
     * @return whether it waits for {@link #write} now; otherwise it is answered
     */
    boolean gather(PartitionCommand.Append append, boolean enrolled) throws IOException {
        if (append.acks == ALL && !replication.hasEnoughReplicas()) {
            meters.tooFewReplicas.increment();
            handle.answer(append, TOO_FEW_REPLICAS);
            return false;
        }
        if (append.acks == ALL && waitsInVain(append)) {
            meters.tooFewReplicas.increment();
            handle.answer(append, NO_QUORUM);
            return false;
        }
        // A marker ends a transaction, which readers and retention wait for.
        AppendResult noRoom = append.marker == null ? takeRoom(append.bytes) : null;
        if (noRoom != null) {
            meters.diskFullRefusals.increment();
            handle.answer(append, noRoom);
            return false;
        }
        AppendResult result;
        try {
            result = prepare(append, enrolled);
        } catch (IOException | RuntimeException | Error failure) {
            handle.answer(append, storageError(failure));
            throw failure;
        }
        if (result instanceof AppendResult.Appended appended) {
            gathered.add(new Gathered(append, result, appended.lastOffset()));
        } else if (result instanceof AppendResult.Duplicate duplicate) {
            gathered.add(new Gathered(append, result, duplicate.lastOffset()));
        } else {
            meters.rejectedAppends.increment();
            handle.answer(append, result);
            return false;
        }
        return true;
    }

    /**
     * With half of the voters left, the set is normally reduced within seconds, so producers wait until one of them has timed
     * out. Coordinators always wait, because a failed write makes them load their state again.
     */
    private boolean waitsInVain(PartitionCommand.Append append) {
        return append.origin != AppendOrigin.COORDINATOR
                && !replication.canCommit()
                && (replication.isInMinority() || overdueOffset >= store.view().highWatermark());
    }

    /** Returns the refusal, or null if there is room. */
    private AppendResult takeRoom(int bytes) {
        if (replication.needsFullDisk()) {
            return disk.admits(handle.partition(), 0) ? AppendRefusals.REPLICA_DISK_FULL : AppendRefusals.DISK_FULL;
        }
        return disk.admits(handle.partition(), bytes) ? null : AppendRefusals.DISK_FULL;
    }

    private AppendResult prepare(PartitionCommand.Append append, boolean enrolled) throws IOException {
        jump.writeIfDue(epoch);
        if (append.marker != null) {
            return store.prepareMarker(append.marker.content(), append.marker.transactionVersion(), epoch);
        }
        return enrolled
                ? store.prepareEnrolled(append.batches, epoch)
                : store.prepare(append.batches, append.origin, epoch);
    }

    boolean isFull() {
        return store.pendingBytes() >= GATHER_BYTES_MAX;
    }

    boolean isEmpty() {
        return gathered.isEmpty();
    }

    /**
     * Writes what was gathered. Nobody is answered yet.
     *
     * @throws DiskFullException everybody has been refused
     */
    void write() throws IOException {
        try {
            store.write();
            diskFull = false;
            meters.writes.increment();
        } catch (DiskFullException full) {
            for (Gathered one : gathered) {
                meters.diskFullRefusals.increment();
                handle.answer(one.append(), AppendRefusals.DISK_FULL);
            }
            gathered.clear();
            throw full;
        }
    }

    /** Whether the last write found the disk full; {@link #write} says it each time, this is for telling people once. */
    boolean wasDiskFull() {
        return diskFull;
    }

    void diskIsFull() {
        diskFull = true;
    }

    /** What was gathered is in the log, and waits to be answered or committed. */
    void written(long nowMs) {
        List<Gathered> written = gathered;
        gathered = spare;
        spare = written;
        long bytes = 0;
        long records = 0;
        for (Gathered one : written) {
            if (one.result() instanceof AppendResult.Appended appended && one.append().marker == null) {
                records += appended.lastOffset() - appended.baseOffset() + 1;
                bytes += one.append().bytes;
            }
            meters.appends.increment();
            meters.appendedBytes.add(one.append().bytes);
            if (one.append().acks == ALL) {
                uncommitted.add(
                        new Uncommitted(one.append(), one.result(), one.lastOffset(), nowMs + one.append().timeoutMs));
            }
        }
        handle.appended(records, bytes);
    }

    /** Answers what was written and needs no commit, and what is committed. */
    void answer(long highWatermark) throws IOException {
        List<Gathered> written = spare;
        for (int i = 0; i < written.size(); i++) {
            Gathered one = written.get(i);
            if (one.append().acks == 0) {
                handle.answer(one.append(), one.result());
            } else if (one.append().acks != ALL) {
                unforced.add(one);
            }
        }
        written.clear();
        answerForced();
        answerCommitted(highWatermark);
    }

    /** Answers what waits for the leader's disk alone. */
    void answerForced() throws IOException {
        while (!unforced.isEmpty()
                && (!store.forcesEveryWrite() || unforced.peek().lastOffset() < store.forcedOffset())) {
            Gathered forced = unforced.remove();
            handle.answer(forced.append(), forced.result());
        }
    }

    /** The high watermark has moved. */
    void answerCommitted(long highWatermark) {
        while (!uncommitted.isEmpty() && uncommitted.peek().lastOffset() < highWatermark) {
            Uncommitted committed = uncommitted.poll();
            handle.answer(
                    committed.append(), replication.hasEnoughReplicas() ? committed.result() : TOO_FEW_REPLICAS_NOW);
        }
    }

    /** Answers those whose time is over, or who wait in vain. */
    void expire(long nowMs) {
        uncommitted.removeIf(waiting -> {
            if (waitsInVain(waiting.append())) {
                handle.answer(waiting.append(), NO_QUORUM_NOW);
                return true;
            } else if (waiting.dueMs() > nowMs) {
                return false;
            }
            overdueOffset = Math.max(overdueOffset, waiting.lastOffset());
            handle.answer(
                    waiting.append(),
                    new AppendResult.Rejected(
                            ErrorCode.REQUEST_TIMED_OUT,
                            "written, but not replicated to enough brokers within " + waiting.append().timeoutMs
                                    + " ms"));
            return true;
        });
    }

    boolean anyUncommitted() {
        return !uncommitted.isEmpty();
    }

    /**
     * The leadership is over, or the log is broken: everybody who waits is refused. What was gathered must not stay prepared: its buffers are its senders' again, and
     * whoever follows a leader has its own log to write to.
     */
    void refuseAll(Throwable storageFailure) {
        store.discard();
        for (Gathered one : gathered) {
            refuse(one.append(), storageFailure);
        }
        gathered.clear();
        spare.stream().filter(one -> one.append().acks != ALL).forEach(unforced::add);
        spare.clear();
        for (Gathered one : unforced) {
            handle.answer(one.append(), AppendRefusals.LEAD_ENDED);
        }
        unforced.clear();
        for (Uncommitted one : uncommitted) {
            handle.answer(one.append(), AppendRefusals.LEAD_ENDED);
        }
        uncommitted.clear();
    }

    private void refuse(PartitionCommand.Append append, Throwable storageFailure) {
        if (storageFailure == null) {
            handle.refuseClaimed(append);
        } else {
            handle.answer(append, storageError(storageFailure));
        }
    }

    private static AppendResult storageError(Throwable failure) {
        return new AppendResult.Rejected(
                ErrorCode.KAFKA_STORAGE_ERROR, "could not write to the partition's log: " + Phase.describe(failure));
    }
}
