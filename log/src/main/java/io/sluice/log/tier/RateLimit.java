/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;

/** Holds the transfers of a node to a number of bytes per second, by blocking their threads. Thread-safe. */
public final class RateLimit {
    private static final long SECOND_NS = 1_000_000_000;

    private final LongSupplier bytesPerSecond;
    private final AtomicInteger waiting = new AtomicInteger();

    /** What was transferred and is not yet paid for by time. */
    private double debtBytes;

    private long paidAtNs = System.nanoTime();
    private volatile boolean closed;

    /** @param bytesPerSecond asked at least once a second, so that a change also reaches those who wait */
    RateLimit(LongSupplier bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Waits until the transfers before this one fit the rate. */
    public void pass(long bytes) throws IOException {
        for (long waitNs = take(bytes); waitNs > 0; waitNs = take(bytes)) {
            if (closed) {
                throw new IOException("the node is stopping");
            }
            waiting.incrementAndGet();
            LockSupport.parkNanos(Math.min(waitNs, SECOND_NS));
            waiting.decrementAndGet();
        }
    }

    private synchronized long take(long bytes) {
        long nowNs = System.nanoTime();
        double bytesPerNs = (double) bytesPerSecond.getAsLong() / SECOND_NS;
        debtBytes -= (nowNs - paidAtNs + 1) * bytesPerNs;
        paidAtNs = nowNs;
        if (debtBytes > 0) {
            return (long) Math.ceil(debtBytes / bytesPerNs);
        }
        debtBytes = bytes;
        return 0;
    }

    /** Transfers that the limit holds back now. */
    public int waiting() {
        return waiting.get();
    }

    void close() {
        closed = true;
    }
}
