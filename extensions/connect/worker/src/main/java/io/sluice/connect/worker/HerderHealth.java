/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.connect.runtime.Herder;

/** Tells whether the herder's thread still does its work. A plugin can block it for ever. Thread-safe. */
final class HerderHealth {
    /** A rebalance may take a minute, and all other workers wait as long for a stuck one. */
    private static final long BLOCKED_MAX_NANOS = TimeUnit.MINUTES.toNanos(3);

    private final Herder herder;
    private final CountDownLatch firstAnswer = new CountDownLatch(1);
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile long askedAtNanos;

    HerderHealth(Herder herder) {
        this.herder = herder;
    }

    /** The herder answers once it has read its topics and joined its group. */
    void awaitFirstAnswer() throws InterruptedException {
        ask();
        firstAnswer.await();
    }

    boolean isHealthy() {
        ask();
        return System.nanoTime() - askedAtNanos < BLOCKED_MAX_NANOS;
    }

    private void ask() {
        if (asking.compareAndSet(false, true)) {
            askedAtNanos = System.nanoTime();
            herder.healthCheck((failure, nothing) -> {
                asking.set(false);
                if (failure == null) {
                    firstAnswer.countDown();
                }
            });
        }
    }
}
