/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkTaskContext;

/**
 * The context of a task that has no consumer behind it.
 *
 * @param offsets collects the positions that the task finds in its target
 */
record DetachedContext(
        Map<String, String> configs, Map<TopicPartition, Long> offsets, ErrantRecordReporter errantRecordReporter)
        implements SinkTaskContext {
    @Override
    public void offset(Map<TopicPartition, Long> stored) {
        offsets.putAll(stored);
    }

    @Override
    public void offset(TopicPartition partition, long offset) {
        offsets.put(partition, offset);
    }

    @Override
    public Set<TopicPartition> assignment() {
        return Set.of();
    }

    @Override
    public PluginMetrics pluginMetrics() {
        return null;
    }

    @Override
    public void timeout(long timeoutMs) {}

    @Override
    public void pause(TopicPartition... partitions) {}

    @Override
    public void resume(TopicPartition... partitions) {}

    @Override
    public void requestCommit() {}
}
