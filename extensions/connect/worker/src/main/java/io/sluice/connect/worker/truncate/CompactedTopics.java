/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.truncate;

import static io.sluice.connect.worker.truncate.TruncateSettings.SKIPPED;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.Metrics;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a source running whose TRUNCATE has met a compacted topic, which refuses a record without a key. The task would
 * fail at it for ever, while its database keeps the log. Where {@link TruncateFilter} cannot see the topic, the worker
 * learns from the first failure. Thread-safe.
 */
public final class CompactedTopics {
    private static final Logger LOG = LoggerFactory.getLogger(CompactedTopics.class);
    private static final String NOTICES = "sluice-notices";
    private static final String GROUP = "sluice-truncate";

    /** The broker's words, and the producer's for the other records of that batch. */
    private static final Pattern REFUSAL = Pattern.compile("the topic is compacted|part of a batch which had one more");

    private static final String WARNING =
            "A topic has refused a record, as a compacted topic refuses TRUNCATE. The source"
                    + " now leaves out every TRUNCATE, so empty the copies of such tables yourself. To accept this, set "
                    + SKIPPED + "=t";

    /** The warning is a metric, like that of a sink, and it is also all that must be remembered. */
    private final Metrics metrics;

    public CompactedTopics(Metrics metrics) {
        this.metrics = metrics;
    }

    void leftOut(String connector, String topic) {
        String line =
                "The compacted topic " + topic + " cannot hold a TRUNCATE, so it and its copies keep the old rows."
                        + " Delete them there. To accept this, set " + SKIPPED + "=t";
        LOG.warn("{}", line);
        Gauge<String> warning = (config, now) -> line;
        metrics.addMetricIfAbsent(
                metrics.metricName(NOTICES, GROUP, Map.of("connector", connector, "topic", topic)), null, warning);
    }

    /** The settings are null if the connector is gone. */
    public void failed(String connector, Map<String, String> settings, String trace) {
        if (settings != null
                && sendsTruncate(settings)
                && REFUSAL.matcher(trace).find()) {
            Gauge<String> warning = (config, now) -> WARNING;
            metrics.addMetricIfAbsent(name(connector), null, warning);
        }
    }

    /** Only a task's settings change, so nothing of this is stored. */
    public Map<String, String> adjust(String connector, Map<String, String> settings) {
        if (!settings.containsKey("task.class")) {
            return settings;
        } else if (!sendsTruncate(settings)) {
            forget(connector);
        }
        if (metrics.metric(name(connector)) == null) {
            return settings;
        }
        Map<String, String> adjusted = new HashMap<>(settings);
        adjusted.put(SKIPPED, new TruncateSettings(settings).skipping());
        return adjusted;
    }

    public void forget(String connector) {
        metrics.metrics().keySet().stream()
                .filter(name -> name.group().equals(GROUP)
                        && name.tags().get("connector").equals(connector))
                .forEach(metrics::removeMetric);
    }

    private static boolean sendsTruncate(Map<String, String> settings) {
        return new TruncateSettings(settings).sends();
    }

    private MetricName name(String connector) {
        return metrics.metricName(NOTICES, GROUP, Map.of("connector", connector));
    }
}
