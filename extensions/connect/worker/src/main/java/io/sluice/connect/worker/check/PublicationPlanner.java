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
 *
 * <p>A publication for all tables, or for a partitioned table without a key, would cover later tables unchecked. The
 * planner lists the present ones instead wherever that loses no row.
 */
final class PublicationPlanner {
    private static final String VIA_ROOT = "publish.via.partition.root";
    private static final String ROOT_OPTION = "publish_via_partition_root = true";
    private static final String USE_FILTER = "set " + DebeziumSettings.PUBLICATION_MODE + "=filtered";
    private static final Map<String, String> OPERATIONS =
            Map.of("c", "insert", "u", "update", "d", "delete", "t", "truncate");

    private final DebeziumSettings settings;
    private final Publication publication;
    private final List<Table> tables;
    private final Partitions partitions;
    private final Set<Table> selected;
    private final String mode;
    private final List<String> skipped;
    private final IdentityRules identities;
    private final boolean shares;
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
        identities = new IdentityRules(settings);
        shares = mode.equals("all_tables") && (publication.exists() ? publication.shared() : listSuffices());
        rewrites = (shares || mode.equals("filtered")) && publication.changeable() && !publication.allTables();
        createsForAll = mode.equals("all_tables") && !publication.exists() && !shares;
        boolean selectsOnlyRoots = selected.stream().anyMatch(table -> table.is(Trait.PARTITIONED))
                && selected.stream().allMatch(table -> table.parent() == null);
        boolean wantsRoots = settings.has(VIA_ROOT) ? settings.isTrue(VIA_ROOT) : selectsOnlyRoots;
        viaRoot = publication.exists() ? publication.viaRoot() : wantsRoots;
        needsIdentity = publication.exists() ? publication.needsIdentity() : !skipped.containsAll(List.of("u", "d"));
    }

    static Plan plan(DebeziumSettings settings, Publication publication, List<Table> tables) {
        return new PublicationPlanner(settings, publication, tables).plan();
    }

    /** Some hosted databases let a role publish all tables, although it owns none. */
    private boolean listSuffices() {
        return publication.changeable()
                && selected.stream().noneMatch(table -> table.is(Trait.NOT_OWNED))
                && (settings.canCatchUp() || !selectsLaterTables());
    }

    private boolean selectsLaterTables() {
        return !new NameList(settings.get(DebeziumSettings.TABLE_LIST, ""))
                .namesOnly(tables.stream().map(Table::name).collect(Collectors.toSet()));
    }

    private Plan plan() {
        List<Table> wanted = where(table -> selected.contains(table) && !isRedundant(table));
        findings.addAll(TableCheck.findings(settings, wanted));
        wanted.forEach(this::check);
        Set<Table> failed = findings.stream()
                .filter(finding -> finding.refuses() != Refuses.NEVER && !finding.isNote())
                .flatMap(finding -> finding.tables().stream())
                .collect(Collectors.toSet());
        boolean isSafe = checkOtherTables(wanted);
        checkRights(wanted);
        noteLaterTables();

        List<Table> added = where(table -> isMissing(table)
                && mayAdd(table)
                && !isReplacedByPartitions(table)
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
                (shares && settings.canCatchUp()) || selected.stream().anyMatch(this::isReplacedByPartitions),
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

    private boolean isReplacedByPartitions(Table table) {
        return isKeylessParent(table) && rewrites && !viaRoot && !table.is(Trait.LISTED) && settings.canCatchUp();
    }

    private boolean isKeylessParent(Table table) {
        return needsIdentity && table.is(Trait.PARTITIONED) && table.lacksKey();
    }

    /** Whether PostgreSQL demands an identity of it already. */
    private boolean isCovered(Table table) {
        return !table.is(Trait.UNPUBLISHED) || partitions.above(table).anyMatch(above -> !above.is(Trait.UNPUBLISHED));
    }

    private boolean mayAdd(Table table) {
        return rewrites && !table.is(Trait.NOT_OWNED);
    }

    private boolean isDropped(Table table) {
        return rewrites
                && !publication.shared()
                && table.is(Trait.LISTED)
                && !selected.contains(table)
                && !selected.isEmpty();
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
                        mode.equals("filtered") || shares || createsForAll ? Refuses.ALWAYS : Refuses.IF_NAMED,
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
        if (needsIdentity && identities.removesIdentity(table)) {
            report(
                    Refuses.ALWAYS,
                    table,
                    IdentityRules.SETTING + " leaves " + table.quoted()
                            + " without a replica identity, so PostgreSQL would refuse to update or delete its rows; choose "
                            + (table.is(Trait.GENERATED)
                                    ? "DEFAULT, with a key of columns that are not generated"
                                    : "FULL"));
        }
    }

    private boolean lacksIdentity(Table table) {
        return needsIdentity
                && table.is(Trait.NO_IDENTITY)
                && !table.is(Trait.UNLOGGED)
                && !table.is(Trait.PARTITIONED)
                && (isCovered(table)
                        || !selected.contains(table)
                        || identities.statement(table).isEmpty());
    }

    private static String identityLine(Table table, String effect) {
        if (table.is(Trait.GENERATED)) {
            return table.quoted() + " has no replica identity without generated columns, so PostgreSQL " + effect + "; "
                    + (table.lacksKey() ? "give it a primary key of other columns that is not deferrable, and " : "")
                    + "run ALTER TABLE " + table.quoted() + " REPLICA IDENTITY DEFAULT";
        }
        String lack = table.is(Trait.DEFERRABLE_KEY) ? "a deferrable primary key" : "no replica identity";
        return table.quoted() + " has " + (table.is(Trait.NO_KEY) ? "no primary key" : lack) + ", so PostgreSQL "
                + effect
                + (table.is(Trait.NO_KEY) ? "; add one, or run" : "; run") + " ALTER TABLE " + table.quoted()
                + " REPLICA IDENTITY FULL";
    }

    /** Looks at what the publication covers besides, and tells whether it may be created. */
    private boolean checkOtherTables(List<Table> wanted) {
        Set<Table> checked = wanted.stream().flatMap(partitions::leaves).collect(Collectors.toSet());
        List<Table> others =
                where(table -> lacksIdentity(table) && !checked.contains(table) && (createsForAll || isCovered(table)));
        if (!others.isEmpty()) {
            findings.add(Finding.of(
                    createsForAll ? Refuses.ALWAYS : Refuses.NEVER,
                    "PostgreSQL " + (createsForAll ? "would refuse" : "refuses") + " to update or delete rows of "
                            + Finding.names(others) + ", which the publication " + publication.quoted()
                            + (createsForAll ? " would cover; " + USE_FILTER + ", or" : " covers;")
                            + (others.stream().anyMatch(table -> table.is(Trait.GENERATED))
                                    ? " give each a primary key without generated columns, and REPLICA IDENTITY DEFAULT"
                                    : " give each a primary key or REPLICA IDENTITY FULL")));
        }
        return !createsForAll || tables.stream().noneMatch(this::lacksIdentity);
    }

    private void noteLaterTables() {
        for (Table parent : where(table -> selected.contains(table) && isKeylessParent(table))) {
            findings.add(Finding.note(parent.quoted() + " has no key that is a replica identity, so "
                    + (isReplacedByPartitions(parent)
                            ? "a new partition is copied only after its check"
                            : "PostgreSQL will refuse updates and deletes in a new partition")
                    + (parent.is(Trait.GENERATED)
                            ? "; give it a primary key without generated columns"
                            : "; give the table and each new partition REPLICA IDENTITY FULL")));
        }
        String begin = "the publication " + publication.quoted();
        if (needsIdentity && (createsForAll || publication.allTables())) {
            findings.add(Finding.note(begin + " is for all tables, so PostgreSQL will refuse updates and deletes in any"
                    + " later table without a primary key; " + (createsForAll ? USE_FILTER : "create each with one")));
        } else if (shares && selectsLaterTables()) {
            findings.add(Finding.note(begin + " has only checked tables, so a later table "
                    + (settings.canCatchUp() ? "begins with a snapshot at the next check" : "needs a restart")
                    + "; if you need its first changes, name a publication FOR ALL TABLES in publication.name"));
        }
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

    private List<String> statements(List<Table> copied) {
        List<Table> added = new ArrayList<>(copied);
        added.addAll(heartbeatTables());
        List<String> statements = new ArrayList<>();
        where(selected::contains).forEach(table -> identities.statement(table).ifPresent(statements::add));
        if (createsForAll) {
            statements.add(publication.create() + " FOR ALL TABLES" + options());
        } else if (shares && !publication.exists()) {
            String create = added.isEmpty() ? publication.create() : publication.add(added);
            statements.add(create + options() + "; " + publication.markAsShared());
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

    private List<Table> heartbeatTables() {
        return where(settings.heartbeatFilter()
                .and(table -> shares && mayAdd(table) && !selected.contains(table) && !isCovered(table))
                .and(table -> !table.is(Trait.PARTITIONED) && !table.is(Trait.UNLOGGED) && !lacksIdentity(table)));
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
