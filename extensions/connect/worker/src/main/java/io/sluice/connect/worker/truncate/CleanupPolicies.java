/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.truncate;

import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_COMPACT;
import static org.apache.kafka.common.config.TopicConfig.CLEANUP_POLICY_CONFIG;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;

/** Asks whether a topic is compacted, with the login of the source that writes it. */
public final class CleanupPolicies {
    private final Map<String, String> connection;

    public CleanupPolicies(Map<String, String> worker) {
        connection = Utils.entriesWithPrefix(worker, "admin.");
    }

    /** For a topic that is missing or hidden, it counts whether the source creates compacted topics. */
    public boolean isCompacted(Map<String, String> source, String topic) {
        Map<String, Object> client = new HashMap<>(connection);
        client.putAll(Utils.entriesWithPrefix(source, "admin.override."));
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        try (Admin admin = Admin.create(client)) {
            Config config = admin.describeConfigs(List.of(resource))
                    .all()
                    .toCompletionStage()
                    .toCompletableFuture()
                    .join()
                    .get(resource);
            return config.get(CLEANUP_POLICY_CONFIG).value().contains(CLEANUP_POLICY_COMPACT);
        } catch (CompletionException e) {
            if (e.getCause() instanceof UnknownTopicOrPartitionException
                    || e.getCause() instanceof TopicAuthorizationException) {
                return createsCompacted(source);
            }
            throw new ConnectException("The settings of the topic " + topic + " can't be read", e);
        }
    }

    static boolean createsCompacted(Map<String, String> source) {
        return Utils.entriesWithPrefix(source, "topic.creation.").entrySet().stream()
                .anyMatch(setting -> setting.getKey().endsWith(CLEANUP_POLICY_CONFIG)
                        && String.valueOf(setting.getValue()).contains(CLEANUP_POLICY_COMPACT));
    }
}
