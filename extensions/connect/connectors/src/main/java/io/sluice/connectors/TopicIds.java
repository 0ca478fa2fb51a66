/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.errors.ConnectException;

/** Tells a topic from an earlier one of the same name. Connect gives a sink only the name. */
public record TopicIds(Settings settings) {
    /** Leaves out topics that are gone or hidden. Empty if the node has added no connection to the settings. */
    public Map<String, Integer> hashes(Collection<String> topics) {
        var hashes = new TreeMap<String, Integer>();
        describe(topics)
                .forEach(topic -> hashes.put(topic.name(), (int) topic.topicId().getLeastSignificantBits()));
        return hashes;
    }

    /** False if it is not known. */
    public boolean hasOnePartition(String topic) {
        return describe(List.of(topic)).stream()
                .anyMatch(found -> found.partitions().size() == 1);
    }

    private List<TopicDescription> describe(Collection<String> topics) {
        Map<String, Object> connection = settings.originalsWithPrefix("sluice.admin.");
        var found = new ArrayList<TopicDescription>();
        if (connection.isEmpty() || topics.isEmpty()) {
            return found;
        }
        try (Admin admin = Admin.create(connection)) {
            admin.describeTopics(topics).topicNameValues().forEach((topic, description) -> {
                try {
                    found.add(description
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join());
                } catch (CompletionException e) {
                    if (!(e.getCause() instanceof UnknownTopicOrPartitionException
                            || e.getCause() instanceof TopicAuthorizationException)) {
                        throw new ConnectException("The id of the topic " + topic + " can't be read", e.getCause());
                    }
                }
            });
        }
        return found;
    }
}
