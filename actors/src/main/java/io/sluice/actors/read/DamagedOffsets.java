/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.read;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.replication.RemoteLogs;
import io.sluice.log.DamagedRangeException;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogCorruptException;
import io.sluice.log.batch.CorruptBatchException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;

/**
 * Damage that a reader has met on a replica's disk. It names no file, because clients see it.
 *
 * @param to exclusive; equal to {@code from} until the replica has checked its segment
 * @param lost no good copy exists, so waiting does not help
 */
public record DamagedOffsets(long from, long to, boolean lost) {
    /**
     * Has a replica check the place at which a read has failed. The replica logs damage, so readers don't.
     *
     * @param offset where the read began; the log start for a search
     * @return null if the failure shows no damage on this disk
     */
    public static DamagedOffsets report(PartitionHandle replica, long offset, Throwable failure) {
        if (failure instanceof DamagedRangeException known) {
            // A follower's readers can still ask the leader.
            boolean lost = replica.leads() && replica.repairStatus().state() == RepairStatus.State.NO_GOOD_COPY;
            return new DamagedOffsets(known.damage().from(), known.damage().to(), lost);
        }
        long at = failure instanceof LogCorruptException corrupt ? Math.max(offset, corrupt.offset()) : offset;
        // An intact batch that can't be decoded must not cost a check of its segment for each read.
        if (!(failure instanceof IOException)
                || failure instanceof CorruptBatchException
                || failure.getCause() instanceof CorruptBatchException
                || at < replica.view().localStartOffset()) {
            return null;
        }
        replica.suspect(at);
        boolean isDamage = failure instanceof LogCorruptException
                || failure instanceof NoSuchFileException
                || failure instanceof EOFException;
        return isDamage ? near(at) : null;
    }

    public static DamagedOffsets near(long offset) {
        return new DamagedOffsets(offset, offset, false);
    }

    /** What another node has answered with {@link #toAnswer}; null for any other answer. */
    public static DamagedOffsets of(RemoteLogs.Answer answer) {
        return answer.error() == ErrorCode.NONE || answer.found() < 0
                ? null
                : new DamagedOffsets(
                        answer.found(), answer.endOffset(), answer.error() == ErrorCode.KAFKA_STORAGE_ERROR);
    }

    /** The error tells whether the offsets are lost, or may still be repaired. */
    public RemoteLogs.Answer toAnswer() {
        ErrorCode error = lost ? ErrorCode.KAFKA_STORAGE_ERROR : ErrorCode.NOT_LEADER_OR_FOLLOWER;
        return new RemoteLogs.Answer(error, -1, -1, to, -1, from, null, () -> {});
    }

    /** One line for a client, without a full stop. */
    public String describe(TopicPartition partition) {
        String where = to - from > 1 ? "the offsets " + from + " to " + (to - 1) : "offset " + from;
        return "partition " + partition + " is damaged at " + where
                + (lost
                        ? ", and no good copy exists; `sluice cluster scrub` says how to continue"
                        : ", and is not repaired yet; try again");
    }
}
