/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/** An application's clock that stops at a limit, so a slow machine cannot make a longer timeout expire. */
final class LimitedTime implements Time {
    private volatile long limitMs;

    LimitedTime(long durationMs) {
        limitMs = SYSTEM.milliseconds() + durationMs;
    }

    void removeLimit() {
        limitMs = Long.MAX_VALUE;
    }

    @Override
    public long milliseconds() {
        return Math.min(SYSTEM.milliseconds(), limitMs);
    }

    @Override
    public long nanoseconds() {
        return SYSTEM.nanoseconds();
    }

    @Override
    public void sleep(long ms) {
        SYSTEM.sleep(ms);
    }

    @Override
    public void waitObject(Object monitor, Supplier<Boolean> condition, long deadlineMs) throws InterruptedException {
        SYSTEM.waitObject(monitor, condition, deadlineMs);
    }
}
