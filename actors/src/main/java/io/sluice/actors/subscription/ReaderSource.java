/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.actors.partition.TopicPartition;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A replica from which subscribers and scanners read.
 *
 * @param identity equal for sources of this partition whose readers find the same records
 * @param readers opens a new reader each time
 * @param end no offset from there on can be read now
 * @param decoded whether the records have passed a decoder
 */
public record ReaderSource(
        TopicPartition partition,
        Object identity,
        Supplier<PartitionReader> readers,
        LongSupplier end,
        boolean decoded) {
    public PartitionReader open() {
        return readers.get();
    }
}
