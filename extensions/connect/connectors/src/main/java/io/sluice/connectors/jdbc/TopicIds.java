/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Settings;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.connect.errors.ConnectException;

/** Tells a topic from an earlier one of the same name. Connect gives a sink only the name. */
record TopicIds(Settings settings) {
    /** Leaves out topics that are gone or hidden. Empty if the node has added no connection to the settings. */
    Map<String, Integer> hashes(Collection<String> topics) {
        Map<String, Object> connection = settings.originalsWithPrefix("sluice.admin.");
        var hashes = new TreeMap<String, Integer>();
        if (connection.isEmpty() || topics.isEmpty()) {
            return hashes;
        }
        try (Admin admin = Admin.create(connection)) {
            admin.describeTopics(topics).topicNameValues().forEach((topic, description) -> {
                try {
                    Uuid id = description
                            .toCompletionStage()
                            .toCompletableFuture()
                            .join()
                            .topicId();
                    hashes.put(topic, (int) id.getLeastSignificantBits());
                } catch (CompletionException e) {
                    if (!(e.getCause() instanceof UnknownTopicOrPartitionException
                            || e.getCause() instanceof TopicAuthorizationException)) {
                        throw new ConnectException("The id of the topic " + topic + " can't be read", e.getCause());
                    }
                }
            });
        }
        return hashes;
    }
}
