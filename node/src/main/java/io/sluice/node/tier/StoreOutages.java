/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import java.time.InstantSource;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the beginning and the end of a store's outage, once for all partitions. Thread-safe. */
final class StoreOutages {
    /** Longer than a partition pauses between two attempts. So reads that work do not end an outage of the writes. */
    static final long QUIET_MS = 10_000;

    private static final Logger LOG = LoggerFactory.getLogger(StoreOutages.class);

    final LongAdder failures = new LongAdder();

    private final String store;
    private final InstantSource clock;
    private volatile boolean failing;
    private volatile long failedMs;
    private boolean toldWrong;

    StoreOutages(String store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    synchronized void failed(Exception failure) {
        failures.increment();
        failedMs = clock.millis();
        boolean isWrong = failure instanceof StoreCheck.WrongStoreException;
        if (!failing || (isWrong && !toldWrong)) {
            LOG.error(
                    "the store {} can't be used: {}. Uploads and reads of tiered records wait and are retried{}",
                    store,
                    failure.getMessage() == null ? failure.toString() : failure.getMessage(),
                    isWrong ? "" : "; check the store and the settings sluice.tier.*");
            toldWrong = isWrong;
        }
        failing = true;
    }

    void answered() {
        if (failing && isQuiet()) {
            ended();
        }
    }

    synchronized void ended() {
        if (failing) {
            failing = false;
            LOG.info("the store {} works again", store);
        }
    }

    boolean isFailing() {
        return failing;
    }

    /** Whether nothing has failed lately. */
    boolean isQuiet() {
        return !failing || clock.millis() - failedMs >= QUIET_MS;
    }
}
