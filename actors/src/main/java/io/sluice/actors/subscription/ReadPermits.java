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

    /** The place of one read. */
    static final class Permit {
        final CompletableFuture<Void> granted = new CompletableFuture<>();
    }

    private final Set<Permit> waiting = new LinkedHashSet<>();
    private int free = MAX_READS;

    /** The longest waiter is granted first. Pass the result to {@link #release} once. */
    synchronized Permit acquire() {
        Permit permit = new Permit();
        if (free > 0) {
            free--;
            permit.granted.complete(null);
        } else {
            waiting.add(permit);
        }
        return permit;
    }

    void release(Permit permit) {
        next(permit).ifPresent(next -> next.granted.complete(null));
    }

    private synchronized Optional<Permit> next(Permit released) {
        if (waiting.remove(released)) {
            return Optional.empty();
        }
        Optional<Permit> next = waiting.stream().findFirst();
        next.ifPresentOrElse(waiting::remove, () -> free++);
        return next;
    }
}
