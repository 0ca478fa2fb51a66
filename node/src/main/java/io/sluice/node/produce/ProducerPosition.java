/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * Where a named producer continues in a topic. The two numbers differ because a request is not atomic: the last one may have reached only some of its partitions.
 *
 * @param next the number after the highest one that is written
 * @param resend every record that was sent with a lower number is written
 */
public record ProducerPosition(long next, long resend) {
    /** @throws ProduceException if a partition has not told its last number */
    static ProducerPosition of(IdempotentProducer producer, List<ProducerLookup.Result> partitions) {
        LongSummaryStatistics next = new LongSummaryStatistics();
        for (ProducerLookup.Result partition : partitions) {
            if (partition.failure() != null) {
                throw partition.failure();
            }
            next.accept(producer.after(partition.lastSequence()));
        }
        return new ProducerPosition(next.getMax(), next.getMin());
    }
}
