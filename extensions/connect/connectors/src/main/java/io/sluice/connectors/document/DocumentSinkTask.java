/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import io.sluice.connectors.Change;
import io.sluice.connectors.Settings;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.redelivery.RedeliveringTask;
import java.util.Collection;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A task that shows the warnings among its {@link Notes}. */
public abstract class DocumentSinkTask extends RedeliveringTask {
    private static final Logger LOG = LoggerFactory.getLogger(DocumentSinkTask.class);

    private Notes notes;
    private boolean waits;

    /** Does not wait for the server. */
    protected abstract NoteStore connect(Settings settings);

    @Override
    protected final void start(Settings settings) {
        waits = settings.text(DocumentSinkConnector.MISMATCH).equals("wait");
        notes = new Notes(connect(settings), settings, this::notice);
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
