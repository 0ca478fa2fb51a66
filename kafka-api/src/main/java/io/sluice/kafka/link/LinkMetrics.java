/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.link;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;

/**
 * What a broker counts that answers others.
 *
 * @param bytes of records in the responses
 * @param refused not from a proven node, or not meant for this broker
 */
public record LinkMetrics(Counter responses, Counter bytes, Counter refused) {
    /**
     * @param prefix of the names
     * @param responses what the responses are
     */
    public static LinkMetrics of(MeterRegistry meters, String prefix, String responses) {
        Counter bytes = Counter.builder(prefix + ".bytes")
                .baseUnit("bytes")
                .description("bytes of records in " + responses)
                .register(meters);
        return of(meters, prefix, responses, bytes);
    }

    /** The same without a metric for bytes, which would stay at zero. */
    public static LinkMetrics withoutRecords(MeterRegistry meters, String prefix, String responses) {
        return of(meters, prefix, responses, new CompositeMeterRegistry().counter(prefix));
    }

    private static LinkMetrics of(MeterRegistry meters, String prefix, String responses, Counter bytes) {
        return new LinkMetrics(
                Counter.builder(prefix + ".responses").description(responses).register(meters),
                bytes,
                Counter.builder(prefix + ".refused")
                        .description(
                                "requests refused because they did not come from a proven node of this cluster or were meant for another broker")
                        .register(meters));
    }
}
