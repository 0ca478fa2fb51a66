/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.TopicFilter;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** The committed messages of all routed partitions, as one node sees them. Thread-safe, and no method blocks. */
public interface MessageLog {
    /**
     * The result of a read.
     *
     * @param messages all from the requested offset to before {@code next}, in order
     * @param next higher than the requested offset; {@link Long#MAX_VALUE} if the partition is gone for good
     * @param deleted whether retention or a deletion has removed these offsets
     */
    record Chunk(List<StoredMessage> messages, long next, boolean deleted) {}

    /** For each partition, the next offset that this node's reader will pass on. Immutable; empty until it has started. */
    Map<PartitionId, Long> positions();

    /** Where MQTT's messages begin in a partition: 0, unless it had records before it was routed. */
    long origin(PartitionId partition);

    /**
     * Reads from an offset that some node's reader has passed. The stage fails if no replica can serve it at the moment,
     * and the caller tries again later.
     */
    CompletionStage<Chunk> read(PartitionId partition, long offset);

    /**
     * The next retained message that matches, in a fixed order of topic names. It may have expired.
     *
     * @param afterTopic the empty string for the first
     * @return null after the last
     */
    StoredMessage nextRetained(TopicFilter filter, String afterTopic);

    /** The retained message of a topic name, or null. */
    StoredMessage retained(String topic);
}
