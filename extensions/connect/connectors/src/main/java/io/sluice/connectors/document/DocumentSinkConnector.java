/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import io.sluice.connectors.BatchSinkConnector;
import io.sluice.connectors.Differences;
import io.sluice.connectors.Settings;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A sink that keeps {@link Notes} in its target. */
public abstract class DocumentSinkConnector extends BatchSinkConnector {
    static final String MERGE = "merge.enabled";
    static final String MISMATCH = "table.mismatch";

    private static final Logger LOG = LoggerFactory.getLogger(DocumentSinkConnector.class);

    protected static ConfigDef define(ConfigDef connection) {
        return Differences.define(connection)
                .define(
                        MERGE,
                        ConfigDef.Type.BOOLEAN,
                        false,
                        new ConfigDef.NonNullValidator(),
                        ConfigDef.Importance.LOW,
                        "Whether different tables or topics may share a target of the same name.")
                .define(
                        MISMATCH,
                        ConfigDef.Type.STRING,
                        "wait",
                        ConfigDef.ValidString.in("wait", "refuse"),
                        ConfigDef.Importance.LOW,
                        "If the target does not take the fields of records: wait until it does, or refuse them.");
    }

    protected abstract void removeNotes(Settings settings, Map<String, String> values);

    /** A reset also removes the notes. It must still succeed for a sink whose server is gone. */
    @Override
    public final boolean alterOffsets(Map<String, String> values, Map<TopicPartition, Long> offsets) {
        try {
            if (offsets.values().stream().allMatch(Objects::isNull)) {
                var settings = new Settings(config(), values);
                removeNotes(settings, Map.of("connector", Notes.connector(settings)));
            }
        } catch (ConnectException e) {
            LOG.warn("Delete the connector's documents from {} yourself: {}", NoteStore.NAME, e.getMessage());
        }
        return false;
    }
}
