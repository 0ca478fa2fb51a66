/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Publishes the counters of one node. Each name gets the prefix {@code sluice.} and the tag {@code node}. */
public final class Meters {
    private final MeterRegistry registry;
    private final List<Tag> tags;

    public Meters(MeterRegistry registry, int nodeId) {
        this.registry = registry;
        this.tags = List.of(Tag.of("node", Integer.toString(nodeId)));
    }

    public void counter(String name, String description, LongAdder adder, String... moreTags) {
        FunctionCounter.builder("sluice." + name, adder, LongAdder::sum)
                .description(description)
                .tags(tags)
                .tags(moreTags)
                .register(registry);
    }

    /** @param source must be held by somebody else, because the registry holds it weakly */
    public <T> void counterOf(String name, String description, T source, ToDoubleFunction<T> count) {
        FunctionCounter.builder("sluice." + name, source, count)
                .description(description)
                .tags(tags)
                .register(registry);
    }

    public void gauge(String name, String description, Supplier<Number> value, String... moreTags) {
        Gauge.builder("sluice." + name, value)
                .description(description)
                .tags(tags)
                .tags(moreTags)
                .register(registry);
    }
}
