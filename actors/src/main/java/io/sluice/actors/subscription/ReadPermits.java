/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Bounds the reads of backlogs that have begun, and that their subscriptions have not taken yet. Nobody knows their size
 * before, and a busy node would pile them up in its mailboxes. Thread-safe.
 */
final class ReadPermits {
    private static final int MAX_READS = 32;

    private final Set<CompletableFuture<Void>> waiting = new LinkedHashSet<>();
    private int free = MAX_READS;

    /** Completes when the read may begin, the longest waiter first. Pass it to {@link #release} once. */
    synchronized CompletableFuture<Void> acquire() {
        CompletableFuture<Void> permit = new CompletableFuture<>();
        if (free > 0) {
            free--;
            permit.complete(null);
        } else {
            waiting.add(permit);
        }
        return permit;
    }

    void release(CompletableFuture<Void> permit) {
        next(permit).ifPresent(next -> next.complete(null));
    }

    private synchronized Optional<CompletableFuture<Void>> next(CompletableFuture<Void> released) {
        if (waiting.remove(released)) {
            return Optional.empty();
        }
        Optional<CompletableFuture<Void>> next = waiting.stream().findFirst();
        next.ifPresentOrElse(waiting::remove, () -> free++);
        return next;
    }
}
