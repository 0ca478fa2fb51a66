/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import io.sluice.actors.dispatch.Weighed;
import io.sluice.actors.replication.ReplicaState;
import io.sluice.actors.tier.TierStep;

/** What a partition tells itself. */
sealed interface PartitionEvent extends PartitionCommand {
    /** Try again to open the log, or to lead. */
    enum Recover implements PartitionEvent {
        INSTANCE
    }

    /** The log is open, or could not be opened. One of the two is null. */
    record Opened(PartitionStore store, Throwable failure) implements PartitionEvent {}

    /** The log is closed or deleted; {@code failure} is null if that went well. */
    record Closed(Throwable failure) implements PartitionEvent {}

    /** A disk thread gives the log back. Any number of appends may be stashed behind it. */
    record DiskWorkDone(Throwable failure) implements PartitionEvent, Weighed {
        @Override
        public boolean isLarge() {
            return true;
        }
    }

    /** The stored state no longer vouches for the log, unless there is a {@code failure}. */
    record LogForgotten(Throwable failure) implements PartitionEvent {}

    /** A replica state is on disk, or not. */
    record StatePersisted(ReplicaState state, Throwable failure) implements PartitionEvent {}

    /** A message to another replica, or a write, may have got lost. */
    enum Retry implements PartitionEvent {
        INSTANCE
    }

    /** There may still be no leader. */
    enum Seek implements PartitionEvent {
        INSTANCE
    }

    /** An answer that may cut the log or move its start comes again in this form. The delay is like one of the network. */
    record AnsweredForDisk(PartitionCommand.FetchAnswered fetched) implements PartitionEvent, DiskWork {}

    /** A snapshot of the leader's is here; {@code failure} says why not, or is null. */
    record SnapshotFetched(String failure) implements PartitionEvent {}

    /** Followers may not know the high watermark yet. */
    enum SpreadHighWatermark implements PartitionEvent {
        INSTANCE
    }

    /** Stands in the mailbox behind what waits to be appended: write it all. */
    enum Flush implements PartitionEvent {
        INSTANCE
    }

    /** Takes the place of a {@link Flush} whose write may wait for the disk. */
    enum FlushForDisk implements PartitionEvent, DiskWork {
        INSTANCE
    }

    /** More of the log is on disk, or a force has failed. */
    enum Forced implements PartitionEvent {
        INSTANCE
    }

    /** {@code flush.ms} is over since the first unforced write. */
    enum ForceDue implements PartitionEvent {
        INSTANCE
    }

    /** The oldest append that waits for its commit or its enrolment may have waited long enough. */
    enum ExpireCommits implements PartitionEvent {
        INSTANCE
    }

    /**
     * A transaction's coordinator has answered the leader of this epoch.
     *
     * @param isLarge whether the batches that wait for it have turned out to be too much work for a network thread
     */
    record Enrolled(int leaderEpoch, Enrolments.Question question, Enroller.Verdict verdict, boolean isLarge)
            implements PartitionEvent, Weighed {}

    /** An append of this producer has its verdict. Any number of appends may wait behind it. */
    record Validated(long producerId) implements PartitionEvent, Weighed {
        @Override
        public boolean isLarge() {
            return true;
        }
    }

    /** A {@link WritePause} is over. */
    enum Resume implements PartitionEvent, DiskWork {
        INSTANCE
    }

    /** A compaction has run. */
    record Compacted(PartitionStore.CompactionRun run, Throwable failure) implements PartitionEvent, DiskWork {}

    /** A step of tiering or of a repair has ended, or a pause is over. The completion may delete files. */
    record TierStepDone(TierStep.Completion completion) implements PartitionEvent, DiskWork {}

    /** Somebody waits to know whether this leader still leads. */
    enum ConfirmEpoch implements PartitionEvent {
        INSTANCE
    }

    /** The leader's service has stopped by itself. */
    record ServiceEnded(ActorRef<Void> service) implements PartitionEvent {}

    /** Start the leader's service again after it failed. */
    enum RestartService implements PartitionEvent {
        INSTANCE
    }

    /** Stands in the mailbox behind everything that was sent before the handle was closed: nobody waits for an answer any more. */
    enum Drained implements PartitionEvent {
        INSTANCE
    }
}
