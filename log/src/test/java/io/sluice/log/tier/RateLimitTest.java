/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

/** The limit holds transfers back, and lets them go when it is raised. */
class RateLimitTest {
    private final AtomicLong rate = new AtomicLong(1);
    private final RateLimit limit = new RateLimit(rate::get);

    @Test
    void aTransferWaitsForTheOneBeforeUntilTheLimitIsRaised() throws Exception {
        limit.pass(1_000_000);
        FutureTask<Void> second = new FutureTask<>(() -> {
            limit.pass(1);
            return null;
        });
        Thread thread = new Thread(second);
        thread.start();
        await().until(() -> limit.waiting() == 1);

        rate.set(Long.MAX_VALUE);
        LockSupport.unpark(thread);

        second.get();
        assertThat(limit.waiting()).isZero();
    }
}
