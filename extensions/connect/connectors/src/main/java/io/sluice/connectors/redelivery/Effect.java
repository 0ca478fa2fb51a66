/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.redelivery;

import io.sluice.connectors.Change;

/** What a record would do to the target, with the sink's present settings. */
sealed interface Effect {
    record Writes(Row row, Change.Source source) implements Effect {}

    record Truncates(String table, Change.Source source) implements Effect {}

    /** The sink has kept the rows, and a user may have deleted them since. */
    record SkipsTruncate(Change.Source source) implements Effect {}

    /** A transformation or a setting leaves the record out. */
    record Nothing() implements Effect {}

    record Unreadable(String reason) implements Effect {}

    /** The row is null if the sink ignores the change. */
    static Effect of(Change change, Row row) {
        if (row == null) {
            return change.isTruncate() ? new SkipsTruncate(change.source()) : new Nothing();
        } else if (change.isTruncate()) {
            return new Truncates(row.table(), change.source());
        }
        // An update without its large values replaces no earlier change, even in a sink that writes whole documents.
        boolean partial = row.fields() == null && !change.unavailable().isEmpty();
        return new Writes(
                partial ? new Row(row.table(), row.key(), change.row().keySet(), row.keyParts()) : row,
                change.source());
    }
}
