/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import io.sluice.actors.subscription.SubscriptionException.Code;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** A partition of a subscription, of one incarnation of its topic. */
public record SubscribedPartition(UUID topicId, PartitionName name) {
    /** The ids of their topics, as {@link Positions} have them. */
    public static Map<String, String> topicIds(List<SubscribedPartition> partitions) {
        Map<String, String> ids = new HashMap<>();
        partitions.forEach(
                partition -> ids.computeIfAbsent(partition.name().topic(), name -> TopicIds.text(partition.topicId())));
        return ids;
    }

    /** Its place among positions; empty if they have none, or are of a topic of the same name that is gone. */
    public OptionalLong placeIn(Positions positions) {
        return isOfAnotherTopic(positions) ? OptionalLong.empty() : positions.offset(name.topic(), name.partition());
    }

    /** Whether its topic was made again since somebody was at these positions. */
    public boolean isOfAnotherTopic(Positions positions) {
        String id = positions.topicIds().get(name.topic());
        return id != null && !id.equals(TopicIds.text(topicId));
    }

    /**
     * What a request asks for, as it is now; sorted within each topic.
     *
     * @throws SubscriptionException if it asks for nothing, for something twice or for what is not there
     */
    public static List<SubscribedPartition> of(SubscriptionRequest request, PartitionDirectory directory) {
        List<SubscribedPartition> partitions = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (TopicSelection selection : request.topics()) {
            if (!names.add(selection.topic())) {
                throw new SubscriptionException(
                        Code.INVALID_REQUEST, "topic '" + selection.topic() + "' appears twice");
            }
            PartitionDirectory.Topic topic = directory.topic(selection.topic());
            if (topic == null) {
                throw new SubscriptionException(Code.UNKNOWN_TOPIC, "topic '" + selection.topic() + "' does not exist");
            }
            add(partitions, topic, selection.partitions());
        }
        if (partitions.isEmpty()) {
            throw new SubscriptionException(Code.INVALID_REQUEST, "name at least one topic");
        }
        return partitions;
    }

    private static void add(List<SubscribedPartition> to, PartitionDirectory.Topic topic, Set<Integer> wanted) {
        for (int partition : wanted) {
            if (partition < 0 || partition >= topic.partitions()) {
                throw new SubscriptionException(
                        Code.UNKNOWN_PARTITION,
                        "topic '" + topic.name() + "' has no partition " + partition + "; its partitions are 0 to "
                                + (topic.partitions() - 1));
            }
        }
        for (int partition = 0; partition < topic.partitions(); partition++) {
            if (wanted.isEmpty() || wanted.contains(partition)) {
                to.add(new SubscribedPartition(topic.id(), new PartitionName(topic.name(), partition)));
            }
        }
    }

    /** The topics whose new partitions a request follows. */
    public static List<String> wholeTopics(SubscriptionRequest request) {
        return request.topics().stream()
                .filter(selection -> selection.partitions().isEmpty())
                .map(TopicSelection::topic)
                .toList();
    }
}
