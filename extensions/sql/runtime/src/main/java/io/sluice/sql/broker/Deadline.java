/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.broker;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.utils.Utils;

/** The end of a wait, on a clock that never jumps. */
public record Deadline(long nanos) {
    private static final long PAUSE_MS = 20;

    public static Deadline after(Duration time) {
        return new Deadline(System.nanoTime() + time.toNanos());
    }

    public boolean hasPassed() {
        return System.nanoTime() - nanos >= 0;
    }

    public Duration left() {
        return Duration.ofNanos(Math.max(0, nanos - System.nanoTime()));
    }

    /** Whether this thread has got the lock in time. */
    public boolean lock(Lock lock) {
        try {
            return lock.tryLock(left().toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Whether the condition has become true in time. It is asked at least once. */
    public boolean await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            if (hasPassed() || Thread.currentThread().isInterrupted()) {
                return false;
            }
            Utils.sleep(PAUSE_MS);
        }
        return true;
    }
}
