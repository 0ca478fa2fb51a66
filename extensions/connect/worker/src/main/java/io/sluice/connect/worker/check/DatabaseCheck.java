/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Finding.Refuses;
import io.sluice.connect.worker.check.Table.Trait;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sorts what is wrong with a source's database into problems and warnings. A table that the stored settings already
 * select refuses no change, because a source must stay repairable, and its task does not publish that table.
 */
final class DatabaseCheck {
    /** Problems are the errors of this setting, and warnings its recommended values. {@code true} is stricter. */
    static final String CHECK = "sluice.check";

    /** The tables that must be copied, as {@code SCHEMA.TABLE} with commas; empty for all. */
    static final String TABLES = "sluice.check.tables";

    /** {@code true} says that the list of tables was meant to have all. */
    private static final String ALL_TABLES = "sluice.all.tables";

    private final DebeziumSettings settings;
    private final Optional<DebeziumSettings> stored;
    private final Plan plan;
    private final Set<String> named;
    private final Predicate<Table> wasSelected;
    private final List<Finding> findings = new ArrayList<>();
    private final List<String> rareValues = new ArrayList<>();

    DatabaseCheck(DebeziumSettings settings, Optional<DebeziumSettings> stored, Plan plan) {
        this.settings = settings;
        this.stored = stored;
        this.plan = plan;
        named = new LinkedHashSet<>(NameList.split(settings.get(TABLES, "")));
        wasSelected = stored.map(DebeziumSettings::tableFilter).orElse(table -> false);
        checkNames();
        findings.addAll(plan.findings());
        checkUnselected();
    }

    /** Adds the checks that need more than the list of tables. */
    void examine(SourceDatabase database) throws SQLException {
        findings.addAll(0, database.checkServer());
        if (stored.isEmpty()) {
            database.slot()
                    .filter(SourceDatabase.Slot::inUse)
                    .ifPresent(slot -> add(
                            Refuses.IF_ASKED,
                            "something else uses the replication slot " + slot.name()
                                    + "; choose another with slot.name=NAME"));
        }
        checkColumns(database, this::isNew, Refuses.IF_ASKED);
        checkColumns(database, table -> !isNew(table), Refuses.NEVER);
        new TruncateCheck(settings, database.connection())
                .warnings(plan.copied())
                .forEach(line -> findings.add(Finding.note(line)));
    }

    /** @param hasRun whether a task has recorded the tables with which the next one can compare */
    void checkAdded(BooleanSupplier hasRun) {
        List<Table> added = plan.copied().stream().filter(this::isNew).toList();
        if (stored.isEmpty() || added.isEmpty() || settings.snapshotMode().equals("always")) {
            return;
        }
        String remedy = "; sluice connect offsets --reset starts the whole source again";
        List<Table> without =
                added.stream().filter(settings.snapshotsWhenAdded().negate()).toList();
        if (!without.isEmpty()) {
            add(
                    Refuses.NEVER,
                    "no snapshot is taken of " + Finding.names(without) + ", because of snapshot.mode, "
                            + DebeziumSettings.SNAPSHOT_LIST + " or " + DebeziumSettings.SIGNAL_TABLE);
        } else if (!hasRun.getAsBoolean()) {
            add(
                    Refuses.NEVER,
                    Finding.names(added) + " may get no snapshot, because the source has not run with this build yet"
                            + remedy);
        }
        added.stream()
                .filter(settings.snapshotsWhenAdded())
                .filter(table -> table.is(Trait.NO_KEY))
                .forEach(
                        table -> add(
                                Refuses.NEVER,
                                table.name()
                                        + " has no primary key, so a recent row can arrive twice, in its snapshot and as a change"));
        if (settings.isTrue("schema.history.internal.store.only.captured.tables.ddl")) {
            add(
                    Refuses.IF_NAMED,
                    "the schema history lacks " + Finding.names(added)
                            + ", because it stores only captured tables; create another source");
        }
    }

    List<String> problems() {
        return findings.stream().filter(this::refuses).map(Finding::line).toList();
    }

    /** Only these have the rare values of ordinary types, of which nearly every running source would warn. */
    List<String> warnings() {
        Stream<String> lines =
                findings.stream().filter(finding -> !refuses(finding)).map(Finding::line);
        return Stream.concat(lines, rareValues.stream()).toList();
    }

    /** What is wrong now, be it a problem or a warning. */
    List<String> faults() {
        return findings.stream()
                .filter(finding -> !finding.isNote())
                .map(Finding::line)
                .toList();
    }

    List<String> notes() {
        return findings.stream().filter(Finding::isNote).map(Finding::line).toList();
    }

    private boolean refuses(Finding finding) {
        boolean isNamed = settings.all().get(TABLES) != null;
        boolean applies = switch (finding.refuses()) {
            case ALWAYS -> true;
            case IF_ASKED -> isNamed || settings.isTrue(CHECK);
            case IF_NAMED -> isNamed;
            case NEVER -> false;
        };
        return applies
                && (finding.tables().isEmpty()
                        || changesPublishing()
                        || finding.tables().stream().anyMatch(this::isNew));
    }

    /** These settings can harm a table that was selected before. */
    private boolean changesPublishing() {
        return Stream.of("plugin.name", "publication.name", DebeziumSettings.PUBLICATION_MODE, IdentityRules.SETTING)
                .anyMatch(key ->
                        !settings.get(key, "").equals(stored.orElse(settings).get(key, "")));
    }

    private boolean isNew(Table table) {
        return named.contains(table.name()) || !wasSelected.test(table);
    }

    private void checkNames() {
        // MySQL hides the tables for which a user has no right.
        String hidden = settings.isPostgres() ? "" : ", or " + settings.get("database.user", "") + " may not read it";
        Map<String, Table> existing = new TreeMap<>();
        plan.tables().forEach(table -> existing.put(table.name(), table));
        Predicate<Table> isSelected = settings.tableFilter();
        for (String name : named) {
            if (!existing.containsKey(name)) {
                String hint = existing.keySet().stream()
                        .filter(name::equalsIgnoreCase)
                        .findFirst()
                        .map(other -> " (did you mean " + other + "?)")
                        .orElse("");
                add(Refuses.IF_NAMED, "the table " + name + " does not exist" + hint + hidden);
            } else if (!isSelected.test(existing.get(name))) {
                add(
                        Refuses.IF_NAMED,
                        "the source's filters leave out " + name + "; change its include or exclude lists");
            }
        }
        NameList listed = new NameList(settings.get(DebeziumSettings.TABLE_LIST, ""));
        listed.unmatched(existing.keySet())
                .forEach(element ->
                        add(Refuses.NEVER, "no table matches " + element + " of table.include.list" + hidden));
        if (listed.isEmpty() && plan.tables().stream().noneMatch(isSelected)) {
            add(
                    Refuses.IF_NAMED,
                    "the database has no table" + (hidden.isEmpty() ? "" : " or does not exist" + hidden));
        }
    }

    private void checkUnselected() {
        if (!settings.isTrue(ALL_TABLES)) {
            return;
        }
        Predicate<Table> isSelected = settings.tableFilter();
        Partitions partitions = new Partitions(plan.tables());
        List<Table> others = plan.tables().stream()
                .filter(table -> table.parent() == null && !settings.isBuiltIn(table) && !isSelected.test(table))
                .filter(table -> !partitions.leaves(table).allMatch(isSelected))
                .toList();
        if (!others.isEmpty()) {
            add(
                    Refuses.NEVER,
                    "the source does not copy " + Finding.names(others)
                            + "; use sluice connect configure with --add-tables, or with " + ALL_TABLES + "=false");
        }
    }

    private void checkColumns(SourceDatabase database, Predicate<Table> which, Refuses refuses) {
        List<String> tables =
                plan.copied().stream().filter(which).map(Table::name).toList();
        if (tables.isEmpty()) {
            return;
        }
        try {
            for (var found : database.checkColumns(tables)) {
                if (found.rare()) {
                    rareValues.add(found.line());
                } else if (!found.refuses()) {
                    findings.add(Finding.note(found.line()));
                } else if (refuses == Refuses.NEVER || !isRemedyPlanned(found.line())) {
                    add(refuses, found.line());
                }
            }
        } catch (SQLException e) {
            // A task does not need this check, so its failure must not lock the settings of a running source.
            add(refuses, notChecked(e));
        }
    }

    private boolean isRemedyPlanned(String line) {
        String[] parts = line.split("; run ", 2);
        return parts.length == 2 && plan.statements().containsAll(List.of(parts[1].split("; ", -1)));
    }

    private void add(Refuses refuses, String line) {
        findings.add(Finding.of(refuses, line));
    }

    /** The command line knows these words, and prefers the plugin's own message about the connection. */
    static String notChecked(Exception cause) {
        return "the database could not be checked: "
                + String.valueOf(cause.getMessage()).replaceAll("\\s+", " ");
    }
}
