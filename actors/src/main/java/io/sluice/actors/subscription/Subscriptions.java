/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import akka.stream.javadsl.Source;
import java.util.UUID;

/** The subscriptions of a node, over partitions that are led anywhere. Every method may be called from any thread and none blocks. */
public interface Subscriptions {
    /**
     * Partitions as one stream: ordered within each partition, fair between them. Each time it is run is a subscription of its own. Demand
     * drives reading; at most {@link SubscriptionRequest#bufferBytes} wait for it.
     *
     * <p>The stream has no end of its own: it completes by {@link SubscriptionControl#stop} or by its subscriber, and fails with a {@link SubscriptionException}
     * that says in one line what was wrong. A record is delivered once as long as the stream lives; {@link SubscriptionControl#positions} of a stream that
     * ended are where the next one goes on, on any node.
     */
    Source<SubscriptionEvent, SubscriptionControl> subscribe(SubscriptionRequest request);

    /** The same subscriptions, whose records pass a decoder before their filter. By default, nothing is decoded. */
    default Subscriptions decoding(RecordDecoder decoder) {
        return this;
    }

    /** For the node's own services: these subscriptions do not count, so clients can't use up their place. */
    default Subscriptions internal() {
        return this;
    }

    /** The budget that subscriptions share with all other readers of the node. By default, nobody shares it. */
    default ReaderMemory memory() {
        return new ReaderMemory(
                SubscriptionSettings.DEFAULTS.memoryBytes(), System::nanoTime, new SubscriptionMeters());
    }

    /** Reads single batches of a partition. By default, no partition can be read. */
    default RangeReader reader(UUID topicId, PartitionName partition) {
        throw new UnsupportedOperationException("these subscriptions have no partitions");
    }
}
