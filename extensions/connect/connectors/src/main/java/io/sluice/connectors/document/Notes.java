/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import static java.util.stream.Collectors.joining;

import io.sluice.connectors.Change;
import io.sluice.connectors.Differences;
import io.sluice.connectors.Messages;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.TableProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.sink.SinkRecord;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the sources of a sink apart, and shows where its copy may differ until a user deletes the warning. */
public final class Notes {
    private static final Logger LOG = LoggerFactory.getLogger(Notes.class);

    private final NoteStore store;
    private final String connector;
    private final boolean keepsSourcesApart;
    private final boolean mergesAll;
    private final Differences differences;
    private final boolean ignoresTruncate;
    private final BiConsumer<String, String> notices;
    private final Set<SourceTable> claimed = new HashSet<>();

    /** The sources of each target that the store did not take. */
    private final Map<String, Set<Note>> unstored = new HashMap<>();

    /** Says for each warning that is shown whether the store has it. */
    private final Map<String, Boolean> shown = new HashMap<>();

    private boolean loaded;

    /** The notices take a subject and its line, or null to withdraw it. */
    Notes(NoteStore store, Settings settings, BiConsumer<String, String> notices) {
        this.store = store;
        this.notices = notices;
        connector = connector(settings);
        keepsSourcesApart = settings.rules().keepsSourcesApart();
        mergesAll = settings.getBoolean(DocumentSinkConnector.MERGE);
        differences = Differences.of(settings);
        ignoresTruncate = String.valueOf(settings.originals().get("truncate.enabled"))
                .strip()
                .equalsIgnoreCase("false");
    }

    /** Several clusters may write to one server. */
    static String connector(Settings settings) {
        Object cluster = settings.originals().get("sluice.cluster.id");
        return settings.connectorName() + (cluster == null ? "" : "@" + cluster);
    }

    /**
     * Throws a {@link TableProblem} if the target has another source, and no setting merges them.
     *
     * @param remedy how to give each source its own target
     */
    public void claim(SourceTable source, String target, boolean merges, String remedy) {
        if (claimed.contains(source)) {
            return;
        }
        Note own = Note.ofSource(connector, source, target);
        boolean alone = !merges && !mergesAll;
        if (alone && sources(own, remedy).contains(own)) {
            claimed.add(source);
            return;
        }
        // Of two tasks that add rivals at the same time, at least one finds the other's note afterwards.
        if (!store.add(own) || (alone && !sources(own, remedy).contains(own))) {
            unstored.computeIfAbsent(target, first -> new HashSet<>()).add(own);
            if (alone) {
                notices.accept(
                        NoteStore.NAME,
                        "The sink may not create, read or write " + NoteStore.NAME
                                + ", so it can miss sources that overwrite each other. Allow it and restart the sink, or set merge.enabled=true");
            }
        }
        claimed.add(source);
    }

    /** Whether the store shows that nothing else writes this target. */
    public boolean isOnlySource(SourceTable source, String target) {
        Note own = Note.ofSource(connector, source, target);
        List<Note> all = store.find(Map.of("target", target));
        return all.contains(own)
                && all.stream().allMatch(other -> other.shares("connector", own) && !other.isRivalOf(own));
    }

    /** Announces a TRUNCATE that is not applied. If no warning can outlast the task, a {@link Refusal} does. */
    public void keepRows(SinkRecord record, SourceTable source, String target, String obstacle) {
        String line = Messages.oneLine("The " + target + " keeps the documents that a TRUNCATE has removed from "
                + source + ", because " + obstacle + ". Delete them");
        if (!ignoresTruncate) {
            differences.await(line, Change.position(record));
        }
        if (!store.add(Note.ofWarning(connector, line))) {
            throw new Refusal(line);
        }
        show(line, true);
    }

    /** For a record whose id is its position. A topic that was created again begins with another timestamp. */
    public void checkPosition(SinkRecord record, String target) {
        if (record.originalKafkaOffset() != 0) {
            return;
        }
        Note own = Note.ofFirstRecord(Change.position(record), record.timestamp(), target);
        List<Note> known = store.find(Map.of("target", own.text("target")));
        if (!known.contains(own)) {
            if (!known.isEmpty()) {
                differ("Another topic named " + record.originalTopic() + " was written to " + target
                        + " before. Offsets are the ids, so documents of the two topics may displace each other."
                        + " Give the new topic its own target");
            }
            store.add(own);
        }
    }

    /** Returns only if the user has accepted the difference, which then becomes a warning. */
    public void differ(String difference) {
        differences.await(difference);
        warn(difference);
    }

    /** Call it before the step that it is about, which a crash could otherwise leave unannounced. */
    public void warn(String message) {
        if (!shown.containsKey(message) && shown.size() < NoteStore.MAX_FOUND) {
            show(message, store.add(Note.ofWarning(connector, message)));
        }
    }

    /** Takes back a warning whose cause has ended by itself. */
    public void withdraw(String message) {
        try {
            store.remove(Map.of("_id", Note.ofWarning(connector, message).id()));
            shown.remove(message);
            notices.accept(message, null);
        } catch (ConnectException e) {
            LOG.warn("A warning stays in {}, although its cause has ended: {}", NoteStore.NAME, e.getMessage());
        }
    }

    void reload() {
        if (loaded && !shown.containsValue(true)) {
            return;
        }
        var stored = new HashSet<String>();
        store.find(Map.of("kind", "warning", "connector", connector)).forEach(note -> stored.add(note.text("message")));
        for (String message : List.copyOf(shown.keySet())) {
            if (!stored.contains(message) && shown.remove(message, true)) {
                notices.accept(message, null);
            }
        }
        stored.forEach(message -> show(message, true));
        loaded = true;
    }

    /** Returns the known sources of the note's target, unless one of them is a rival. */
    private List<Note> sources(Note own, String remedy) {
        String target = own.text("target");
        var all = new ArrayList<>(store.find(Map.of("target", target)));
        all.addAll(unstored.getOrDefault(target, Set.of()));
        all.stream().filter(own::isRivalOf).findFirst().ifPresent(rival -> {
            String both = Stream.of(rival, own)
                    .map(note -> note.source().toString())
                    .sorted()
                    .collect(joining(" and "));
            String line = "Both " + both + " lead to " + target + ", where their documents can overwrite each other. "
                    + (rival.shares("topic", own) ? "Give each its own topic" : remedy) + ", or set merge.enabled=true";
            if (keepsSourcesApart) {
                throw new TableProblem(line);
            }
            warn(line);
        });
        return all;
    }

    private void show(String message, boolean stored) {
        if (shown.size() < NoteStore.MAX_FOUND && shown.put(message, stored) == null) {
            LOG.warn("{}", Messages.oneLine(message));
            String id = Note.ofWarning(connector, message).id();
            notices.accept(message, stored ? message + ". Then delete " + id + " from " + NoteStore.NAME : message);
        }
    }
}
