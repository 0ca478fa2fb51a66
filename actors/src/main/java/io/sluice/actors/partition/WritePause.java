/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;

/**
 * Holds back, in their order, the messages that make a leader's log grow, while a backup takes its cut, or until a
 * disk thread has the log. An append keeps its share of the {@link MailboxBudget}.
 * Reads, replication and commits go on.
 *
 * <p>This class is not thread-safe: its partition's actor owns it.
 */
final class WritePause {
    private final ReadablePartition handle;
    private final CompletableFuture<?> resume;
    private final Queue<PartitionCommand> held = new ArrayDeque<>();

    WritePause(ReadablePartition handle, CompletableFuture<?> resume) {
        this.handle = handle;
        this.resume = resume;
    }

    /** Whether the message now waits here for {@link PartitionEvent.Resume}. */
    boolean holds(PartitionCommand message) {
        if (!(message instanceof PartitionCommand.Append
                || message instanceof PartitionEvent.Validated
                || message instanceof PartitionEvent.Enrolled)) {
            return false;
        }
        // Idle partitions are not woken, so that the busy ones do not resume behind thousands of them.
        if (held.isEmpty()) {
            var unused = resume.whenComplete((result, failure) -> handle.send(PartitionEvent.Resume.INSTANCE, true));
        }
        held.add(message);
        return true;
    }

    boolean isOver() {
        return resume.isDone();
    }

    /** Takes the oldest message; null if there is none. */
    PartitionCommand poll() {
        return held.poll();
    }

    void refuseAll() {
        held.forEach(handle::refuse);
        held.clear();
    }
}
