/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import io.sluice.connectors.Change;
import io.sluice.connectors.Flattening;
import io.sluice.connectors.OldRow;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.redelivery.RedeliveringTask;
import io.sluice.connectors.redelivery.Row;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A task that shows the warnings among its {@link Notes}. */
public abstract class DocumentSinkTask extends RedeliveringTask {
    private static final Logger LOG = LoggerFactory.getLogger(DocumentSinkTask.class);

    private final Set<String> redelivered = new HashSet<>();
    private final Set<SourceTable> keyless = new HashSet<>();
    private Flattening flattening;
    private Notes notes;
    private SourceColumns columns;
    private boolean waits;
    private boolean waitsForTypes;

    /** Does not wait for the server. */
    protected abstract NoteStore connect(Settings settings);

    /** The document that a change touches, or null if the sink ignores the change. */
    protected abstract Row documentOf(Change change);

    @Override
    protected final Row rowOf(Change change) {
        Row row = documentOf(change);
        if (row != null) {
            redelivered.add(row.table());
        }
        return row;
    }

    @Override
    protected final Set<String> mergedTopics() {
        var merged = new HashSet<String>();
        redelivered.stream().map(columns::topics).forEach(merged::addAll);
        return merged;
    }

    @Override
    protected final void start(Settings settings) {
        waits = settings.text(DocumentSinkConnector.MISMATCH).equals("wait");
        waitsForTypes = settings.rules().waitsForTypesByDefault()
                || settings.originals().containsKey(DocumentSinkConnector.MISMATCH);
        flattening = Flattening.of(settings.originals());
        NoteStore store = connect(settings);
        notes = new Notes(store, settings, this::notice);
        columns = new SourceColumns(store, Notes.connector(settings), notes::differ);
    }

    @Override
    public final void open(Collection<TopicPartition> partitions) {
        reloadWarnings();
    }

    /** Connect also calls this while no records arrive, so a warning that a user has deleted goes away. */
    @Override
    public final void flush(Map<TopicPartition, OffsetAndMetadata> positions) {
        reloadWarnings();
    }

    protected final Notes notes() {
        return notes;
    }

    protected final SourceColumns columns() {
        return columns;
    }

    protected final void warnOfHiddenUpdates(SourceTable source, String target, Change change) {
        if (flattening.hidesUpdates(change) && !keyless.contains(source)) {
            notes.differ(Flattening.warning(source, "The copy " + target));
            keyless.add(source);
        }
    }

    /** A table's column has the same name and type in all rows, so its mismatch is not the fault of one record. */
    protected final void waitForColumn(String target, Change change, String reason) {
        if (waitsForTypes && SourceTable.isRelational(change)) {
            waitForMismatch(target, change.record(), reason);
        }
    }

    /**
     * The same for a refusal whose cause is the definition of the source table.
     *
     * @param reserved the names besides {@code _id} that no field can have
     */
    protected final void waitForSource(String target, Change change, Predicate<String> reserved) {
        if (!waits || !waitsForTypes || !SourceTable.isRelational(change)) {
            return;
        }
        String start = "The " + target + " cannot follow " + SourceTable.of(change) + ": ";
        if (change.key() instanceof OldRow) {
            throw new TableProblem(start + "an update or a delete needs a key. Give the source table a primary key,"
                    + " and set table.mismatch=refuse to pass the records without one");
        } else if (change.row() != null) {
            change.row().forEach((name, value) -> {
                boolean otherId = name.equals("_id") && !Objects.deepEquals(change.id(), value);
                if (otherId || reserved.test(name.toString())) {
                    throw new TableProblem(start + "the name of its column " + name
                            + " is reserved. Rename it with a transformation, or set table.mismatch=refuse");
                }
            });
        }
    }

    /** Returns only if the user prefers to refuse the records that the target's definition does not allow. */
    protected final void waitForMismatch(String target, SinkRecord record, String reason) {
        if (waits) {
            throw new TableProblem(
                    "Change the " + target + ", or set table.mismatch=refuse. It does not take the record "
                            + Change.position(record) + ": " + reason);
        }
    }

    private void reloadWarnings() {
        try {
            notes.reload();
        } catch (ConnectException e) {
            LOG.debug("The warnings cannot be read; the next write reports why", e);
        }
    }
}
