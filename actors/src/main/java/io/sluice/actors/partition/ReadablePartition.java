/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.actors.partition.PartitionHandle.ProducerInfo;
import io.sluice.actors.repair.RepairStatus;
import io.sluice.actors.repair.Repairs;
import io.sluice.actors.tier.Tiering;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogView;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.batch.Compression;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The published face of one term of a replica, as leader or as follower: lives as long as it, and refuses everything afterwards. A
 * follower's takes no appends.
 *
 * <p>No message is lost when the term ends: the actor closes this handle first, and answers all that comes later by refusing it. A
 * caller that sends when the actor is gone sees the closed handle after its send, and takes its own message back; message and actor
 * agree by a claim on the message who answers.
 */
final class ReadablePartition implements PartitionHandle, Tiering.Leader {
    /** How long a marker waits for its commit. After that its sender retries. */
    private static final int MARKER_TIMEOUT_MS = 20_000;

    static final AppendResult NOT_LEADER = new AppendResult.Rejected(
            ErrorCode.NOT_LEADER_OR_FOLLOWER, "this broker is not the leader of the partition");

    private final TopicPartition partition;
    private final int leaderEpoch;
    private final ActorRef<PartitionCommand> actor;
    private final MailboxBudget budget;
    private final boolean leads;
    private final TopicTraffic traffic;
    private final FetchedOffsets fetched = new FetchedOffsets();
    private volatile LogView view;
    private volatile Repairs repairs;
    private volatile InSync inSync = InSync.UNKNOWN;
    private volatile boolean caughtUp;
    private volatile boolean closed;
    private volatile Compression compression;

    ReadablePartition(
            TopicPartition partition,
            int leaderEpoch,
            ActorRef<PartitionCommand> actor,
            MailboxBudget budget,
            boolean leads,
            TopicTraffic traffic,
            LogView view) {
        this.partition = partition;
        this.leaderEpoch = leaderEpoch;
        this.actor = actor;
        this.budget = budget;
        this.leads = leads;
        this.traffic = traffic;
        this.view = view;
    }

    @Override
    public TopicPartition partition() {
        return partition;
    }

    @Override
    public int leaderEpoch() {
        return leaderEpoch;
    }

    @Override
    public boolean leads() {
        return leads;
    }

    @Override
    public LogView view() {
        return view;
    }

    @Override
    public void suspect(long offset) {
        repairs.suspect(offset);
    }

    @Override
    public RepairStatus repairStatus() {
        return repairs.status();
    }

    /** Called before the handle is published. */
    ReadablePartition repairedBy(Repairs ofReplica) {
        repairs = ofReplica;
        return this;
    }

    @Override
    public void sent(int bytes) {
        traffic.readBytes.add(bytes);
    }

    /** The appends are in the log. */
    void appended(long records, long bytes) {
        traffic.appendedRecords.add(records);
        traffic.appendedBytes.add(bytes);
    }

    @Override
    public void append(ByteBuffer batches, AppendOrigin origin, short acks, int timeoutMs, AppendReply reply) {
        submit(new PartitionCommand.Append(batches, origin, acks, timeoutMs, reply));
    }

    @Override
    public void append(ByteBuffer batch, Enrolment enrolment, short acks, int timeoutMs, AppendReply reply) {
        submit(new PartitionCommand.Append(batch, enrolment, acks, timeoutMs, reply));
    }

    @Override
    public void endTransaction(TransactionMarker marker, AppendReply reply) {
        submit(new PartitionCommand.Append(marker, MARKER_TIMEOUT_MS, reply));
    }

    private void submit(PartitionCommand.Append append) {
        if (closed || !leads) {
            append.reply.onAppended(NOT_LEADER);
            return;
        }
        // A marker needs no budget: the batches that have used it up may be waiting for this marker.
        if (append.marker == null && !budget.tryTake(append.bytes)) {
            append.reply.onAppended(new AppendResult.Rejected(
                    ErrorCode.NOT_ENOUGH_REPLICAS,
                    "too many bytes are waiting to be written to " + partition
                            + " (sluice.partition.mailbox.max.bytes, sluice.inflight.max.bytes): retry"));
            return;
        }
        append.work = AppendWork.of(append.batches, compression);
        send(append, append.isLarge());
        if (closed && append.claim()) {
            answer(append, NOT_LEADER);
        }
    }

    /** Sends a message that causes a write. The calling thread may do a small write itself. */
    void send(PartitionCommand message, boolean large) {
        PartitionCaller.send(!large, () -> actor.tell(message));
    }

    @Override
    public void await(DataWaiter waiter, long offset, LogView.Bound bound) {
        if (closed || view.end(bound) > offset) {
            waiter.dataAvailable(partition);
            return;
        }
        PartitionCaller.send(leads, () -> actor.tell(new PartitionCommand.Await(waiter, offset, bound)));
        if (closed) {
            waiter.dataAvailable(partition);
        }
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void cancel(DataWaiter waiter) {
        if (!closed) {
            actor.tell(new PartitionCommand.Cancel(waiter));
        }
    }

    @Override
    public void deleteRecords(long beforeOffset, DeleteRecordsReply reply) {
        Once<DeleteRecordsReply> once = new Once<>(reply);
        if (!closed) {
            actor.tell(new PartitionCommand.DeleteRecords(beforeOffset, once));
        }
        if (closed) {
            refuse(once);
        }
    }

    @Override
    public void describeProducers(Consumer<List<ProducerInfo>> reply) {
        Once<Consumer<List<ProducerInfo>>> once = new Once<>(reply);
        if (!closed) {
            actor.tell(new PartitionCommand.DescribeProducers(once));
        }
        if (closed) {
            answer(once, List.of());
        }
    }

    @Override
    public boolean hasCaughtUp() {
        return caughtUp;
    }

    void caughtUp(boolean now) {
        caughtUp = now;
    }

    @Override
    public InSync inSync() {
        return inSync;
    }

    @Override
    public long fetchedBy(int broker) {
        return fetched.of(broker);
    }

    @Override
    public void describeReplicas(Consumer<ReplicaStatus> reply) {
        Once<Consumer<ReplicaStatus>> once = new Once<>(reply);
        if (!closed && leads) {
            actor.tell(new PartitionCommand.DescribeReplicas(once));
        }
        if (closed || !leads) {
            describe(once, null);
        }
    }

    @Override
    public void confirmLeads(Consumer<Boolean> reply) {
        Once<Consumer<Boolean>> once = new Once<>(reply);
        if (!closed && leads) {
            actor.tell(new PartitionCommand.ConfirmLeads(once));
        }
        if (closed || !leads) {
            confirm(once, false);
        }
    }

    @Override
    public CompletableFuture<PinnedLog> pin(Path folder, PinnedLog earlier, CompletableFuture<?> resume) {
        CompletableFuture<PinnedLog> pinned = new CompletableFuture<>();
        PartitionCommand.Pin command = new PartitionCommand.Pin(folder, earlier, resume, new Once<>(pinned));
        if (!closed && leads) {
            actor.tell(command);
        }
        if (closed || !leads) {
            refuse(command);
        }
        return pinned;
    }

    @Override
    public String toString() {
        return (leads ? "leader of " : "follower of ") + partition + " in epoch " + leaderEpoch
                + (closed ? " (closed)" : "");
    }

    void publish(InSync known) {
        inSync = known;
    }

    /** A follower of this leader has fetched. */
    void fetched(int broker, long offset) {
        fetched.fetched(broker, offset);
    }

    void publish(LogView newView) {
        view = newView;
    }

    /**
     * @param stored the codec of the topic; null if it keeps the producer's
     */
    void configure(Compression stored) {
        compression = stored;
    }

    /** From now on every caller is refused. */
    void close() {
        closed = true;
    }

    /** Answers a claimed append. */
    void answer(PartitionCommand.Append append, AppendResult result) {
        budget.giveBack(append.bytes);
        append.reply.onAppended(result);
    }

    void refuseClaimed(PartitionCommand.Append append) {
        answer(append, NOT_LEADER);
    }

    /** Refuses whatever was sent before its sender could see that this handle is closed. */
    void refuse(PartitionCommand message) {
        if (message instanceof PartitionCommand.Append append) {
            if (append.claim()) {
                refuseClaimed(append);
            }
        } else if (message instanceof PartitionCommand.Await await) {
            await.waiter().dataAvailable(partition);
        } else if (message instanceof PartitionCommand.DeleteRecords delete) {
            refuse(delete.reply());
        } else if (message instanceof PartitionCommand.DescribeProducers describe) {
            answer(describe.reply(), List.of());
        } else if (message instanceof PartitionCommand.DescribeReplicas describe) {
            describe(describe.reply(), null);
        } else if (message instanceof PartitionCommand.ConfirmLeads question) {
            confirm(question.reply(), false);
        } else if (message instanceof PartitionCommand.Pin pin) {
            CompletableFuture<PinnedLog> reply = pin.reply().take();
            if (reply != null) {
                reply.completeExceptionally(new IOException("the leader of " + partition + " has changed"));
            }
        }
    }

    static void confirm(Once<Consumer<Boolean>> once, boolean leads) {
        Consumer<Boolean> reply = once.take();
        if (reply != null) {
            reply.accept(leads);
        }
    }

    static void describe(Once<Consumer<ReplicaStatus>> once, ReplicaStatus status) {
        Consumer<ReplicaStatus> reply = once.take();
        if (reply != null) {
            reply.accept(status);
        }
    }

    static void refuse(Once<DeleteRecordsReply> once) {
        DeleteRecordsReply reply = once.take();
        if (reply != null) {
            reply.onDeleted(ErrorCode.NOT_LEADER_OR_FOLLOWER, -1);
        }
    }

    static void answer(Once<Consumer<List<ProducerInfo>>> once, List<ProducerInfo> producers) {
        Consumer<List<ProducerInfo>> reply = once.take();
        if (reply != null) {
            reply.accept(producers);
        }
    }
}
