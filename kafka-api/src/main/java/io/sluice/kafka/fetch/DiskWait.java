/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import io.netty.channel.EventLoop;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * How long a fetch waits for records that are being loaded from the disk. The client's maximum wait does not apply,
 * because it is for records that do not exist yet.
 */
final class DiskWait {
    /** A response should have all partitions if their records turn out to be in the page cache. */
    private static final long FOR_ALL_MS = 50;

    /** If the disk hangs, the client gets an empty response before its request times out. */
    private static final long FOR_ANY_MS = 5_000;

    private enum Phase {
        FOR_ALL,
        FOR_ANY,
        OVER
    }

    private final EventLoop loop;
    private final Runnable wake;
    private volatile Phase phase = Phase.FOR_ALL;
    private volatile ScheduledFuture<?> timer;

    /** @param wake is called whenever the fetch should wait for less than before */
    DiskWait(EventLoop loop, Runnable wake) {
        this.loop = loop;
        this.wake = wake;
        this.timer = loop.schedule(() -> enter(Phase.FOR_ANY), FOR_ALL_MS, TimeUnit.MILLISECONDS);
    }

    /** Whether the fetch waits even if it has something to send. */
    boolean isForAll() {
        return phase == Phase.FOR_ALL;
    }

    boolean isOver() {
        return phase == Phase.OVER;
    }

    void cancel() {
        timer.cancel(false);
    }

    private void enter(Phase next) {
        phase = next;
        if (next == Phase.FOR_ANY) {
            timer = loop.schedule(() -> enter(Phase.OVER), FOR_ANY_MS, TimeUnit.MILLISECONDS);
        }
        wake.run();
    }
}
