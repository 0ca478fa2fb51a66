/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import io.sluice.actors.subscription.ReaderMemory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * Memory that several partitions draw on. One item that is larger than the limit is admitted alone, if the node has room.
 * Thread-safe.
 */
final class MemoryBudget {
    private final long maxBytes;
    private final AtomicLong gauge;
    private final AtomicLong nodeBytes;
    private final LongSupplier nodeLimit;
    private long bytes;

    MemoryBudget(long maxBytes, AtomicLong gauge) {
        this(maxBytes, gauge, new AtomicLong(), () -> Long.MAX_VALUE);
    }

    /** @param nodeBytes what all budgets of this kind hold. The second half of their limit is for those that hold little */
    MemoryBudget(long maxBytes, AtomicLong gauge, AtomicLong nodeBytes, LongSupplier nodeLimit) {
        this.maxBytes = maxBytes;
        this.gauge = gauge;
        this.nodeBytes = nodeBytes;
        this.nodeLimit = nodeLimit;
    }

    synchronized boolean reserve(long more) {
        long room = nodeLimit.getAsLong() / (bytes + more <= ReaderMemory.SMALL_BYTES ? 1 : 2) - nodeBytes.get();
        if (more > 0 && (more > room || (bytes > 0 && bytes + more > maxBytes))) {
            return false;
        }
        release(-more);
        return true;
    }

    synchronized void release(long less) {
        bytes -= less;
        gauge.addAndGet(-less);
        nodeBytes.addAndGet(-less);
    }
}
