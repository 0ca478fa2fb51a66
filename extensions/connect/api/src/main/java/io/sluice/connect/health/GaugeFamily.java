/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.health;

import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import io.sluice.node.ServiceContext;
import java.util.Map;

/** Gauges of one name whose tags come and go. A series that stays is never missing from a scrape. */
final class GaugeFamily {
    private final MultiGauge gauges;
    private volatile Map<Tags, Long> values = Map.of();

    GaugeFamily(ServiceContext context, String name, String description) {
        this.gauges = MultiGauge.builder("sluice.connector." + name)
                .description(description)
                .tag("node", Integer.toString(context.peers().self()))
                .register(context.options().metrics());
    }

    synchronized void set(Map<Tags, Long> current) {
        values = current;
        gauges.register(current.keySet().stream()
                .map(tags -> MultiGauge.Row.of(tags, this, family -> family.values.getOrDefault(tags, 0L)))
                .toList());
    }
}
