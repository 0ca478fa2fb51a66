/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing;

import java.time.Duration;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Whatever a test waits for may take its time: how fast the machine is must not matter. The build compiles this into the tests of every module,
 * and JUnit finds it by itself.
 */
public final class Patience implements BeforeAllCallback {
    /** The limit for any one wait. */
    public static final Duration WITHIN = Duration.ofSeconds(90);

    private static final long POLL_STEP_MS = 10;
    private static final long POLL_MAX_MS = 100;

    @Override
    public void beforeAll(ExtensionContext context) {
        Awaitility.setDefaultTimeout(WITHIN);
        // Most conditions hold at once or soon. A long wait looks less often, and leaves the CPU to what it waits for.
        Awaitility.setDefaultPollDelay(Duration.ZERO);
        Awaitility.setDefaultPollInterval(
                (polls, last) -> Duration.ofMillis(Math.min(polls * POLL_STEP_MS, POLL_MAX_MS)));
    }
}
