/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription.engine;

import io.sluice.actors.subscription.index.Scanners;
import java.util.concurrent.Executor;

/** Scanners pause as the rounds of {@link Wakeups} do, but at most half as long, because a scan wakes few of its subscribers. */
record ScanTiming(Wakeups.Timing rounds, Executor blocking) implements Scanners.Timing {
    @Override
    public long nanoTime() {
        return rounds.nanoTime().getAsLong();
    }

    @Override
    public void after(long nanos, Runnable task) {
        if (nanos == 0) {
            blocking.execute(task);
        } else {
            rounds.timer().after(nanos, task);
        }
    }

    /** Pauses end at multiples of their length, so the threads wake once for all partitions of a topic. */
    @Override
    public long pauseNanos(int subscribers) {
        long linger = Math.min(rounds.maxLingerNanos() / 2, subscribers * rounds.nanosPerSubscriber());
        return linger < Wakeups.MIN_LINGER_NANOS ? 0 : linger - Math.floorMod(nanoTime(), linger);
    }
}
