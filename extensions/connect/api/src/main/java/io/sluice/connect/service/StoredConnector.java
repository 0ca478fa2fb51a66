/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import io.sluice.security.engine.EngineResources;
import java.util.Map;

/**
 * A connector as Connect has stored it.
 *
 * @param config with references in place of secrets
 * @param targetState what was asked for: {@code STARTED}, {@code PAUSED} or {@code STOPPED}
 */
public record StoredConnector(String name, Map<String, String> config, String targetState, Changes changes) {
    /**
     * The offsets of its last records in the configuration topic.
     *
     * @param tasks of the record that commits the settings of {@code taskCount} tasks
     * @param restart of a request to restart the connector and all its tasks
     */
    public record Changes(long settings, long tasks, int taskCount, long restart) {
        public static final long NONE = -1;
    }

    /** Whether it is a sink. Only a sink must name its topics, but a mirror names some too. */
    public boolean readsTopics() {
        return !config.containsKey("source.cluster.alias")
                && (config.containsKey("topics") || config.containsKey("topics.regex"));
    }

    /** The group in which it reads, if it is a sink. */
    public String group() {
        return config.getOrDefault("consumer.override.group.id", EngineResources.SINK_PREFIX + name);
    }
}
