/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.share;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/** The gauges of the lag of share groups. They change in place: a scrape would miss a gauge that is being replaced. */
final class ShareLagMeters {
    private final MultiGauge gauges;
    private final Map<Tags, AtomicLong> values = new HashMap<>();

    ShareLagMeters(MeterRegistry registry) {
        this.gauges = MultiGauge.builder("sluice.share.lag")
                .baseUnit("records")
                .description("records that the share group has not finished yet")
                .register(registry);
    }

    /** Publishes these lags, and removes all others. */
    synchronized void show(Map<Tags, Long> lags) {
        values.keySet().retainAll(lags.keySet());
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        lags.forEach((tags, lag) -> {
            AtomicLong value = values.computeIfAbsent(tags, added -> new AtomicLong());
            value.set(lag);
            rows.add(MultiGauge.Row.of(tags, value, AtomicLong::get));
        });
        gauges.register(rows, false);
    }
}
