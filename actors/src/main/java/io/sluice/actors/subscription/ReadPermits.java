/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * Bounds the reads of backlogs that have begun, and that their subscriptions have not taken yet. Nobody knows their size
 * before, and a busy node would pile them up in its mailboxes. Thread-safe.
 */
public final class ReadPermits {
    private static final int MAX_READS = 32;
    private static final int MIN_READS = 4;

    /** A read is assumed to bring a batch of 1 MB, and reads may take a third of the memory for waiting batches. */
    private static final int BYTES_PER_READ = 3 << 20;

    /** The place of one read. */
    public static final class Permit {
        public final CompletableFuture<Void> granted = new CompletableFuture<>();
    }

    private final Set<Permit> waiting = new LinkedHashSet<>();
    private final LongSupplier waitingLimit;
    private int running;

    ReadPermits(LongSupplier waitingLimit) {
        this.waitingLimit = waitingLimit;
    }

    private int limit() {
        return Math.clamp(waitingLimit.getAsLong() / BYTES_PER_READ, MIN_READS, MAX_READS);
    }

    /** The longest waiter is granted first. Pass the result to {@link #release} once. */
    public synchronized Permit acquire() {
        Permit permit = new Permit();
        if (running < limit()) {
            running++;
            permit.granted.complete(null);
        } else {
            waiting.add(permit);
        }
        return permit;
    }

    public void release(Permit permit) {
        next(permit).ifPresent(next -> next.granted.complete(null));
    }

    private synchronized Optional<Permit> next(Permit released) {
        if (waiting.remove(released)) {
            return Optional.empty();
        }
        Optional<Permit> next =
                running > limit() ? Optional.empty() : waiting.stream().findFirst();
        next.ifPresentOrElse(waiting::remove, () -> running--);
        return next;
    }
}
