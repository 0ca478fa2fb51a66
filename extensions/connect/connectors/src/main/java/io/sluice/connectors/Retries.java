/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.time.InstantSource;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * Decides when a task tries again. It gives up in the end, because a task that retries still counts as running: only
 * a failed task shows its cause. The node then restarts it.
 */
public final class Retries {
    private static final long FIRST_DELAY_MS = 100;
    private static final long MAX_DELAY_MS = 5_000;

    private final long timeoutMs;
    private final InstantSource clock;
    private long delayMs;
    private long failingSince;

    public Retries(long timeoutMs, InstantSource clock) {
        this.timeoutMs = timeoutMs;
        this.clock = clock;
    }

    /** Returns the delay before the next attempt, or throws if the time is over. */
    public long failed(String cause) {
        if (delayMs == 0) {
            failingSince = clock.millis();
        }
        if (clock.millis() - failingSince >= timeoutMs) {
            throw new ConnectException("%s (retried for %s=%d)".formatted(cause, Settings.RETRY_TIMEOUT, timeoutMs));
        }
        delayMs = Math.min(Math.max(FIRST_DELAY_MS, 2 * delayMs), MAX_DELAY_MS);
        return delayMs;
    }

    public void succeeded() {
        delayMs = 0;
    }
}
