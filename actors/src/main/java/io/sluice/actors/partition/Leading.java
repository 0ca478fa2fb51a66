/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.javadsl.ActorContext;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.OffsetOutOfRangeException;
import io.sluice.log.backup.PinnedLog;
import io.sluice.log.file.DiskFullException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Leads one epoch: appends, commits, wakes readers.
 *
 * <p>The first append of a run sends a Flush to the actor itself; it lands in the mailbox behind everything that waits there by then,
 * so all of that is prepared before one gathering write takes it. Under load batches grow by themselves, without load a record
 * waits for nothing.
 *
 * <p>Nobody knows of it before the first high watermark: until then a reader might see less than what was committed before.
 */
final class Leading implements Term {
    private static final ByteBuffer NO_COPIES = ByteBuffer.allocate(0);

    private final ActorContext<PartitionCommand> actor;
    private final PartitionContext node;
    private final PartitionSpec spec;
    private final PartitionStore store;
    private final ReadablePartition handle;
    private final LogUpkeep upkeep;
    private final Replication replication;
    private final InitialJump jump;
    private final Appends appends;
    private final TransactionGate transactions;
    private final ValidationGate validation;
    private final Readers readers;
    private final StandingQuestions questions = new StandingQuestions();

    /** Null while nothing is held back. */
    private WritePause pause;

    private boolean serves;
    private boolean flushSent;
    private boolean waitsForDisk;
    private boolean expiryRuns;

    Leading(
            ActorContext<PartitionCommand> actor,
            PartitionContext node,
            PartitionSpec spec,
            PartitionStore store,
            ReadablePartition handle,
            LogUpkeep upkeep,
            Replication replication) {
        this.actor = actor;
        this.node = node;
        this.spec = spec;
        this.store = store;
        this.handle = handle;
        this.upkeep = upkeep;
        this.replication = replication;
        jump = new InitialJump(store, spec.firstOffset(), node.clock());
        appends = new Appends(store, replication, handle, node.disk(), node.meters(), jump, handle.leaderEpoch());
        transactions = new TransactionGate(node, store, handle, appends);
        readers = new Readers(handle, node);
        validation = new ValidationGate(node, store, handle, this::onAppend);
        configure(upkeep.config());
    }

    private void serve() {
        serves = true;
        node.meters().leading.incrementAndGet();
        node.observer().leads(handle);
    }

    @Override
    public boolean servesAsLeader() {
        return serves;
    }

    @Override
    public void onMessage(PartitionCommand message) throws IOException {
        if (pause == null && jump.isDue()) {
            pause = new WritePause(handle, CompletableFuture.completedFuture(null)); // The jump forces the log.
        }
        if (pause == null || !pause.holds(message)) {
            dispatch(message);
        }
    }

    private void dispatch(PartitionCommand message) throws IOException {
        if (message instanceof PartitionCommand.Append append) {
            if (append.claim()) {
                validation.onAppend(append);
            }
        } else if (message instanceof PartitionEvent.Validated validated) {
            validation.onValidated(validated.producerId());
        } else if (message == PartitionEvent.Flush.INSTANCE) {
            flushSent = false;
            flush();
        } else if (message == PartitionEvent.FlushForDisk.INSTANCE) {
            waitsForDisk = false;
            settle();
        } else if (message instanceof PartitionEvent.Enrolled answer) {
            transactions.onEnrolled(answer);
            flushSoon();
        } else if (message == PartitionEvent.ExpireCommits.INSTANCE) {
            onExpireCommits();
        } else if (message instanceof PartitionCommand.DeleteRecords delete) {
            onDeleteRecords(delete);
        } else if (message instanceof PartitionCommand.DescribeProducers describe) {
            ReadablePartition.answer(describe.reply(), store.producers());
        } else if (message instanceof PartitionCommand.ConfirmLeads question) {
            if (questions.add(question.reply())) {
                replication.confirmEpoch();
            }
        } else if (message == PartitionEvent.ConfirmEpoch.INSTANCE) {
            replication.confirmEpoch();
        } else if (message instanceof PartitionCommand.Pin pin) {
            onPin(pin);
        } else if (message == PartitionEvent.Resume.INSTANCE) {
            resume();
        } else {
            readers.onMessage(message);
        }
    }

    private void onAppend(PartitionCommand.Append append) throws IOException {
        if (append.enrolment != null) {
            transactions.onBatch(append);
            if (transactions.anyWaiting()) {
                expireLater();
            }
        } else if (append.marker != null) {
            transactions.onMarker(append);
        } else {
            appends.gather(append, false);
        }
        flushSoon();
    }

    private void onPin(PartitionCommand.Pin pin) throws IOException {
        try {
            resume();
            settle();
        } catch (IOException | RuntimeException | Error failure) {
            handle.refuse(pin);
            throw failure;
        }
        CompletableFuture<PinnedLog> reply = pin.reply().take();
        if (reply == null) {
            return;
        } else if (pause != null) {
            reply.completeExceptionally(new IOException(spec.partition() + " is paused for another backup"));
            return;
        }
        try {
            PinnedLog pinned = store.pin(pin.folder(), pin.earlier());
            pause = pin.resume().isDone() ? null : new WritePause(handle, pin.resume());
            reply.complete(pinned);
        } catch (IOException | RuntimeException | Error failure) {
            reply.completeExceptionally(new IOException(
                    "could not pin the log of " + spec.partition() + ": " + Phase.describe(failure), failure));
        }
    }

    private void resume() throws IOException {
        if (pause == null || !pause.isOver()) {
            return;
        }
        WritePause ended = pause;
        pause = null;
        try {
            for (PartitionCommand held = ended.poll(); held != null; held = ended.poll()) {
                dispatch(held);
            }
        } finally {
            // If the log has failed, nothing else knows of the remaining ones.
            ended.refuseAll();
        }
    }

    private void flushSoon() throws IOException {
        if (appends.isEmpty()) {
            return;
        }
        if (appends.isFull()) {
            flush();
        } else if (!flushSent) {
            flushSent = true;
            actor.getSelf().tell(PartitionEvent.Flush.INSTANCE);
        }
    }

    private void flush() throws IOException {
        if (appends.isEmpty() || !store.writeMayForce(NO_COPIES)) {
            settle();
        } else if (!waitsForDisk) {
            waitsForDisk = true;
            actor.getSelf().tell(PartitionEvent.FlushForDisk.INSTANCE);
        }
    }

    /** Writes what was gathered. */
    @Override
    public void settle() throws IOException {
        if (appends.isEmpty()) {
            return;
        }
        boolean wasFull = appends.wasDiskFull();
        try {
            appends.write();
        } catch (DiskFullException full) {
            transactions.discarded();
            if (!wasFull) {
                appends.diskIsFull();
                Partition.LOG.error(
                        "{}: the disk is full; producers get a retriable error until there is free space",
                        spec.partition());
            }
            return;
        }
        if (wasFull) {
            Partition.LOG.info("{}: the disk has free space again; accepting records", spec.partition());
        }
        transactions.written();
        upkeep.written();
        appends.written(node.clock().millis());
        replication.appended();
        logChanged();
        appends.answer(store.view().highWatermark());
        if (appends.anyUncommitted()) {
            expireLater();
        }
    }

    @Override
    public void forced() throws IOException {
        appends.answerForced();
    }

    @Override
    public void highWatermark(long offset) {
        store.advanceHighWatermark(offset);
        if (!serves) {
            handle.publish(store.view());
            serve();
        }
        logChanged();
        appends.answerCommitted(offset);
    }

    @Override
    public void logChanged() {
        readers.publish(store.view());
    }

    @Override
    public void configure(LogConfig config) {
        handle.configure(config.compression());
        validation.configure(config);
    }

    void epochStands() {
        if (questions.answer()) {
            actor.getSelf().tell(PartitionEvent.ConfirmEpoch.INSTANCE);
        }
    }

    private void expireLater() {
        if (!expiryRuns) {
            expiryRuns = true;
            actor.scheduleOnce(Duration.ofSeconds(1), actor.getSelf(), PartitionEvent.ExpireCommits.INSTANCE);
        }
    }

    private void onExpireCommits() {
        expiryRuns = false;
        transactions.expire(node.clock().millis());
        appends.expire(node.clock().millis());
        if (appends.anyUncommitted() || transactions.anyWaiting()) {
            expireLater();
        }
    }

    private void onDeleteRecords(PartitionCommand.DeleteRecords delete) throws IOException {
        PartitionHandle.DeleteRecordsReply reply = delete.reply().take();
        if (reply == null) {
            return;
        }
        settle();
        long before = delete.beforeOffset() == -1 ? readers.view().highWatermark() : delete.beforeOffset();
        try {
            long logStart = store.deleteRecordsBefore(before);
            logChanged();
            replication.startMoved();
            reply.onDeleted(ErrorCode.NONE, logStart);
        } catch (DiskFullException full) {
            Partition.LOG.error("{}: can't delete records: the disk and its reserve are full", spec.partition());
            logChanged();
            reply.onDeleted(ErrorCode.KAFKA_STORAGE_ERROR, -1);
        } catch (OffsetOutOfRangeException beyond) {
            reply.onDeleted(ErrorCode.OFFSET_OUT_OF_RANGE, -1);
        } catch (IOException | RuntimeException | Error failure) {
            reply.onDeleted(ErrorCode.KAFKA_STORAGE_ERROR, -1);
            throw failure;
        }
    }

    @Override
    public void end(Throwable failure) {
        handle.close();
        if (serves) {
            serves = false;
            node.meters().leading.decrementAndGet();
            node.observer().resigned(handle);
        }
        appends.refuseAll(failure);
        transactions.end();
        validation.end();
        if (pause != null) {
            pause.refuseAll();
        }
        readers.end();
        questions.end();
    }
}
