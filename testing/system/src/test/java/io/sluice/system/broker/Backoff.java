/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.broker;

import java.time.Duration;
import org.awaitility.pollinterval.PollInterval;

/** For a lasting condition whose check costs a query, a login or a process, and so takes CPU from what it waits for. */
public final class Backoff {
    private static final long STEP_MS = 50;
    private static final long MAX_MS = 700;

    public static final PollInterval INTERVAL = (polls, last) -> Duration.ofMillis(Math.min(polls * STEP_MS, MAX_MS));

    private Backoff() {}
}
