/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toSet;

import io.sluice.connectors.Change;
import io.sluice.connectors.Messages;
import io.sluice.connectors.SourceTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Remembers the columns of each source. ALTER TABLE changes all rows without a record, so the sink can't follow it. */
public final class SourceColumns {
    private final NoteStore store;
    private final String connector;
    private final Consumer<String> warnings;
    private final Map<SourceTable, Set<?>> latestColumns = new HashMap<>();
    private final Map<SourceTable, Set<?>> latestKeys = new HashMap<>();

    SourceColumns(NoteStore store, String connector, Consumer<String> warnings) {
        this.store = store;
        this.connector = connector;
        this.warnings = warnings;
    }

    /** A source that is no table has no columns, because its records may all differ. */
    public void see(SourceTable source, String target, Change change) {
        boolean isRow = change.row() != null && SourceTable.isRelational(change);
        if (isRow && change.key() instanceof Map<?, ?> key && !key.keySet().equals(latestKeys.get(source))) {
            compare(
                    latestKeys,
                    source,
                    "the key of " + target,
                    key.keySet(),
                    changed -> "Older documents in " + target
                            + " keep their ids, although the key of " + source + " has gained or lost the columns "
                            + changed
                            + ". Copy the table again");
        }
        Set<?> columns = isRow ? change.row().keySet() : Set.of();
        Set<?> before = latestColumns.get(source);
        if (before == null || !(columns.isEmpty() || before.equals(columns))) {
            compare(
                    latestColumns,
                    source,
                    target,
                    columns,
                    changed -> "Older documents in " + target
                            + " keep their fields, although " + source + " has gained or lost the columns " + changed
                            + ". Update these rows in the source");
        }
    }

    /** @param warning is given the columns that have changed */
    private void compare(
            Map<SourceTable, Set<?>> latest,
            SourceTable source,
            String target,
            Set<?> columns,
            UnaryOperator<String> warning) {
        Set<?> before = latest.get(source);
        List<Set<?>> known = before == null || before.isEmpty() ? stored(source, target) : List.of(before);
        if (!known.contains(columns)) {
            known.stream()
                    .filter(other -> !other.isEmpty() && !columns.isEmpty())
                    .reduce((older, newer) -> newer)
                    .ifPresent(other -> warnings.accept(warning.apply(difference(other, columns))));
            store.add(Note.ofColumns(connector, source, target, columns));
        }
        latest.put(source, Set.copyOf(columns));
    }

    /** The topics from which this connector has written to a target. An earlier build has left only claims. */
    Set<String> topics(String target) {
        return Stream.concat(notes(target), store.find(Map.of("connector", connector, "target", target)).stream())
                .map(note -> note.text("topic"))
                .collect(toSet());
    }

    private List<Set<?>> stored(SourceTable source, String target) {
        return notes(target)
                .filter(note -> note.text("topic").equals(source.topic()) && !source.differsFrom(note.source()))
                .<Set<?>>map(Note::columns)
                .toList();
    }

    private Stream<Note> notes(String target) {
        return store.find(Map.of("connector", connector, "target", Note.COLUMNS_OF + target)).stream();
    }

    private static String difference(Set<?> one, Set<?> other) {
        return Messages.oneLine(Stream.<Object>concat(one.stream(), other.stream())
                .filter(column -> one.contains(column) != other.contains(column))
                .map(Object::toString)
                .sorted()
                .collect(joining(", ")));
    }
}
