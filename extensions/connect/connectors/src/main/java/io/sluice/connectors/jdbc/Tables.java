/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Batch;
import io.sluice.connectors.Change;
import io.sluice.connectors.Flattening;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.TopicIds;
import io.sluice.connectors.jdbc.Write.Action;
import io.sluice.connectors.redelivery.Row;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.connect.sink.SinkRecord;

/** Plans the writes of a batch, and remembers the table of each source. It works between transactions. */
final class Tables {
    private static final class Target {
        private final Table table;

        /** False if a delete has found it, which neither creates a table nor claims it. */
        private final boolean takesRows;

        /** Only a write of another shape can have other fields. */
        private Write.Shape shape;

        private Set<String> fields;
        private Set<?> keyFields;
        private DocumentFields documents;

        Target(Table table, boolean takesRows) {
            this.table = table;
            this.takesRows = takesRows;
        }
    }

    private final Database database;
    private final Options options;
    private final TopicIds topics;
    private final Routes routes;
    private final Warnings warnings;
    private final Evolution evolution;
    private final Map<SourceTable, Target> targets = new HashMap<>();

    /** The sources whose tables were read for the current batch. */
    private final Set<SourceTable> fresh = new HashSet<>();

    /** The misfits that the current batch has to live with. */
    private final Set<List<Object>> accepted = new HashSet<>();

    private final List<Misfit> misfits = new ArrayList<>();
    private SinkRecord planning;

    Tables(Evolution evolution, TopicIds topics) {
        this.evolution = evolution;
        this.topics = topics;
        database = evolution.database();
        options = evolution.options();
        routes = evolution.routes();
        warnings = evolution.warnings();
    }

    List<Write> plan(Batch batch) {
        fresh.clear();
        accepted.clear();
        warnings.beginBatch();
        List<Write> writes = batch.convert(change -> {
            planning = change.record();
            Change projected = options.projection.apply(change.withoutExtendedJson());
            try {
                return projected == null ? null : plan(SourceTable.of(projected), projected);
            } catch (SQLException e) {
                throw SqlErrors.failure(e);
            }
        });
        planning = null;
        return writes;
    }

    /** Unlike the other methods, this belongs into the batch's transaction. Returns the writes that remain. */
    List<Write> truncate(List<Write> writes) throws SQLException {
        return Truncation.apply(database, routes, writes);
    }

    /**
     * Looks only at the key, so that a change which the table refuses still has a row. Null if the sink ignores it.
     *
     * @param mergedTopics gets the other topics of its table
     */
    Row rowOf(Change given, Set<String> mergedTopics) throws SQLException {
        Change change = options.projection.apply(given.withoutExtendedJson());
        if (change == null || (change.isTruncate() && !options.truncates)) {
            return null;
        }
        SourceTable source = SourceTable.of(change);
        Target target = targets.get(source);
        if (target == null || (change.row() != null && !target.takesRows)) {
            target = load(source, change);
            if (target.table != null) {
                mergedTopics.addAll(routes.otherTopics(source, target.table.name()));
            }
            // The database would end a transaction that stays open while the topics are read.
            database.connection().commit();
        }
        if (change.isTruncate()) {
            targets.remove(source);
            boolean keepsRows = target.table != null && obstacle(source, target.table) != null;
            database.connection().commit();
            if (keepsRows) {
                return null;
            }
        }
        if (target.table == null) {
            return null;
        }
        boolean onlyAdds = options.mode == Action.INSERT && !options.projection.deletes();
        boolean isWhole = change.row() == null
                || change.origin().equals("mongodb")
                || (SourceTable.isRelational(change) && change.unavailable().isEmpty());
        return new Row(
                target.table.name().toString(),
                onlyAdds ? null : target.table.keyOf(change),
                isWhole ? null : Set.copyOf(change.row().keySet()),
                target.table.keyPartsOf(change));
    }

    /** The record at which {@link #plan(Batch)} has thrown, or null. */
    SinkRecord unplanned() {
        return planning;
    }

    /** For when a user or another task may have changed tables or routes. */
    void forget() {
        targets.clear();
    }

    private Write plan(SourceTable source, Change change) throws SQLException {
        Target target = targets.get(source);
        if (target == null
                || (change.row() != null ? !target.takesRows : target.table == null && !fresh.contains(source))) {
            target = load(source, change);
        }
        if (target.table == null) {
            if (change.isTruncate() && !topics.hasOnePartition(source.topic())) {
                evolution.differ(
                        "A new table may get rows that a TRUNCATE has removed from " + source
                                + ", because partitions have no common order. Delete them",
                        Change.position(change.record()));
            }
            return null;
        } else if (change.isTruncate()) {
            targets.remove(source); // It has no key, from which pk.mode could have taken that of the table.
            return planTruncate(source, target.table, change);
        }
        while (true) {
            misfits.clear();
            try {
                Write write = target.table.plan(target.documents.complete(change), options.mode, misfits);
                if ((misfits.isEmpty() || !mayHaveChanged(source, target, change))
                        && hasKnownFields(source, target, write)) {
                    evolution.refuseRounding(target.table, misfits);
                    return write;
                }
            } catch (Refusal e) {
                if (!mayHaveChanged(source, target, change)) {
                    throw e;
                }
            }
            target = load(source, change);
            if (target.table == null) {
                return null;
            }
        }
    }

    /** Nothing is decided on a remembered table, which somebody may have altered meanwhile. */
    private boolean mayHaveChanged(SourceTable source, Target target, Change change) throws SQLException {
        return !fresh.contains(source)
                || (accepted.add(List.of(target, List.copyOf(misfits)))
                        && evolution.resolve(target.table, change, misfits));
    }

    /** Returns false if the source's fields or its key have changed, and the table must be read first. */
    private boolean hasKnownFields(SourceTable source, Target target, Write write) throws SQLException {
        if (write == null || write.change().isDelete()) {
            return true;
        }
        Set<?> keyFields = write.change().key() instanceof Map<?, ?> key ? key.keySet() : Set.of();
        boolean sameKey = keyFields.equals(target.keyFields);
        if (sameKey && write.shape().equals(target.shape)) {
            return true;
        }
        Set<String> fields = SourceTable.isRelational(write.change()) ? Evolution.fields(write.change()) : null;
        if (fields != null && !(sameKey && fields.equals(target.fields))) {
            if (!fresh.contains(source)) {
                return false;
            }
            evolution.compareFields(source, target.table, write.change());
            target.fields = fields;
        }
        if (options.mode != Action.INSERT && options.flattening.hidesUpdates(write.change())) {
            evolution.differ(Flattening.warning(source, "The table " + target.table.name())
                    + ", remove ExtractNewRecordState, or accept this with insert.mode=insert");
        }
        target.shape = write.shape();
        target.keyFields = keyFields;
        return true;
    }

    private Write planTruncate(SourceTable source, Table table, Change change) throws SQLException {
        String obstacle = obstacle(source, table);
        if (obstacle == null) {
            return new Write(change, new Write.Shape(table, Action.TRUNCATE, List.of()), List.of());
        }
        String difference = "The table " + table.name() + " keeps the rows that a TRUNCATE has removed from " + source
                + ", because " + obstacle + ". Delete them";
        if (options.truncates) {
            evolution.differ(difference, Change.position(change.record()));
        } else {
            warnings.add(difference);
        }
        return null;
    }

    /** Why a TRUNCATE of the source may not empty the table, or null. */
    private String obstacle(SourceTable source, Table table) throws SQLException {
        if (!options.truncates) {
            return Options.TRUNCATE + " is not true";
        } else if (!routes.others(source, table.name()).isEmpty()) {
            return "it also has rows of another source";
        } else if (!options.rules.knowsAllSources() && mayHaveUnknownSource(source)) {
            return "it may have rows of a source that sluice_tables lacks";
        }
        return topics.hasOnePartition(source.topic()) ? null : "partitions have no common order";
    }

    /** An earlier build stored no routes. It named tables after topics, which a transformation may have renamed. */
    private boolean mayHaveUnknownSource(SourceTable source) throws SQLException {
        if (!routes.isAvailable()) {
            return true;
        }
        List<TableName> names = options.names.candidates(source, "");
        return routes.unroutedTopics().stream()
                .map(topic -> options.names.candidates(new SourceTable(topic, topic, "", ""), ""))
                .anyMatch(other -> other.equals(names) || !source.routed().equals(source.topic()));
    }

    private Target load(SourceTable source, Change change) throws SQLException {
        TableName name = new Router(database, options, routes, warnings).find(source, change);
        database.forgetStatements();
        Table table = name == null ? null : database.describe(name);
        if (name != null && table == null) {
            throw new TableProblem("The table " + name + " has no columns that the sink may use");
        } else if (table != null && options.projection.namesKey() && change.key() != null) {
            table = table.withKey(TableDefinition.keys(change));
        }
        // Tombstones follow the envelopes of their topic.
        targets.remove(new SourceTable(source.topic(), source.routed(), "", ""));
        var target = new Target(table, change.row() != null);
        target.documents = new DocumentFields(evolution, source, table);
        targets.put(source, target);
        fresh.add(source);
        return target;
    }
}
