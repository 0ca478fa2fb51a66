/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/** Tells when partitions that have more records give none: their leader was lost while they were read. */
final class Standstill {
    private final Map<TopicPartition, Long> ends;
    private final long limitNanos;
    private final LongSupplier nanoTime;
    private Map<TopicPartition, Long> last = Map.of();
    private long movedNanos;

    Standstill(Map<TopicPartition, Long> ends, Duration limit, LongSupplier nanoTime) {
        this.ends = ends;
        this.limitNanos = limit.toNanos();
        this.nanoTime = nanoTime;
        this.movedNanos = nanoTime.getAsLong();
    }

    /** The partitions that are not read to their end, if no position has moved for as long as the limit; otherwise none. */
    Set<TopicPartition> partitions(Map<TopicPartition, Long> positions) {
        if (!positions.equals(last)) {
            last = Map.copyOf(positions);
            movedNanos = nanoTime.getAsLong();
        }
        if (nanoTime.getAsLong() - movedNanos < limitNanos) {
            return Set.of();
        }
        return positions.keySet().stream()
                .filter(partition -> positions.get(partition) < ends.getOrDefault(partition, 0L))
                .collect(Collectors.toSet());
    }
}
