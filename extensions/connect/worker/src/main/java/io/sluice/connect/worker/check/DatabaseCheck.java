/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.source.SourceConnector;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks at the database of a Debezium source. It runs only on request, so other clients get Connect's own validation. */
public final class DatabaseCheck {
    /** {@code true} asks for the check. Its problems are the errors of this setting. */
    static final String CHECK = "sluice.check";

    /** The names of the tables to check, as {@code SCHEMA.TABLE} with commas; empty for all, missing for none. */
    static final String TABLES = "sluice.check.tables";

    private static final Logger LOG = LoggerFactory.getLogger(DatabaseCheck.class);

    private DatabaseCheck() {}

    /** Returns the results of a validation, with those of this check. */
    public static Map<String, ConfigValue> addTo(
            Map<String, ConfigValue> results, SourceConnector connector, Map<String, String> settings) {
        if (!Boolean.parseBoolean(settings.get(CHECK))) {
            return results;
        }
        SourceDatabase database =
                switch (connector.getClass().getName()) {
                    case "io.debezium.connector.postgresql.PostgresConnector" -> new PostgresSource(settings);
                    case "io.debezium.connector.mysql.MySqlConnector" -> new MySqlSource(settings);
                    default -> null;
                };
        if (database == null) {
            return results;
        }
        ConfigValue result = new ConfigValue(CHECK);
        problems(database, connector.getClass().getClassLoader(), settings).forEach(result::addErrorMessage);
        Map<String, ConfigValue> all = new HashMap<>(results);
        all.put(CHECK, result);
        return all;
    }

    private static List<String> problems(SourceDatabase database, ClassLoader plugin, Map<String, String> settings) {
        // Debezium passes these on to the driver in the same way.
        Properties properties = new Properties();
        for (String prefix : List.of("database.", "driver.")) {
            settings.forEach((key, value) -> {
                if (key.startsWith(prefix) && value != null) {
                    properties.put(key.substring(prefix.length()), value);
                }
            });
        }
        if (properties.getProperty("hostname", "").isBlank()) {
            return List.of();
        }
        try {
            Driver driver = plugin.loadClass(database.driver())
                    .asSubclass(Driver.class)
                    .getConstructor()
                    .newInstance();
            try (Connection connection = database.connect(driver, properties)) {
                // A driver returns null for an address that it can't read.
                return connection == null ? List.of() : database.problems(connection);
            }
        } catch (SQLException | ReflectiveOperationException e) {
            // The plugin's own validation reports a wrong address or password.
            LOG.info("The database of {} was not checked: {}", settings.get("name"), e.toString());
            return List.of();
        }
    }
}
