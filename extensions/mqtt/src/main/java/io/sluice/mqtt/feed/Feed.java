/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.TopicFilter;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A node's one reader of the routed partitions, which passes each message to the subscribers whose filters match it. */
public interface Feed extends MessageLog {
    /** A connection. All calls come on its executor, in the order in which the feed did things. */
    interface Subscriber {
        Executor executor();

        /** Called once for a message, however many filters match. The offsets of a partition rise. */
        void offer(StoredMessage message);
    }

    /** Starts reading, unless it has. Completes when the retained messages are loaded, and never fails. */
    CompletionStage<Void> start();

    /**
     * Changes the filters of a subscriber, after {@link #start} has completed. It waits first until all that is committed
     * now has been passed on.
     *
     * @param changed receives the positions from which the new filters apply: every earlier match has been offered, and
     *     no later one yet
     */
    void change(
            Subscriber subscriber,
            Collection<TopicFilter> added,
            Collection<TopicFilter> removed,
            Consumer<Map<PartitionId, Long>> changed);

    /** Removes all filters of a subscriber, and cancels its changes that still wait. */
    void leave(Subscriber subscriber);

    /** Whether a message with the retain flag fits into {@code sluice.mqtt.retained.bytes}. Counts a refusal. */
    boolean admitsRetained(Message message);
}
