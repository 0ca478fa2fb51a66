/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** The settings of a Debezium source, read as Debezium reads them. */
record DebeziumSettings(Map<String, String> all) {
    static final String TABLE_LIST = "table.include.list";
    static final String SNAPSHOT_LIST = "snapshot.include.collection.list";
    static final String SIGNAL_TABLE = "signal.data.collection";
    static final String PUBLICATION_MODE = "publication.autocreate.mode";

    private static final String OUTBOX_ROUTER = "io.debezium.transforms.outbox.EventRouter";

    /** Connect also accepts a class without its package, and without the word Connector. */
    private static final Pattern CLASSES =
            Pattern.compile("(io\\.debezium\\.connector\\.\\w+\\.)?(Postgres|MySql)(Connector)?");

    private static final Pattern FILTERS = Pattern.compile(
            "connector\\.class|(table|schema|database)\\.(in|ex)clude\\.list|table\\.ignore\\.builtin|signal\\.data\\.collection");
    private static final Pattern POSTGRES_BUILT_IN = Pattern.compile("(?i).*\\.spatial_ref_sys");
    private static final Pattern MYSQL_BUILT_IN =
            Pattern.compile("(?i)(mysql|sys|performance_schema|information_schema)\\..*");

    String get(String key, String otherwise) {
        String value = all.get(key);
        return value == null || value.isBlank() ? otherwise : value.trim();
    }

    String choice(String key, String otherwise) {
        return get(key, otherwise).toLowerCase(Locale.ROOT);
    }

    boolean has(String key) {
        return get(key, null) != null;
    }

    boolean isTrue(String key) {
        return choice(key, "").equals("true");
    }

    String name() {
        return get("name", "");
    }

    boolean isDebezium() {
        return CLASSES.matcher(get("connector.class", "")).matches();
    }

    boolean isPostgres() {
        return get("connector.class", "").contains("Postgres");
    }

    String snapshotMode() {
        return choice("snapshot.mode", "initial");
    }

    boolean streams() {
        return !snapshotMode().equals("initial_only");
    }

    boolean readsRows() {
        return !snapshotMode().matches("never|.*no_data|schema_only.*|recovery");
    }

    /** The tables that get a snapshot when they are added. Who has a signal table asks for snapshots there. */
    Predicate<Table> snapshotsWhenAdded() {
        return takesAddedSnapshots() ? snapshotFilter() : table -> false;
    }

    private boolean takesAddedSnapshots() {
        return snapshotMode().matches("initial|when_needed") && !has(SIGNAL_TABLE);
    }

    /** Whether a snapshot can replace the first changes of any new table. The rows of an outbox may be gone by then. */
    boolean canCatchUp() {
        return takesAddedSnapshots() && !has(SNAPSHOT_LIST) && !all.containsValue(OUTBOX_ROUTER);
    }

    /** The heartbeat moves the slot only if its table is published, although no filter needs to select it. */
    Predicate<Table> heartbeatFilter() {
        List<String> words = List.of(choice("heartbeat.action.query", "").split("(?U)\\W+", -1));
        return table -> words.contains(
                table.name().substring(table.schema().length() + 1).toLowerCase(Locale.ROOT));
    }

    Predicate<Table> snapshotFilter() {
        NameList list = new NameList(all.get(SNAPSHOT_LIST));
        return table -> list.isEmpty() || list.matches(table.name());
    }

    /** Only the settings on which {@link #tableFilter} depends. */
    Map<String, String> filters() {
        Map<String, String> filters = new HashMap<>(all);
        filters.keySet().removeIf(FILTERS.asMatchPredicate().negate());
        return filters;
    }

    Predicate<Table> tableFilter() {
        Predicate<String> schemas = filter(isPostgres() ? "schema" : "database");
        Predicate<String> tables = filter("table");
        NameList signals = new NameList(get(SIGNAL_TABLE, "").replace("\"", ""));
        return table -> signals.matches(table.name())
                || (schemas.test(table.schema()) && tables.test(table.name()) && !isBuiltIn(table));
    }

    boolean isBuiltIn(Table table) {
        return choice("table.ignore.builtin", "true").equals("true")
                && (isPostgres() ? POSTGRES_BUILT_IN : MYSQL_BUILT_IN)
                        .matcher(table.name())
                        .matches();
    }

    private Predicate<String> filter(String kind) {
        NameList included = new NameList(all.get(kind + ".include.list"));
        NameList excluded = new NameList(all.get(kind + ".exclude.list"));
        return name -> included.isEmpty() ? !excluded.matches(name) : included.matches(name);
    }
}
