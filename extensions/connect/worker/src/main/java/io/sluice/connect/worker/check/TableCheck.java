/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Finding.Refuses;
import io.sluice.connect.worker.check.Table.Trait;
import io.sluice.connect.worker.truncate.TruncateSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Whether each table gets all its rows into a topic of its own. */
final class TableCheck {
    private static final Pattern NOT_IN_TOPIC = Pattern.compile("[^\\w.-]");

    private TableCheck() {}

    static List<Finding> findings(DebeziumSettings settings, List<Table> tables) {
        List<Finding> findings = new ArrayList<>();
        if (settings.readsRows()) {
            tables.stream().filter(settings.snapshotFilter()).forEach(table -> checkRows(settings, table, findings));
        }
        if (settings.get("topic.naming.strategy", "").matches("|.*\\.(Schema|Default)TopicNamingStrategy")) {
            tables.stream()
                    .collect(Collectors.groupingBy(TableCheck::topic, TreeMap::new, Collectors.toList()))
                    .values()
                    .stream()
                    .filter(sharing -> sharing.size() > 1)
                    .forEach(sharing -> findings.add(sharedTopic(settings, sharing)));
        }
        if (settings.streams() && new TruncateSettings(settings.all()).flattens()) {
            checkFlattened(settings, tables, findings);
        }
        return findings;
    }

    private static void checkFlattened(DebeziumSettings settings, List<Table> tables, List<Finding> findings) {
        String patterns = settings.get("message.key.columns", "").replaceAll(":[^:;]*(?=;|$)", "");
        var keyed = new NameList(patterns.replace(",", "\\,").replace(';', ','));
        List<Table> keyless = tables.stream()
                .filter(table -> table.is(Trait.NO_KEY) && !keyed.matches(table.name()))
                .toList();
        if (!keyless.isEmpty()) {
            findings.add(
                    Finding.note("ExtractNewRecordState removes the old row, so a copy of " + Finding.names(keyless)
                            + " can gain a row at each update, and miss deletes; add a primary key, name a key in"
                            + " message.key.columns, or remove the transformation"));
        }
    }

    private static void checkRows(DebeziumSettings settings, Table table, List<Finding> findings) {
        String user = settings.get("database.user", "");
        if (table.is(Trait.UNREADABLE)) {
            findings.add(new Finding(
                    Refuses.IF_NAMED,
                    List.of(table),
                    user + " may not read " + table.quoted() + "; grant SELECT on it, and USAGE on its schema"));
        }
        if (table.is(Trait.ROW_SECURITY)) {
            findings.add(new Finding(
                    Refuses.IF_ASKED,
                    List.of(table),
                    "row security hides rows of " + table.quoted() + " from the snapshot; run as a superuser:"
                            + " ALTER ROLE \"" + user.replace("\"", "\"\"") + "\" BYPASSRLS"));
        }
        if (table.is(Trait.INHERITED)) {
            findings.add(Finding.note(
                    "the snapshot of " + table.quoted() + " has the rows of the tables that inherit from it, but its"
                            + " topic gets none of their changes; copy those tables instead"));
        }
    }

    /** Debezium replaces each half of a surrogate pair. */
    private static String topic(Table table) {
        return NOT_IN_TOPIC
                .matcher(table.name())
                .replaceAll(found -> "_".repeat(found.group().length()));
    }

    /** A transformation may keep the tables apart, or merge them on purpose. */
    private static Finding sharedTopic(DebeziumSettings settings, List<Table> tables) {
        return new Finding(
                settings.has("transforms") ? Refuses.IF_NAMED : Refuses.ALWAYS,
                tables,
                "the tables " + Finding.names(tables) + " map to one topic, " + settings.get("topic.prefix", "") + "."
                        + topic(tables.get(0)) + "; create a source for them with"
                        + " topic.naming.strategy=io.debezium.schema." + (settings.isPostgres() ? "Schema" : "Default")
                        + "UnicodeTopicNamingStrategy",
                settings.has("transforms"));
    }
}
