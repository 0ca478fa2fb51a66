/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Batch;
import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;

/** Finds or creates the table of each topic, and remembers its columns. */
final class Tables {
    private final Database database;
    private final Settings settings;
    private final Map<String, Table> byTopic = new HashMap<>();

    /** The topics whose tables were read for the current batch. */
    private final Set<String> fresh = new HashSet<>();

    Tables(Database database, Settings settings) {
        this.database = database;
        this.settings = settings;
    }

    List<Write> plan(Batch batch) {
        fresh.clear();
        return batch.convert(change -> plan(change.withoutExtendedJson()));
    }

    /** After the database has refused a record: the type of a column may have changed. */
    void forget() {
        byTopic.clear();
    }

    private Write plan(Change change) {
        String topic = change.record().topic();
        Table table = byTopic.computeIfAbsent(topic, unknown -> load(change));
        try {
            return table == null ? null : table.plan(change);
        } catch (Refusal e) {
            if (fresh.contains(topic)) {
                throw e;
            }
            byTopic.remove(topic); // somebody may have added the column meanwhile
            return plan(change);
        }
    }

    private Table load(Change change) {
        String topic = change.record().topic();
        TableName name = TableName.parse(settings.nameOrEndOfTopic(JdbcSinkConnector.TABLE, topic));
        fresh.add(topic);
        try {
            Table table = database.describe(name);
            if (table != null || change.isDelete()) {
                return table;
            } else if (change.record().valueSchema() == null) {
                throw new ConnectException("The table " + name + " does not exist, and the records of " + topic
                        + " have no schema. Create it, or name another one in the setting \"table\"");
            }
            return database.create(name, new TableDefinition(database.dialect()).of(change));
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        }
    }
}
