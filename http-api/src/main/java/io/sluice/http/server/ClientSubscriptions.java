/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.stream.javadsl.Source;
import io.sluice.actors.subscription.PartitionName;
import io.sluice.actors.subscription.RangeReader;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.actors.subscription.RecordDecoder;
import io.sluice.actors.subscription.SubscriptionControl;
import io.sluice.actors.subscription.SubscriptionEvent;
import io.sluice.actors.subscription.SubscriptionException;
import io.sluice.actors.subscription.SubscriptionRequest;
import io.sluice.actors.subscription.Subscriptions;
import io.sluice.actors.subscription.TopicSelection;
import io.sluice.cluster.metadata.EngineTopics;
import io.sluice.cluster.metadata.MetadataImage;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;

/**
 * Keeps the topics of engines out of clients' subscriptions. The check of rights is not enough: a subscription looks
 * its names up later, in a group even at each rebalance, and an engine may have claimed one of them by then.
 */
record ClientSubscriptions(Subscriptions all, Supplier<MetadataImage> metadata) implements Subscriptions {
    @Override
    public Source<SubscriptionEvent, SubscriptionControl> subscribe(SubscriptionRequest request) {
        List<String> claimable = request.topics().stream()
                .map(TopicSelection::topic)
                .filter(name -> EngineTopics.named(name).isPresent())
                .toList();
        Source<SubscriptionEvent, SubscriptionControl> events = all.subscribe(request);
        return claimable.isEmpty()
                ? events
                : events.map(event -> {
                    claimable.forEach(this::requireUnclaimed);
                    return event;
                });
    }

    private void requireUnclaimed(String name) {
        if (metadata.get().topic(name).filter(EngineTopics::isOwned).isPresent()) {
            throw new SubscriptionException(
                    SubscriptionException.Code.UNKNOWN_TOPIC, "topic '" + name + "' now belongs to an engine");
        }
    }

    @Override
    public ReaderMemory memory() {
        return all.memory();
    }

    @Override
    public RangeReader reader(UUID topicId, PartitionName partition) {
        return all.reader(topicId, partition);
    }

    @Override
    public Subscriptions decoding(RecordDecoder decoder) {
        return new ClientSubscriptions(all.decoding(decoder), metadata);
    }
}
