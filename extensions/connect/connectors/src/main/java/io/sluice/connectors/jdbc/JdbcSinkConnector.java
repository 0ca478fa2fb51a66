/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.BatchSinkConnector;
import io.sluice.connectors.Differences;
import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import java.sql.SQLException;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Task;

/** Writes records to tables of PostgreSQL or MySQL, exactly once. */
public final class JdbcSinkConnector extends BatchSinkConnector {
    static ConfigDef definition() {
        return Differences.define(Settings.define("jdbc:postgresql://127.0.0.1/shop or jdbc:mysql://127.0.0.1/shop"))
                .define(
                        Options.TABLE,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.Importance.HIGH,
                        "TABLE or SCHEMA.TABLE, for all topics. The default is the name of the source's table.")
                .define(
                        Options.MISMATCH,
                        ConfigDef.Type.STRING,
                        "",
                        ConfigDef.ValidString.in("", "wait", "refuse"),
                        ConfigDef.Importance.LOW,
                        "If a table does not fit the records: wait (the default) until it does, or refuse them.");
    }

    @Override
    public ConfigDef config() {
        return definition();
    }

    @Override
    public Class<? extends Task> taskClass() {
        return JdbcSinkTask.class;
    }

    @Override
    protected void check(Settings settings) {
        var unused = new Options(settings);
        try (Database database = Database.connect(settings)) {
            if (database.connection().getCatalog() == null
                    || database.connection().getCatalog().isEmpty()) {
                throw new WrongSetting(Settings.URL, "The address must end with the name of a database");
            }
        } catch (SQLException e) {
            throw SqlErrors.wrongSetting(e);
        }
    }

    /** The offsets in the database decide where tasks continue, so they must change with those of the group. */
    @Override
    public boolean alterOffsets(Map<String, String> values, Map<TopicPartition, Long> offsets) {
        var settings = new Settings(definition(), values);
        try (Database database = Database.connect(settings)) {
            var stored = new Offsets(settings);
            if (stored.alter(database, offsets)) {
                var warnings = new Warnings(stored.connector(), (subject, line) -> {});
                warnings.open(database, true);
                new Routes(database, stored.connector(), true).clear();
                warnings.clear();
                database.connection().commit();
            }
            return true;
        } catch (SQLException e) {
            throw SqlErrors.failure(e);
        }
    }
}
