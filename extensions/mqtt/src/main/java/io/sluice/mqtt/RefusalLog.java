/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one example of each cause a minute, because a fleet can repeat a mistake thousands of times. Thread-safe. */
public final class RefusalLog {
    private static final Logger LOG = LoggerFactory.getLogger(RefusalLog.class);
    private static final long INTERVAL_MS = 60_000;

    private final Map<String, Long> loggedAtMs = new ConcurrentHashMap<>();

    /** @param cause one of a few fixed texts, and never one of a client */
    public void warn(String cause, long nowMs, Supplier<String> line) {
        Long last = loggedAtMs.get(cause);
        boolean due = last == null
                ? loggedAtMs.putIfAbsent(cause, nowMs) == null
                : Math.abs(nowMs - last) >= INTERVAL_MS && loggedAtMs.replace(cause, last, nowMs);
        if (due) {
            LOG.warn("{}", line.get());
        }
    }
}
