/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.elasticsearch;

import io.sluice.connectors.Batch;
import io.sluice.connectors.Change;
import io.sluice.connectors.Messages;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import io.sluice.connectors.document.DocumentSinkTask;
import io.sluice.connectors.document.LargeValues;
import io.sluice.connectors.document.NoteStore;
import io.sluice.connectors.redelivery.Row;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.RetriableException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends each poll in bulk requests. A retry sends all of it again, which the documents' ids make harmless. */
public final class ElasticsearchSinkTask extends DocumentSinkTask {
    private static final Logger LOG = LoggerFactory.getLogger(ElasticsearchSinkTask.class);

    private final Map<String, String> indexes = new HashMap<>();
    private final Map<String, Boolean> streams = new HashMap<>();
    private final Set<String> mapped = new HashSet<>();
    private final Set<String> existing = new HashSet<>();
    private final Conflicts conflicts = new Conflicts();
    private Options options;
    private Verbatim verbatim;
    private Server server;

    @Override
    protected ConfigDef definition() {
        return ElasticsearchSinkConnector.definition();
    }

    @Override
    protected long retryTimeoutMs(Settings settings) {
        return new Options(settings).retryTimeoutMs;
    }

    @Override
    protected NoteStore connect(Settings settings) {
        options = new Options(settings);
        verbatim = new Verbatim(options);
        server = new Server(settings);
        if (!options.ignored.isEmpty()) {
            notice(
                    "ignored",
                    "The sink ignores " + String.join(", ", options.ignored) + ", as when it was created."
                            + " Remove these settings, or create the sink again");
        }
        return new NoteIndex(server);
    }

    @Override
    protected void write(Collection<SinkRecord> records) {
        Batch batch = batch(records);
        List<Action> forStreams = send(plan(records, batch), batch);
        forStreams.forEach(action -> addStream(action.index()));
        if (!send(plan(forStreams.stream().map(Action::record).toList(), batch), batch)
                .isEmpty()) {
            throw new TableProblem(
                    "The data stream " + forStreams.get(0).index() + " does not even take new documents");
        }
        conflicts.report(notes()::warn, notes()::withdraw);
        batch.reportRefusals();
    }

    @Override
    protected Row documentOf(Change original) {
        Change change = read(original.record());
        if (change == null) {
            return null;
        }
        String index = index(change.record());
        // In a data stream, a later record of the same key does not supersede a refused one.
        boolean stream = isStream(index) || (!options.upserts && streams.computeIfAbsent(index, server::isDataStream));
        String id = change.isTruncate() ? null : Action.id(change, stream, options);
        return new Row(
                index,
                id,
                options.upserts && change.row() != null ? change.row().keySet() : null);
    }

    @Override
    public void stop() {}

    private String index(SinkRecord record) {
        return indexes.computeIfAbsent(record.topic(), options.names::of);
    }

    private boolean isStream(String index) {
        return options.names.areStreams || streams.getOrDefault(index, false);
    }

    private void addStream(String index) {
        if (options.upserts || !options.versionHeader.isEmpty()) {
            throw new TableProblem("The data stream " + index
                    + " only adds documents. Remove write.method and external.version.header");
        }
        streams.put(index, true);
    }

    /** Returns null if the record asks for nothing. */
    private Change read(SinkRecord record) {
        Change change = options.confluent ? verbatim.read(record) : Change.of(record);
        if (change == null || (change.isDelete() && (options.onNull.equals("ignore") || options.ignoresKey(record)))) {
            return null;
        }
        return change.withoutExtendedJson();
    }

    private List<Action> plan(Collection<SinkRecord> records, Batch batch) {
        var actions = new ArrayList<Action>(records.size());
        var large = new LargeValues(
                this::documentOf, change -> server.document(index(change.record()), Action.id(change, false, options)));
        for (SinkRecord record : records) {
            if (record.value() == null && options.onNull.equals("fail")) {
                throw new ConnectException("The record " + Change.position(record) + " has no value. To go on, set "
                        + Options.ON_NULL + " to delete or ignore");
            }
            String index = index(record);
            try {
                Change change = read(record);
                if (change != null && change.isTruncate()) {
                    notes().keepRows(
                                    record,
                                    SourceTable.of(change),
                                    "index " + index,
                                    "the sink never empties an index");
                } else if (change != null) {
                    actions.add(action(change, index, large));
                }
            } catch (Refusal e) {
                refuse(record, e.getMessage(), options.onInvalid, "drop.invalid.message=true", batch);
            }
        }
        return actions;
    }

    private boolean replaces(SinkRecord record, String index) {
        return !isStream(index) && !options.ignoresKey(record);
    }

    private Action action(Change change, String index, LargeValues large) {
        try {
            // A header may give an update a version that does not follow that of the stored document.
            boolean follows = replaces(change.record(), index) && options.versionHeader.isEmpty();
            Change whole = follows ? large.complete(change) : change;
            Action action = Action.of(whole, index, isStream(index), options);
            prepare(index, whole);
            return action;
        } catch (Refusal e) {
            waitForSource("index " + index, change, name -> false);
            throw e;
        }
    }

    private void prepare(String index, Change change) {
        SinkRecord record = change.record();
        SourceTable source = SourceTable.of(change);
        if (options.names.external && !existing.contains(index)) {
            server.requireTarget(index);
            existing.add(index);
        }
        if (!options.names.isChosen(record.topic()) && !options.ignoresKey(record)) {
            notes().claim(source, index, false, "Give each its own index, as with topic.index.map=TOPIC:INDEX");
        }
        if (replaces(record, index)) {
            columns().see(source, index, change);
            warnOfHiddenUpdates(source, index, change);
        }
        if (options.ignoresKey(record) ? !options.generatesIds : (!isStream(index) && change.key() == null)) {
            notes().checkPosition(record, index);
        }
        if (options.usesSchema(record) && !change.isDelete() && !isStream(index) && !mapped.contains(index)) {
            server.provideMapping(index, verbatim.mapping(record.valueSchema()));
            mapped.add(index);
        }
    }

    /** Returns the actions whose targets turn out to be data streams. Asking beforehand would need another right. */
    private List<Action> send(List<Action> actions, Batch batch) {
        if (actions.isEmpty()) {
            return actions;
        }
        long bytes = actions.stream().mapToLong(action -> action.lines().length).sum();
        boolean split = actions.size() > 1 && (bytes > options.requestBytes || actions.size() > options.batchSize);
        List<Outcome> outcomes = split ? List.of() : server.bulk(actions);
        if (!outcomes.isEmpty()) {
            return evaluate(actions, outcomes, batch);
        } else if (actions.size() == 1) {
            refuseMalformed(actions.get(0), "its " + bytes + " bytes are above http.max_content_length", batch);
            return List.of();
        }
        var forStreams = new ArrayList<>(send(actions.subList(0, actions.size() / 2), batch));
        forStreams.addAll(send(actions.subList(actions.size() / 2, actions.size()), batch));
        return forStreams;
    }

    private List<Action> evaluate(List<Action> actions, List<Outcome> outcomes, Batch batch) {
        var forStreams = new ArrayList<Action>();
        int outdated = 0;
        for (int i = 0; i < actions.size(); i++) {
            Action action = actions.get(i);
            String reason = outcomes.get(i).reason();
            switch (outcomes.get(i).kind()) {
                case WRITTEN -> conflicts.written(action);
                case OUTDATED -> {
                    acceptConflict(action, reason);
                    outdated++;
                }
                case DATA_STREAM -> forStreams.add(action);
                case REFUSED -> {
                    if (outcomes.get(i).isAboutAColumn()) {
                        waitForColumn("index " + action.index(), read(action.record()), Outcome.withoutValue(reason));
                    }
                    refuseMalformed(action, reason, batch);
                }
                case MISMATCH -> {
                    waitForMismatch("index " + action.index(), action.record(), reason);
                    refuseMalformed(action, reason, batch);
                }
                case RETRIABLE -> throw new RetriableException("Elasticsearch cannot write now: " + reason);
                case FATAL ->
                    throw new TableProblem(
                            "The sink waits until it can write the index " + action.index() + ": " + reason);
            }
        }
        if (outdated > 0) {
            LOG.info("{} records changed nothing: their documents have the same or a higher version", outdated);
        }
        return forStreams;
    }

    /** Without an external version, a conflict does not show that the record is old. */
    private void acceptConflict(Action action, String reason) {
        if (options.upserts) {
            throw new RetriableException("Elasticsearch cannot write now: " + reason);
        } else if (options.confluent && isStream(action.index()) && !options.ignoresKey(action.record())) {
            notes().differ("The data stream " + action.index()
                    + " keeps only the first record of each key. Set key.ignore=true");
        } else if (!isStream(action.index()) && options.versionHeader.isEmpty()) {
            conflicts.skipped(action);
        }
    }

    private void refuseMalformed(Action action, String reason, Batch batch) {
        refuse(action.record(), reason, options.onMalformed, "behavior.on.malformed.documents=warn", batch);
    }

    private void refuse(SinkRecord record, String reason, Options.Reaction reaction, String remedy, Batch batch) {
        String cause = "index " + index(record) + ": " + reason;
        String line = Messages.oneLine("The record " + Change.position(record) + " was refused: " + cause);
        switch (reaction) {
            case REFUSE -> batch.refuse(record, cause);
            case FAIL -> throw new ConnectException(line + ". To skip such records, set " + remedy);
            case DROP -> {
                notes().warn("The index " + index(record)
                        + " lacks records that the sink has dropped. The worker's log names them");
                LOG.warn("{}", line);
            }
        }
    }
}
