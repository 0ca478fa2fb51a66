/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.catalog;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The topics that a query has worked with, so that it notices a change also after a pause. The names of the components are stored data. */
public record QueryTopics(Map<String, Topic> byName) {
    public static final QueryTopics NONE = new QueryTopics(Map.of());

    /** @param id empty once the user has been told that the topic or its records are gone. What is there next is then accepted */
    public record Topic(Optional<String> id, int partitions) {}

    public QueryTopics {
        byName = Map.copyOf(byName);
    }

    /** Whether the query has stopped for a deleted topic. Only a user may decide that it goes on with a new one. */
    public boolean hasLostTopic() {
        return byName.values().stream().anyMatch(topic -> topic.id().isEmpty());
    }

    public QueryTopics withLost(String name) {
        Map<String, Topic> topics = new HashMap<>(byName);
        topics.computeIfPresent(name, (same, old) -> new Topic(Optional.empty(), old.partitions()));
        return new QueryTopics(topics);
    }
}
