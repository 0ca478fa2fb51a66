/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One attempt to write some records. It keeps the refused ones until the end, so that a retry reports none twice. */
public final class Batch {
    private static final Logger LOG = LoggerFactory.getLogger(Batch.class);

    private record Refused(SinkRecord record, String reason) {
        String line() {
            return "The record " + Change.position(record) + " was refused: " + reason;
        }
    }

    private final Collection<SinkRecord> records;
    private final ErrantRecordReporter reporter;
    private final List<Refused> refused = new ArrayList<>();

    /** The reporter is null if the connector has neither a dead-letter topic nor an error log. */
    public Batch(Collection<SinkRecord> records, ErrantRecordReporter reporter) {
        this.records = records;
        this.reporter = reporter;
    }

    /** Converts each record. The conversion may throw a {@link Refusal}, or return null if there is nothing to do. */
    public <T> List<T> convert(Function<Change, T> conversion) {
        var results = new ArrayList<T>(records.size());
        for (SinkRecord record : records) {
            try {
                Change change = Change.of(record);
                T result = change == null ? null : conversion.apply(change);
                if (result != null) {
                    results.add(result);
                }
            } catch (Refusal e) {
                refuse(record, e.getMessage());
            }
        }
        return results;
    }

    public void refuse(SinkRecord record, String reason) {
        refused.add(new Refused(record, Messages.oneLine(reason)));
    }

    public List<SinkRecord> refusedRecords() {
        return refused.stream().map(Refused::record).toList();
    }

    /** Returns when the dead-letter topic has the refused records. Fails the task if the connector tolerates none. */
    public void reportRefusals() {
        refused.sort(Comparator.comparingLong(one -> one.record().originalKafkaOffset()));
        List<Future<Void>> reports = refused.stream().map(this::report).toList();
        try {
            for (Future<Void> report : reports) {
                report.get();
            }
        } catch (ExecutionException e) {
            throw new ConnectException("Cannot write to the dead-letter topic: " + Messages.rootCause(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ConnectException(e);
        }
        if (!refused.isEmpty()) {
            // One line for a batch: a missing column refuses every record.
            int more = refused.size() - 1;
            LOG.warn("{}{}", refused.get(0).line(), more == 0 ? "" : " (and " + more + " more records)");
        }
    }

    private Future<Void> report(Refused one) {
        if (reporter == null) {
            throw notTolerated(one);
        }
        try {
            return reporter.report(one.record(), new Refusal(one.line()));
        } catch (ConnectException e) {
            throw e.getCause() instanceof Refusal ? notTolerated(one) : e;
        }
    }

    private static ConnectException notTolerated(Refused one) {
        return new ConnectException(
                one.line() + ". To go on, set errors.tolerance=all and errors.deadletterqueue.topic.name");
    }
}
