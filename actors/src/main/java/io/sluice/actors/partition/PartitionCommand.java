/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.dispatch.Weighed;
import io.sluice.actors.repair.GiveUpResult;
import io.sluice.actors.repair.RepairAnswer;
import io.sluice.actors.repair.RepairRequest;
import io.sluice.actors.replication.FetchReply;
import io.sluice.actors.replication.ReplicaCore;
import io.sluice.actors.replication.ReplicaMessage;
import io.sluice.actors.replication.ReplicaSet;
import io.sluice.log.AppendOrigin;
import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.repair.SegmentCheck;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** What a {@link Partition} is told. */
public sealed interface PartitionCommand
        permits PartitionCommand.Campaign,
                PartitionCommand.Nominate,
                PartitionCommand.Withdraw,
                PartitionCommand.HandOver,
                PartitionCommand.ChangeSet,
                PartitionCommand.SetConfirmed,
                PartitionCommand.LeaderKnown,
                PartitionCommand.BrokerGone,
                PartitionCommand.FromReplica,
                PartitionCommand.FetchFromReplica,
                PartitionCommand.FetchAnswered,
                PartitionCommand.FetchInterrupted,
                PartitionCommand.Configure,
                PartitionCommand.Delete,
                PartitionCommand.Stop,
                PartitionCommand.Maintain,
                PartitionCommand.Compact,
                PartitionCommand.FreeDisk,
                PartitionCommand.Append,
                PartitionCommand.Await,
                PartitionCommand.Cancel,
                PartitionCommand.DeleteRecords,
                PartitionCommand.DescribeProducers,
                PartitionCommand.DescribeReplicas,
                PartitionCommand.DescribeStanding,
                PartitionCommand.ConfirmLeads,
                PartitionCommand.Pin,
                PartitionCommand.Repair,
                PartitionEvent {
    /** Sharding has chosen this replica: try to lead, and again whenever another has taken over, until {@link Withdraw}. */
    enum Campaign implements PartitionCommand {
        INSTANCE
    }

    /**
     * Sharding has chosen this replica, but it is another one's turn. Whenever nobody leads, ask that one, and campaign if
     * it does not take over. Holds until {@link Campaign} or {@link Withdraw}.
     */
    record Nominate(int broker) implements PartitionCommand {}

    /** Sharding chooses another replica: don't try to lead again. Who leads goes on until that one asks for promises. */
    enum Withdraw implements PartitionCommand {
        INSTANCE
    }

    /**
     * This broker is about to stop: have another replica lead.
     *
     * @param order broker ids that live, the one that sharding would choose first
     */
    record HandOver(List<Integer> order) implements PartitionCommand, DiskWork {}

    /** The metadata has a newer replica set. */
    record ChangeSet(ReplicaSet set) implements PartitionCommand, DiskWork {}

    /**
     * The metadata has no newer replica set than the one that the candidate of {@code epoch} knows.
     *
     * @param jump the number of the {@link LossJump}; 0 if the offsets stay
     */
    record SetConfirmed(int epoch, int jump) implements PartitionCommand, DiskWork {}

    /** A broker is said to lead an epoch. It may be over by now. */
    record LeaderKnown(int broker, int epoch) implements PartitionCommand {}

    /** A broker has left the cluster. */
    record BrokerGone(int broker) implements PartitionCommand {}

    /** A control message of another replica. */
    record FromReplica(int from, ReplicaMessage message) implements PartitionCommand {}

    /** Another replica's fetch. */
    record FetchFromReplica(int from, ReplicaMessage.Fetch fetch, FetchReply reply) implements PartitionCommand {}

    /**
     * The answer to the own fetch.
     *
     * @param records what came with it; null for nothing
     * @param release to be run once the bytes are used
     */
    record FetchAnswered(int from, ReplicaMessage.Answer answer, ByteBuffer records, Runnable release)
            implements PartitionCommand {}

    /** The own fetch, or its answer, may have got lost with its connection to {@code broker}. */
    record FetchInterrupted(int broker) implements PartitionCommand {}

    /** The topic's configuration has changed. */
    record Configure(LogConfig config) implements PartitionCommand, DiskWork {}

    /**
     * Answer who waits, remove the files, stop.
     *
     * @param topicGone the topic is deleted; else only this replica, which may come back, and must know then that it has been
     */
    record Delete(Runnable done, boolean topicGone) implements PartitionCommand, DiskWork {
        /** The topic is deleted. */
        public Delete(Runnable done) {
            this(done, true);
        }

        /** The same, which also does what an earlier one wants done; null if there is none. */
        Delete after(Delete earlier) {
            return earlier == null
                    ? this
                    : new Delete(
                            () -> {
                                earlier.done().run();
                                done.run();
                            },
                            topicGone || earlier.topicGone);
        }

        @Override
        public String toString() {
            return "Delete";
        }
    }

    /** Close cleanly and stop. */
    enum Stop implements PartitionCommand, DiskWork {
        INSTANCE
    }

    /** Time to look at retention, rolling and expiry. */
    enum Maintain implements PartitionCommand, DiskWork {
        INSTANCE
    }

    /** Time to look whether there is enough to compact. */
    enum Compact implements PartitionCommand, DiskWork {
        INSTANCE
    }

    /**
     * The disk fills up: delete the segments below an offset as far as they are in the object store, whatever the local retention.
     *
     * @param roll also complete the active segment, so that it can be uploaded
     */
    record FreeDisk(long beforeOffset, boolean roll) implements PartitionCommand, DiskWork {}

    /** Batches or a marker to write. A class, not a record: it is claimed once, by the actor or by a caller who sees that the actor stops. */
    final class Append implements PartitionCommand, Weighed {
        private static final VarHandle CLAIMED;

        static {
            try {
                CLAIMED = MethodHandles.lookup().findVarHandle(Append.class, "claimed", boolean.class);
            } catch (ReflectiveOperationException impossible) {
                throw new ExceptionInInitializerError(impossible);
            }
        }

        final ByteBuffer batches;
        final short acks;
        final int timeoutMs;
        final AppendReply reply;
        final int bytes;

        /** Null unless this is a client's transactional batch. */
        final Enrolment enrolment;

        /** Null unless this is a marker; then there are no batches. */
        final TransactionMarker marker;

        /** See {@link AppendWork}. Set before the append is sent. */
        long work;

        /** The {@link ValidationGate} may change it. */
        AppendOrigin origin;

        @SuppressWarnings("UnusedVariable") // through the VarHandle
        private volatile boolean claimed;

        Append(ByteBuffer batches, AppendOrigin origin, short acks, int timeoutMs, AppendReply reply) {
            this(batches, origin, acks, timeoutMs, reply, null, null);
        }

        Append(ByteBuffer batch, Enrolment enrolment, short acks, int timeoutMs, AppendReply reply) {
            this(batch, AppendOrigin.CLIENT, acks, timeoutMs, reply, enrolment, null);
        }

        Append(TransactionMarker marker, int timeoutMs, AppendReply reply) {
            this(ByteBuffer.allocate(0), AppendOrigin.COORDINATOR, Appends.ALL, timeoutMs, reply, null, marker);
        }

        private Append(
                ByteBuffer batches,
                AppendOrigin origin,
                short acks,
                int timeoutMs,
                AppendReply reply,
                Enrolment enrolment,
                TransactionMarker marker) {
            this.batches = batches;
            this.origin = origin;
            this.acks = acks;
            this.timeoutMs = timeoutMs;
            this.reply = reply;
            this.bytes = batches.remaining();
            this.enrolment = enrolment;
            this.marker = marker;
        }

        @Override
        public boolean isLarge() {
            return work > AppendWork.CALLER_MAX;
        }

        /** Whoever gets true answers the append. */
        boolean claim() {
            return CLAIMED.compareAndSet(this, false, true);
        }
    }

    /** See {@link PartitionHandle#await}. */
    record Await(DataWaiter waiter, long offset, LogView.Bound bound) implements PartitionCommand {}

    /** See {@link PartitionHandle#cancel}. */
    record Cancel(DataWaiter waiter) implements PartitionCommand {}

    /** See {@link PartitionHandle#deleteRecords}. */
    record DeleteRecords(long beforeOffset, Once<PartitionHandle.DeleteRecordsReply> reply)
            implements PartitionCommand, DiskWork {}

    /** See {@link PartitionHandle#describeProducers}. */
    record DescribeProducers(Once<Consumer<List<PartitionHandle.ProducerInfo>>> reply) implements PartitionCommand {}

    /** See {@link PartitionHandle#describeReplicas}. */
    record DescribeReplicas(Once<Consumer<ReplicaStatus>> reply) implements PartitionCommand {}

    /** Replicas are missing: on whom can this one count? Answered by whoever leads or tries to, by nobody else. */
    record DescribeStanding(Consumer<ReplicaCore.Standing> reply) implements PartitionCommand {}

    /** See {@link PartitionHandle#confirmLeads}. */
    record ConfirmLeads(Once<Consumer<Boolean>> reply) implements PartitionCommand {}

    /** See {@link PartitionHandle#pin}. */
    record Pin(Path folder, PinnedLog earlier, CompletableFuture<?> resume, Once<CompletableFuture<PinnedLog>> reply)
            implements PartitionCommand, DiskWork {}

    /** A command about damage. A replica takes it in every role. */
    sealed interface Repair extends PartitionCommand, DiskWork {
        /** Answers it while the log is not open. */
        default void dismiss() {}
    }

    /** See {@link PartitionHandle#suspect}. */
    record Suspect(long offset) implements Repair {}

    /**
     * Plans the check of the segment at an offset. The sender runs it, and returns it with {@link RecordCheck}.
     *
     * @param reply gets null at the end of the log
     * @param notOpen runs instead of the reply if the log is not open
     */
    record PlanCheck(long offset, Consumer<SegmentCheck> reply, Runnable notOpen) implements Repair {
        @Override
        public void dismiss() {
            notOpen.run();
        }
    }

    /** @param recorded gets true when the findings are published, or false if the segment must be checked again */
    record RecordCheck(SegmentCheck check, Consumer<Boolean> recorded) implements Repair {
        @Override
        public void dismiss() {
            recorded.accept(false);
        }
    }

    /** Ask for copies again, without waiting for the end of the pause. */
    enum RepairNow implements Repair {
        INSTANCE
    }

    /** Give up the damaged offsets in [from, to) of which no copy can be found. */
    record GiveUp(long from, long to, Consumer<GiveUpResult> reply) implements Repair {
        @Override
        public void dismiss() {
            reply.accept(GiveUpResult.refused("the replica's log is not open"));
        }
    }

    /** The request of another replica. */
    record ServeRepair(RepairRequest request, Consumer<RepairAnswer> reply) implements Repair {
        @Override
        public void dismiss() {
            reply.accept(RepairAnswer.Unknown.BUSY);
        }
    }
}
