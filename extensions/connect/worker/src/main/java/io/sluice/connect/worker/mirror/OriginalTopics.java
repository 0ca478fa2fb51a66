/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.mirror;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.mirror.DefaultTopicFilter;

/**
 * Leaves out the topics that the source has itself received from a mirror, so that two clusters can mirror each other. MirrorMaker finds such a loop
 * only if each side is told the name by which the other calls it.
 *
 * <p>{@code west.orders} is a copy if its cluster has the topic {@code west.checkpoints.internal}, which is created before all copies.
 */
public final class OriginalTopics extends DefaultTopicFilter {
    private static final String SOURCE = "source.cluster.";

    private final Map<String, Object> client = new HashMap<>();
    private Set<String> topics = Set.of();

    @Override
    public void configure(Map<String, ?> settings) {
        super.configure(settings);
        settings.forEach((key, value) -> {
            if (key.startsWith(SOURCE)) {
                client.put(key.substring(SOURCE.length()), value);
            }
        });
    }

    @Override
    public boolean shouldReplicateTopic(String topic) {
        return super.shouldReplicateTopic(topic) && !isCopy(topic);
    }

    private synchronized boolean isCopy(String topic) {
        int dot = topic.indexOf('.');
        if (dot < 0) {
            return false;
        }
        if (!topics.contains(topic)) {
            topics = listTopics();
        }
        return topics.contains(topic.substring(0, dot) + ".checkpoints.internal");
    }

    private Set<String> listTopics() {
        try (Admin admin = Admin.create(client)) {
            return admin.listTopics().names().get();
        } catch (ExecutionException e) {
            throw new ConnectException("cannot list the topics of the source", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException(e);
        }
    }
}
