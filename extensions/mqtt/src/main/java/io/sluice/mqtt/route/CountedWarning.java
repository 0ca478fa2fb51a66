/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.route;

import io.sluice.node.metrics.Meters;
import io.sluice.security.audit.RefusalLog;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** Counts a loss that any record can cause, and logs one example of it a minute. Any thread may count. */
public final class CountedWarning {
    private final String metric;
    private final String text;
    private final LongAdder count = new LongAdder();
    private final RefusalLog log = new RefusalLog();

    /** @param text of the log line; it also describes the metric */
    public CountedWarning(String metric, String text) {
        this.metric = metric;
        this.text = text;
    }

    public void register(Meters meters) {
        meters.counter(metric, text, count);
    }

    /** @param fields of the log line */
    public void add(Supplier<String> fields) {
        count.increment();
        log.warn(metric, () -> text + " " + fields.get() + " sluice." + metric + "=" + sum());
    }

    public long sum() {
        return count.sum();
    }
}
