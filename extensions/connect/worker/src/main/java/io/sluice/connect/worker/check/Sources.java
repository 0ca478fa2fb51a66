/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.truncate.TruncateFilter;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.PatternSyntaxException;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceTask;
import org.apache.kafka.connect.storage.OffsetBackingStore;

/** Checks Debezium's sources when they are validated, when their tasks start, and in the background. */
public final class Sources {
    private static final Set<String> TASKS = Set.of(
            "io.debezium.connector.postgresql.PostgresConnectorTask", "io.debezium.connector.mysql.MySqlConnectorTask");

    private final SourceHost host;
    private final CoverageStore store;
    private final SourceMonitor monitor;
    private final UnsentRecords unsent = new UnsentRecords();
    private final boolean isRestored;

    /** @param isRestored whether the offsets may come from a backup */
    public Sources(SourceHost host, OffsetBackingStore offsets, boolean isRestored) {
        this.isRestored = isRestored;
        this.host = host;
        this.store = new CoverageStore(offsets);
        this.monitor = new SourceMonitor(host, store);
    }

    public void startMonitor() {
        monitor.start();
    }

    List<SourceReports.Report> reports() {
        return monitor.reports();
    }

    /** Returns one of the plugin's own tasks, or a checked one around those of Debezium. */
    public Task newTask(Class<?> type, Supplier<Task> tasks, TruncateFilter truncates) {
        return TASKS.contains(type.getName())
                ? new CheckedTask(() -> (SourceTask) tasks.get(), store, monitor, unsent, truncates, isRestored)
                : tasks.get();
    }

    /** Returns the failure of a task, or one that says more. */
    public Throwable explain(String connector, Throwable failure) {
        return unsent.explain(connector, failure);
    }

    /** Returns the results of a validation, with those of the check. */
    public Map<String, ConfigValue> validate(
            Map<String, ConfigValue> results, SourceConnector connector, Map<String, String> given) {
        DebeziumSettings settings = new DebeziumSettings(given);
        // Debezium refuses settings without a host.
        if (!settings.isDebezium() || !settings.has("database.hostname")) {
            return results;
        }
        Map<String, ConfigValue> all = new HashMap<>(results);
        ConfigValue result = all.computeIfAbsent(DatabaseCheck.CHECK, ConfigValue::new);
        if (SourceMonitor.interval(settings).isEmpty()) {
            result.addErrorMessage(SourceMonitor.INTERVAL + " must be a number of milliseconds");
        }
        try (SourceDatabase database =
                SourceDatabase.open(settings, connector.getClass().getClassLoader())) {
            Plan plan = database.plan();
            DatabaseCheck check = new DatabaseCheck(settings, stored(settings), plan);
            check.examine(database);
            check.checkAdded(() -> store.read(settings.name()).isPresent());
            check.problems().forEach(result::addErrorMessage);
            result.recommendedValues(new ArrayList<>(check.warnings()));
            if (needsList(settings, plan)) {
                all.computeIfAbsent(DatabaseCheck.TABLES, ConfigValue::new)
                        .recommendedValues(List.of(NameList.of(plan.copied())));
            }
        } catch (SQLException | PatternSyntaxException | ConnectException e) {
            result.addErrorMessage(DatabaseCheck.notChecked(e));
        }
        return all;
    }

    /** Stored settings say nothing about the tables of another database. */
    private Optional<DebeziumSettings> stored(DebeziumSettings settings) {
        return host.storedSettings(settings.name())
                .map(DebeziumSettings::new)
                .filter(old ->
                        old.isDebezium() && old.get("database.dbname", "").equals(settings.get("database.dbname", "")));
    }

    /** A list would leave out the later tables or partitions that some sources follow from their first row. */
    private static boolean needsList(DebeziumSettings settings, Plan plan) {
        return "".equals(settings.all().get(DatabaseCheck.TABLES))
                && settings.choice(DebeziumSettings.PUBLICATION_MODE, "").equals("filtered")
                && plan.copied().stream().allMatch(table -> table.parent() == null);
    }
}
