/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.Positions;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Decides when a client is told, once, that it was sent everything up to the ends of its partitions. Not thread-safe. */
public final class CatchUp {
    private boolean pending;

    /** The ends that are not reached yet; null while they are unknown, and after the client was told. */
    private Map<PartitionName, Long> remaining;

    /** The partitions that had an event before the ends were known. */
    private final Set<PartitionName> read = new HashSet<>();

    /** @param wanted whether the client has asked to be told */
    public CatchUp(boolean wanted) {
        this.pending = wanted;
    }

    /** Whether the client still waits to be told. */
    public boolean isPending() {
        return pending;
    }

    /**
     * A start beyond the end counts only once an event confirms it. The log may have become shorter, and then the
     * subscription fails or reads it again.
     *
     * @param sent may lack a partition that was just added to its topic
     */
    public void endsAt(Positions ends, Positions sent) {
        if (pending) {
            remaining = new HashMap<>(ends.offsets());
            ends.offsets().forEach((partition, end) -> {
                long next = sent.offsets().getOrDefault(partition, 0L);
                if (next == end || read.contains(partition)) {
                    moved(partition, next);
                }
            });
            read.clear();
        }
    }

    /** Everything before {@code next} was sent. */
    public void moved(PartitionName partition, long next) {
        if (remaining != null) {
            remaining.computeIfPresent(partition, (same, end) -> next >= end ? null : end);
        } else if (pending) {
            read.add(partition);
        }
    }

    /** True once, when all ends are reached. */
    public boolean takeIfDue() {
        if (remaining == null || !remaining.isEmpty()) {
            return false;
        }
        pending = false;
        remaining = null;
        return true;
    }
}
