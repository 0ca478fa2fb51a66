/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.produce;

import io.sluice.log.batch.Record;
import java.util.List;

/** A record that is to be written. */
public interface ProducerRecord {
    int ANY_PARTITION = -1;
    long NOW = -1;

    /** {@link #ANY_PARTITION} for the one that the key gives, or any without a key. */
    int partition();

    /** {@link #NOW} for the time of the append. */
    long timestampMs();

    /** Null if it has none. */
    byte[] key();

    /** Null for a tombstone. */
    byte[] value();

    List<Record.Header> headers();

    /** What it takes in a batch, at most. */
    default long sizeMax() {
        return PartitionBatches.sizeMax(this);
    }
}
