/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.partition.PartitionCommand.Append;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Applies an {@link AppendValidator} before anything else sees a client's batches. An append whose verdict takes time
 * waits here with its share of the {@link MailboxBudget}. Later appends of its producer wait behind it, and other
 * producers pass it. All producers without an id count as one.
 *
 * <p>This class is not thread-safe: its partition's actor owns it.
 */
final class ValidationGate {
    /** Takes the appends that have passed. */
    @FunctionalInterface
    interface Next {
        void accept(Append append) throws IOException;
    }

    private record Waiting(Append append, CompletableFuture<Rejected> verdict) {}

    private final PartitionContext node;
    private final PartitionStore store;
    private final ReadablePartition handle;
    private final Next next;
    private final Map<Long, Queue<Waiting>> waitingByProducer = new HashMap<>();
    private AppendValidator validator;
    private LogConfig config;

    ValidationGate(PartitionContext node, PartitionStore store, ReadablePartition handle, Next next) {
        this.node = node;
        this.store = store;
        this.handle = handle;
        this.next = next;
    }

    void configure(LogConfig changed) {
        config = changed;
        validator = node.services().validator(handle.partition()).orElse(null);
    }

    void onAppend(Append append) throws IOException {
        if ((validator == null && waitingByProducer.isEmpty()) || append.origin != AppendOrigin.CLIENT) {
            next.accept(append);
            return;
        }
        long producerId = append.bytes < BatchHeader.SIZE
                ? BatchHeader.NO_PRODUCER_ID
                : BatchHeader.producerId(append.batches, append.batches.position());
        Waiting waiting = new Waiting(append, validate(append));
        if (waiting.verdict().isDone() && !waitingByProducer.containsKey(producerId)) {
            release(waiting);
        } else {
            waitingByProducer
                    .computeIfAbsent(producerId, id -> new ArrayDeque<>())
                    .add(waiting);
            var unused = waiting.verdict().thenRun(() -> handle.send(new PartitionEvent.Validated(producerId), true));
        }
    }

    private CompletableFuture<Rejected> validate(Append append) {
        if (validator == null) {
            return CompletableFuture.completedFuture(null);
        }
        LogConfig settings = config;
        append.origin = AppendOrigin.VALIDATED_CLIENT;
        // Inside a stage, so that the append is also answered if the validator throws.
        return CompletableFuture.completedFuture(validator)
                .thenCompose(own -> own.validate(records -> store.validate(append.batches, settings, records)))
                .exceptionally(failure -> new Rejected(
                        ErrorCode.UNKNOWN_SERVER_ERROR, "could not validate the records: " + Phase.describe(failure)));
    }

    void onValidated(long producerId) throws IOException {
        Queue<Waiting> waiting = waitingByProducer.get(producerId);
        if (waiting == null) {
            return;
        }
        while (!waiting.isEmpty() && waiting.peek().verdict().isDone()) {
            release(waiting.poll());
        }
        if (waiting.isEmpty()) {
            waitingByProducer.remove(producerId);
        }
    }

    private void release(Waiting waiting) throws IOException {
        Rejected rejected = waiting.verdict().join();
        if (rejected == null) {
            next.accept(waiting.append());
            return;
        }
        if (rejected.error() == AppendValidator.RETRY) {
            store.expectRetry(waiting.append().batches);
        }
        node.meters().rejectedAppends.increment();
        handle.answer(waiting.append(), rejected);
    }

    /** The leadership is over. An answer frees the buffer, so it must wait for the validator. */
    void end() {
        for (Queue<Waiting> ofProducer : waitingByProducer.values()) {
            for (Waiting waiting : ofProducer) {
                var unused = waiting.verdict().thenRun(() -> handle.refuseClaimed(waiting.append()));
            }
            ofProducer.clear();
        }
        waitingByProducer.clear();
    }
}
