/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Optional;

/** A filter that names values which it requires. It need not be asked about records that have other values. */
public interface IndexedFilter extends RecordFilter {
    /** Empty if the filter has to see every record of the topic. The result never changes. */
    Optional<RequiredValues> required(String topic);

    /**
     * The keys whose next record the filter has to see even without a required value, because they leave it then. Empty if it follows no keys.
     *
     * <p>This is called on the stream's thread whenever the subscriber attaches to the index, after the filter has seen all earlier records. From then on
     * the index adds the key of each record that has a required value, and drops it after a record that has none.
     */
    default Optional<Collection<ByteBuffer>> followedKeys(String topic, int partition) {
        return Optional.empty();
    }

    /**
     * Tells that compaction has removed records below an offset before the filter could see them.
     *
     * @throws SubscriptionException to end the subscription
     */
    default void compacted(PartitionName partition, long belowOffset) {}
}
