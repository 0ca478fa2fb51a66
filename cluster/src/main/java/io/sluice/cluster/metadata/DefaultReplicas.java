/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.metadata;

import io.sluice.cluster.metadata.MetadataImage.TopicInfo;
import java.util.HashMap;
import java.util.Map;

/**
 * The replicas of a topic for which nobody has chosen a number: three, or one on each node. Such a topic follows the
 * cluster as nodes join and leave.
 *
 * <p>One of its {@link Marks} says so. Topics of earlier versions lack it.
 */
public final class DefaultReplicas {
    /** The number that such a topic has where there are enough nodes. */
    public static final int FULL = 3;

    private DefaultReplicas() {}

    /** The number for this cluster. Nodes that are down count, and drained ones do not. */
    public static int count(MetadataImage image) {
        return Math.max(
                1, Math.min(FULL, image.brokerIds().size() - image.draining().size()));
    }

    public static boolean appliesTo(TopicInfo topic) {
        return topic.configs().containsKey(Marks.FOLLOWS_CLUSTER);
    }

    public static Map<String, String> marked(Map<String, String> configs) {
        Map<String, String> marked = new HashMap<>(configs);
        marked.put(Marks.FOLLOWS_CLUSTER, "true");
        return Map.copyOf(marked);
    }

    private static Map<String, String> unmarked(Map<String, String> configs) {
        Map<String, String> unmarked = new HashMap<>(configs);
        unmarked.remove(Marks.FOLLOWS_CLUSTER);
        return Map.copyOf(unmarked);
    }

    /** The record after which the topic keeps the replicas that somebody has chosen. */
    public static MetadataRecord chosen(TopicInfo topic) {
        return new MetadataRecord.ConfigSet(
                Controller.ResourceType.TOPIC, topic.id().toString(), unmarked(topic.configs()));
    }
}
