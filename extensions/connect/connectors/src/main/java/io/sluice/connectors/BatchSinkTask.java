/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.metrics.Gauge;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * A task that has written its records when {@code put} returns. It buffers nothing, so its memory is that of one poll,
 * and Connect may commit whatever it has delivered.
 */
public abstract class BatchSinkTask extends SinkTask {
    private final Map<String, String> notices = new ConcurrentSkipListMap<>();
    private Retries retries;

    protected abstract ConfigDef definition();

    protected abstract void start(Settings settings);

    /** After a {@link RetriableException}, Connect delivers the same records again. */
    protected abstract void write(Collection<SinkRecord> records);

    protected long retryTimeoutMs(Settings settings) {
        return settings.getLong(Settings.RETRY_TIMEOUT);
    }

    @Override
    public final String version() {
        return Settings.version();
    }

    @Override
    public final void start(Map<String, String> values) {
        var settings = new Settings(definition(), values);
        retries = new Retries(retryTimeoutMs(settings), InstantSource.system());
        publishNotices();
        start(settings);
    }

    @Override
    public final void put(Collection<SinkRecord> records) {
        try {
            if (!records.isEmpty()) {
                write(records);
            }
            retries.succeeded();
        } catch (RetriableException e) {
            context.timeout(retries.failed(e.getMessage()));
            throw e;
        }
    }

    /** Shows a line among the connector's warnings until the task ends. Null withdraws the line of this subject. */
    protected final void notice(String subject, String line) {
        notices.compute(subject, (same, earlier) -> line == null ? null : Messages.oneLine(line));
    }

    /** A metric is the only thing that a running task can show to its worker. */
    private void publishNotices() {
        PluginMetrics metrics = context == null ? null : context.pluginMetrics();
        if (metrics != null) {
            Gauge<String> lines = (config, now) -> String.join("\n", notices.values());
            metrics.addMetric(
                    metrics.metricName("sluice-notices", "Warnings, one a line.", new LinkedHashMap<>()), lines);
        }
    }

    protected final Batch batch(Collection<SinkRecord> records) {
        return new Batch(records, context.errantRecordReporter());
    }
}
