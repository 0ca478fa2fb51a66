/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.metrics;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.partition.TopicTraffic;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;

/** Publishes the traffic of each topic that this node has had partitions of. A monitoring system keeps every series, so their number has a limit. */
public final class TopicMeters {
    /** Counts for all topics beyond the limit. No topic can have this name. */
    static final String OTHERS = "(others)";

    private record Published(TopicTraffic traffic, List<Meter> meters) {}

    private final MeterRegistry registry;
    private final int topicsMax;
    private final Map<String, Published> topics = new HashMap<>();
    private Published others;

    /** @param topicsMax {@code sluice.metrics.topics.max} */
    public TopicMeters(MeterRegistry registry, int topicsMax) {
        this.registry = registry;
        this.topicsMax = topicsMax;
    }

    /** Where the partitions of the topic count. */
    public synchronized TopicTraffic traffic(String topic) {
        Published known = topics.get(topic);
        if (known == null && topics.size() < topicsMax) {
            known = publish(topic);
            topics.put(topic, known);
        } else if (known == null) {
            others = others == null ? publish(OTHERS) : others;
            known = others;
        }
        return known.traffic();
    }

    /** The topics were deleted. */
    public synchronized void forget(Collection<String> deleted) {
        for (String topic : deleted) {
            Published gone = topics.remove(topic);
            if (gone != null) {
                gone.meters().forEach(registry::remove);
            }
        }
    }

    private Published publish(String topic) {
        TopicTraffic traffic = new TopicTraffic();
        return new Published(
                traffic,
                List.of(
                        counter(
                                "append.records",
                                "records written to the topic",
                                topic,
                                traffic,
                                t -> t.appendedRecords),
                        counter("append.bytes", "bytes written to the topic", topic, traffic, t -> t.appendedBytes),
                        counter("read.bytes", "bytes sent to Kafka clients", topic, traffic, t -> t.readBytes)));
    }

    private Meter counter(
            String name, String description, String topic, TopicTraffic traffic, Function<TopicTraffic, LongAdder> of) {
        return FunctionCounter.builder(
                        "sluice.topic." + name, traffic, t -> of.apply(t).sum())
                .description(description)
                .tag("topic", topic)
                .register(registry);
    }
}
