/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.index;

import java.util.concurrent.atomic.AtomicLong;

/** Memory that several partitions draw on. One item that is larger than the limit is admitted alone. Thread-safe. */
final class MemoryBudget {
    private final long maxBytes;
    private final AtomicLong gauge;
    private long bytes;

    MemoryBudget(long maxBytes, AtomicLong gauge) {
        this.maxBytes = maxBytes;
        this.gauge = gauge;
    }

    synchronized boolean reserve(long more) {
        if (more > 0 && bytes > 0 && bytes + more > maxBytes) {
            return false;
        }
        bytes += more;
        gauge.addAndGet(more);
        return true;
    }

    synchronized void release(long less) {
        bytes -= less;
        gauge.addAndGet(-less);
    }
}
