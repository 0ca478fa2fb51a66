/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.dead;

import io.sluice.actors.partition.TopicPartition;
import io.sluice.actors.share.AcquiredRange;
import java.util.List;
import java.util.concurrent.CompletionStage;

/**
 * Failed records of one share partition, on their way to the dead-letter topic.
 *
 * @param copy whether a dead letter has the key, value and headers of the record
 * @param redrives how often these records were sent back before
 * @param ranges ascending, and at least one
 */
public record DeadLetters(
        String group,
        TopicPartition source,
        boolean copy,
        int deliveryLimit,
        int redrives,
        List<AcquiredRange> ranges) {
    public long firstOffset() {
        return ranges.get(0).first();
    }

    /**
     * The result of one attempt.
     *
     * @param nextOffset the dead letters of all offsets below it are committed
     * @param problem why none was written; null after a success
     */
    public record Written(long nextOffset, String problem) {
        public static Written failed(String problem) {
            return new Written(-1, problem);
        }
    }

    /** Writes dead letters from any node. Thread-safe. */
    @FunctionalInterface
    public interface Sender {
        /** Writes as many as fit into one batch. The result always arrives and is never an exception. */
        CompletionStage<Written> send(DeadLetters letters);
    }
}
