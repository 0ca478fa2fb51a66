/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.document;

import io.sluice.connectors.Change;
import io.sluice.connectors.Refusal;
import io.sluice.connectors.redelivery.Row;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Gives the updates of one batch the large values that their source has left out, because they did not change. */
public final class LargeValues {
    private final Function<Change, Row> rowOf;
    private final Function<Change, Map<?, ?>> stored;

    /** Most batches have no such update, so the ids of these are computed only when one appears. */
    private final List<Change> recent = new ArrayList<>();

    private final Map<Row, Map<?, ?>> unwritten = new HashMap<>();

    /** @param stored reads the document that a change would replace; it is empty if there is none */
    public LargeValues(Function<Change, Row> rowOf, Function<Change, Map<?, ?>> stored) {
        this.rowOf = rowOf;
        this.stored = stored;
    }

    /** Takes all changes in their order. A change stays as it is if the earlier document lacks one of the values. */
    public Change complete(Change change) {
        Change result = change.update() && !change.unavailable().isEmpty() ? merge(change, earlier(change)) : change;
        recent.add(result);
        return result;
    }

    private Map<?, ?> earlier(Change change) {
        recent.forEach(this::remember);
        recent.clear();
        Map<?, ?> document = unwritten.get(document(change));
        return document == null ? stored.apply(change) : document;
    }

    private void remember(Change change) {
        try {
            unwritten.put(document(change), change.row() == null ? Map.of() : change.row());
        } catch (Refusal ignored) {
            // Its key can be no id, so it precedes no document.
        }
    }

    private Row document(Change change) {
        Row row = rowOf.apply(change);
        return new Row(row.table(), row.key(), null);
    }

    private static Change merge(Change change, Map<?, ?> earlier) {
        var row = new HashMap<Object, Object>(change.row());
        for (String field : change.unavailable()) {
            if (earlier.get(field) == null) {
                return change;
            }
            row.put(field, earlier.get(field));
        }
        return new Change(change.record(), change.key(), row, change.origin(), true, List.of());
    }
}
