/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import io.sluice.connect.worker.check.Finding.Refuses;
import io.sluice.connect.worker.check.Table.Trait;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides what {@code publication.autocreate.mode} may do. PostgreSQL refuses the application's updates and deletes in a
 * published table without a replica identity, and Debezium would publish whatever its filters select.
 */
final class PublicationPlanner {
    private static final String VIA_ROOT = "publish.via.partition.root";
    private static final String ROOT_OPTION = "publish_via_partition_root = true";
    private static final Map<String, String> OPERATIONS =
            Map.of("c", "insert", "u", "update", "d", "delete", "t", "truncate");

    private final DebeziumSettings settings;
    private final Publication publication;
    private final List<Table> tables;
    private final Partitions partitions;
    private final Set<Table> selected;
    private final String mode;
    private final List<String> skipped;
    private final boolean rewrites;
    private final boolean createsForAll;
    private final boolean viaRoot;
    private final boolean needsIdentity;
    private final List<Finding> findings = new ArrayList<>();

    private PublicationPlanner(DebeziumSettings settings, Publication publication, List<Table> tables) {
        this.settings = settings;
        this.publication = publication;
        this.tables = tables;
        partitions = new Partitions(tables);
        selected = tables.stream().filter(settings.tableFilter()).collect(Collectors.toSet());
        mode = settings.choice(DebeziumSettings.PUBLICATION_MODE, "all_tables");
        skipped = NameList.split(settings.choice("skipped.operations", ""));
        rewrites = mode.equals("filtered") && publication.changeable() && !publication.allTables();
        createsForAll = mode.equals("all_tables") && !publication.exists();
        boolean selectsOnlyRoots = selected.stream().anyMatch(table -> table.is(Trait.PARTITIONED))
                && selected.stream().allMatch(table -> table.parent() == null);
        boolean wantsRoots = settings.has(VIA_ROOT) ? settings.isTrue(VIA_ROOT) : selectsOnlyRoots;
        viaRoot = publication.exists() ? publication.viaRoot() : wantsRoots;
        needsIdentity = publication.exists() ? publication.needsIdentity() : !skipped.containsAll(List.of("u", "d"));
    }

    static Plan plan(DebeziumSettings settings, Publication publication, List<Table> tables) {
        return new PublicationPlanner(settings, publication, tables).plan();
    }

    private Plan plan() {
        List<Table> wanted = where(table -> selected.contains(table) && !isRedundant(table));
        findings.addAll(TableCheck.findings(settings, wanted));
        wanted.forEach(this::check);
        Set<Table> failed = findings.stream()
                .filter(finding -> finding.refuses() != Refuses.NEVER)
                .flatMap(finding -> finding.tables().stream())
                .collect(Collectors.toSet());
        boolean isSafe = checkOtherTables(wanted);
        checkRights(wanted);

        List<Table> added = where(table -> isMissing(table)
                && mayAdd(table)
                && !failed.contains(table)
                && partitions.leaves(table).noneMatch(failed::contains));
        Set<Table> arriving = new HashSet<>(added);
        arriving.addAll(where(this::isPublished));
        return new Plan(
                tables,
                wanted.stream().filter(arriving::contains).toList(),
                selected.stream()
                        .filter(table -> isRedundant(table) || (rewrites && !arriving.contains(table)))
                        .collect(Collectors.toSet()),
                statements(added),
                isSafe && (publication.exists() || !mode.equals("filtered") || !added.isEmpty()),
                findings);
    }

    private List<Table> where(Predicate<Table> condition) {
        return tables.stream().filter(condition).toList();
    }

    private boolean isPublished(Table table) {
        return createsForAll
                ? !table.is(Trait.UNLOGGED) && (viaRoot ? table.parent() == null : !table.is(Trait.PARTITIONED))
                : !table.is(Trait.UNPUBLISHED);
    }

    /** Whether its rows are in the topic of its ancestor, or in those of its partitions. */
    private boolean isRedundant(Table table) {
        return viaRoot
                ? partitions.above(table).anyMatch(selected::contains) && (rewrites || !isPublished(table))
                : table.is(Trait.PARTITIONED) && partitions.leaves(table).allMatch(selected::contains);
    }

    /** A parent is published beside its partitions, so that later partitions are too. */
    private boolean isMissing(Table table) {
        return selected.contains(table)
                && !table.is(Trait.LISTED)
                && !(viaRoot && isRedundant(table))
                && (!isPublished(table) || partitions.above(table).anyMatch(this::isDropped));
    }

    private boolean mayAdd(Table table) {
        return rewrites && !table.is(Trait.NOT_OWNED);
    }

    private boolean isDropped(Table table) {
        return rewrites && table.is(Trait.LISTED) && !selected.contains(table) && !selected.isEmpty();
    }

    private void check(Table table) {
        partitions
                .leaves(table)
                .filter(leaf -> leaf.is(Trait.UNLOGGED))
                .forEach(leaf -> report(
                        Refuses.IF_NAMED,
                        table,
                        leaf.quoted() + " is unlogged, so its changes can't be read; run ALTER TABLE " + leaf.quoted()
                                + " SET LOGGED"));
        partitions.leaves(table).filter(this::lacksIdentity).forEach(leaf -> {
            if (table.is(Trait.UNPUBLISHED)) {
                report(
                        mode.equals("filtered") || createsForAll ? Refuses.ALWAYS : Refuses.IF_NAMED,
                        table,
                        identityLine(leaf, "would refuse to update or delete its rows once it is published"));
            } else {
                report(Refuses.NEVER, table, identityLine(leaf, "refuses to update or delete its published rows"));
            }
        });
        if (table.is(Trait.PARTITIONED) && !viaRoot) {
            report(
                    Refuses.IF_ASKED,
                    table,
                    "the topic of " + table.quoted()
                            + " gets no changes, because they have the names of its partitions; "
                            + (publication.exists()
                                    ? "run ALTER PUBLICATION " + publication.quoted() + " SET (" + ROOT_OPTION + ")"
                                    : "set " + VIA_ROOT + "=true"));
        }
        if (needsIdentity && losesIdentity(table)) {
            report(
                    Refuses.ALWAYS,
                    table,
                    "replica.identity.autoset.values leaves " + table.quoted()
                            + " without a replica identity, so PostgreSQL would refuse to update or delete its rows; choose FULL");
        }
    }

    private boolean lacksIdentity(Table table) {
        return needsIdentity
                && table.is(Trait.NO_IDENTITY)
                && !table.is(Trait.UNLOGGED)
                && !table.is(Trait.PARTITIONED);
    }

    private static boolean lacksKey(Table table) {
        return table.is(Trait.NO_KEY) || table.is(Trait.DEFERRABLE_KEY);
    }

    private boolean losesIdentity(Table table) {
        String harmful = lacksKey(table) ? "(?i).*:\\s*(NOTHING|DEFAULT)" : "(?i).*:\\s*NOTHING";
        return NameList.split(settings.get("replica.identity.autoset.values", "")).stream()
                .filter(rule -> rule.matches(harmful))
                .anyMatch(rule -> new NameList(rule.substring(0, rule.lastIndexOf(':'))).matches(table.name()));
    }

    private static String identityLine(Table table, String effect) {
        String lack = table.is(Trait.DEFERRABLE_KEY) ? "a deferrable primary key" : "no replica identity";
        return table.quoted() + " has " + (table.is(Trait.NO_KEY) ? "no primary key" : lack) + ", so PostgreSQL "
                + effect
                + (table.is(Trait.NO_KEY) ? "; add one, or run" : "; run") + " ALTER TABLE " + table.quoted()
                + " REPLICA IDENTITY FULL";
    }

    /** Looks at what the publication covers besides, now or later, and tells whether it may be created. */
    private boolean checkOtherTables(List<Table> wanted) {
        where(table -> needsIdentity && selected.contains(table) && table.is(Trait.PARTITIONED) && lacksKey(table))
                .forEach(table -> report(
                        Refuses.NEVER,
                        table,
                        table.quoted()
                                + " has no key that is a replica identity, so PostgreSQL will refuse updates and deletes in a new"
                                + " partition; give the table and each new partition REPLICA IDENTITY FULL"));
        if (!createsForAll && !publication.allTables()) {
            return true;
        }
        Set<Table> checked = wanted.stream().flatMap(partitions::leaves).collect(Collectors.toSet());
        List<Table> others = where(table -> lacksIdentity(table) && !checked.contains(table));
        String remedy = "; set " + DebeziumSettings.PUBLICATION_MODE + "=filtered";
        String begin = "the publication " + publication.quoted() + " is for all tables, so PostgreSQL ";
        if (!others.isEmpty()) {
            findings.add(Finding.of(
                    createsForAll ? Refuses.ALWAYS : Refuses.NEVER,
                    begin + (createsForAll ? "would refuse" : "refuses") + " to update or delete rows of "
                            + Finding.names(others) + (createsForAll ? remedy + ", or" : ";")
                            + " give each a primary key or REPLICA IDENTITY FULL"));
        } else if (createsForAll && needsIdentity) {
            findings.add(Finding.of(
                    Refuses.NEVER,
                    begin + "will refuse updates and deletes in any later table without a primary key" + remedy));
        }
        return !createsForAll || tables.stream().noneMatch(this::lacksIdentity);
    }

    private void checkRights(List<Table> wanted) {
        List<Table> missing = wanted.stream()
                .filter(table -> !isPublished(table) && !mayAdd(table))
                .filter(table -> !table.is(Trait.UNLOGGED) && !table.is(Trait.LISTED))
                .toList();
        if (createsForAll || publication.allTables()) {
            missing.stream()
                    .filter(table -> viaRoot)
                    .forEach(table -> report(
                            Refuses.IF_ASKED,
                            table,
                            "the changes of " + table.quoted()
                                    + " have the name of its partitioned table; copy that instead"));
        } else if (!missing.isEmpty()) {
            // Who creates the publication owns it, so the connector could not add the other tables later.
            List<Table> named = publication.exists() ? missing : wanted;
            boolean needsOption =
                    !publication.exists() && named.stream().anyMatch(table -> table.is(Trait.PARTITIONED));
            findings.add(new Finding(
                    Refuses.IF_NAMED,
                    missing,
                    settings.get("database.user", "") + " can't publish the changes; run as a superuser: "
                            + publication.add(named) + (needsOption ? options() : "")));
        }
    }

    private List<String> statements(List<Table> added) {
        List<String> statements = new ArrayList<>();
        if (createsForAll) {
            statements.add(publication.create() + " FOR ALL TABLES" + options());
        } else if (mode.equals("no_tables") && !publication.exists()) {
            statements.add(publication.create() + options());
        } else if (!added.isEmpty()) {
            statements.add(publication.add(added) + (publication.exists() ? "" : options()));
        }
        List<Table> dropped = where(this::isDropped);
        if (!dropped.isEmpty()) {
            statements.add(publication.drop(dropped));
        }
        return statements;
    }

    private String options() {
        List<String> options = new ArrayList<>();
        if (viaRoot) {
            options.add(ROOT_OPTION);
        }
        Map<String, String> published = new TreeMap<>(OPERATIONS);
        if (published.keySet().removeAll(skipped)) {
            options.add("publish = '" + String.join(",", published.values()) + "'");
        }
        return options.isEmpty() ? "" : " WITH (" + String.join(", ", options) + ")";
    }

    private void report(Refuses refuses, Table table, String line) {
        findings.add(new Finding(refuses, List.of(table), line));
    }
}
