/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.validation;

import io.sluice.actors.partition.AppendValidator;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.registry.store.NodeSchemas;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * Validates the appends of one partition. An id that this node does not know may just have been registered, so the append
 * waits until the node has caught up, and is checked again. Nothing is remembered about unknown ids.
 */
final class PartitionValidator implements AppendValidator {
    /** What all partitions of a node share. */
    record Shared(
            NodeSchemas schemas,
            Executor pool,
            int timeoutMs,
            LongAdder invalid,
            LongAdder waits,
            LongAdder undecided) {}

    private final Shared node;
    private final List<FieldRule> rules;
    private final boolean content;
    private CompletableFuture<?> lastTask = CompletableFuture.completedFuture(null);

    PartitionValidator(Shared node, List<FieldRule> rules, boolean content) {
        this.node = node;
        this.rules = rules;
        this.content = content;
    }

    @Override
    public CompletableFuture<Rejected> validate(Batches batches) {
        if (!content) {
            QuickCheck check = new QuickCheck(rules, node.schemas().image());
            Rejected rejected = batches.check(check);
            if (check.passed()) {
                return CompletableFuture.completedFuture(rejected);
            }
        }
        long deadlineNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(node.timeoutMs());
        return onPool(() -> checkFully(batches, deadlineNanos, false));
    }

    /** One task at a time, so that a busy partition takes turns with the others. */
    private synchronized CompletableFuture<Rejected> onPool(Supplier<CompletableFuture<Rejected>> task) {
        CompletableFuture<Void> turn = new CompletableFuture<>();
        CompletableFuture<Rejected> verdict = turn.thenCompose(now -> task.get());
        lastTask = lastTask.thenRunAsync(() -> turn.complete(null), node.pool());
        return verdict;
    }

    private CompletableFuture<Rejected> checkFully(Batches batches, long deadlineNanos, boolean caughtUp) {
        FullCheck check = new FullCheck(rules, content, node.schemas(), deadlineNanos);
        // Under overload, checks that begin just before their deadline would use all the CPU and end none.
        boolean isLate =
                !caughtUp && deadlineNanos - System.nanoTime() < TimeUnit.MILLISECONDS.toNanos(node.timeoutMs()) / 2;
        Rejected rejected = isLate ? null : batches.check(check);
        if (isLate || check.isExpired()) {
            return undecided("the validation would take more than " + node.timeoutMs() + " ms ("
                    + SchemaValidation.TIMEOUT + "); retry, or send smaller batches");
        }
        if (caughtUp || !check.missed()) {
            node.invalid().add(check.invalidRecords());
            return CompletableFuture.completedFuture(rejected);
        }
        node.waits().increment();
        return node.schemas()
                .catchUp()
                .copy()
                .completeOnTimeout(false, deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS)
                .thenCompose(done -> done
                        ? onPool(() -> checkFully(batches, deadlineNanos, true))
                        : undecided("a record has an unknown schema id, and the registry is not available; retry"));
    }

    private CompletableFuture<Rejected> undecided(String reason) {
        node.undecided().increment();
        return CompletableFuture.completedFuture(new Rejected(RETRY, "not written: " + reason));
    }
}
