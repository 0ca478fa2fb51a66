/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import io.sluice.connectors.BatchSinkTask;
import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SinkRules;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;

/** A task whose refused records can be delivered again. */
public abstract class RedeliveringTask extends BatchSinkTask {
    /** Null if the sink ignores the change. It writes nothing, and may throw a {@link Refusal}. */
    protected abstract Row rowOf(Change change);

    /**
     * Returns a text for each row's key. Keys that the target takes for one must get the same text in all calls. Other
     * keys may share a text too, which only makes a letter need {@code --force}.
     */
    protected List<String> foldKeys(List<Row> rows) {
        return rows.stream().map(Row::key).toList();
    }

    /** The topics that share a table with a change that {@link #rowOf} has seen. They may have newer rows too. */
    protected Set<String> mergedTopics() {
        return Set.of();
    }

    /** The offsets in a range whose records the sink has certainly not written. Only a row without a key needs this. */
    protected Set<Long> unwritten(TopicPartition partition, long first, long last) {
        return Set.of();
    }

    protected final boolean redelivers() {
        return context instanceof DetachedContext;
    }

    /** No dead letter is left. */
    protected void forgetRefusals() {}

    /**
     * Writes records that the sink has already passed.
     *
     * @param offsets for a target that stores offsets: it sets these together with the rows, and fails if one has moved
     *     since {@code open}
     */
    protected void rewrite(List<SinkRecord> records, Map<TopicPartition, Long> offsets) {
        write(records);
    }

    /**
     * The worker calls this by its name, on a new task, while the connector is stopped.
     *
     * @param clients the settings of the connector's {@code admin}, {@code consumer} and {@code producer}
     * @param conversion the connector's converters and transformations
     * @param redaction removes secrets from a message
     * @param checkpoint takes the counts so far, and throws if the work must end
     */
    public final void redeliver(
            Map<String, String> settings,
            boolean force,
            Function<String, Map<String, Object>> clients,
            Function<ConsumerRecord<byte[], byte[]>, SinkRecord> conversion,
            UnaryOperator<String> redaction,
            Consumer<Map<String, Long>> checkpoint) {
        if (!String.valueOf(settings.get("errors.tolerance")).strip().equalsIgnoreCase("all")) {
            throw new ConnectException("Without errors.tolerance=all, a sink skips no record, but tries it again at"
                    + " each restart. Dismiss its dead letters");
        }
        var progress = new Progress(checkpoint);
        try (var reader = new TopicReader(clients.apply("consumer"), settings.get("name"), progress::report);
                var letters = new DeadLetters(settings, reader, clients, redaction)) {
            // A sink that does not know all its sources can't tell which topics share a table.
            SinkRules rules = new Settings(definition(), settings).rules();
            Set<String> topics = rules.knowsAllSources() ? Set.of() : reader.topicsOf(settings);
            new Redelivery(this, conversion, reader, letters, progress).run(settings, topics, force);
        } finally {
            stop();
        }
    }
}
