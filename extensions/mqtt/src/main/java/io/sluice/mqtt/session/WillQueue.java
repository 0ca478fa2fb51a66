/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Publishes the wills that are due, each once. The log takes a number below the latest for a repeat, so the wills of one
 * topic are written one after the other. A topic that takes no records delays no other.
 */
final class WillQueue {
    private static final long RETRY_MS = 1_000;

    private final ShardPorts ports;
    private final Consumer<StoredSession> published;
    private final Map<String, ArrayDeque<StoredSession>> byTopic = new HashMap<>();
    private final List<String> failed = new ArrayList<>();
    private long retryAtMs;

    WillQueue(ShardPorts ports, Consumer<StoredSession> published) {
        this.ports = ports;
        this.published = published;
    }

    /** Call it in the order of the numbers, when the session's record is committed. */
    void add(StoredSession session) {
        String topic = session.dueWill.topic();
        ArrayDeque<StoredSession> queue = byTopic.computeIfAbsent(topic, none -> new ArrayDeque<>());
        queue.add(session);
        if (queue.size() == 1) {
            publish(topic);
        }
    }

    long nextDeadlineMs() {
        return failed.isEmpty() ? Long.MAX_VALUE : retryAtMs;
    }

    void advance(long nowMs) {
        if (nowMs >= nextDeadlineMs()) {
            retryAtMs = nowMs + RETRY_MS;
            List<String> topics = List.copyOf(failed);
            failed.clear();
            topics.forEach(this::publish);
        }
    }

    private void publish(String topic) {
        ArrayDeque<StoredSession> queue = byTopic.get(topic);
        StoredSession session = queue.element();
        ports.publishWill(session.will.message(), session.client, topic, session.dueWill.number(), done -> {
            if (!done) {
                failed.add(topic);
                return;
            }
            queue.remove();
            if (queue.isEmpty()) {
                byTopic.remove(topic);
            } else {
                publish(topic);
            }
            published.accept(session);
        });
    }
}
