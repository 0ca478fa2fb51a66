/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Name;
import io.sluice.sql.Position;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A {@code SELECT}.
 *
 * @param standardWindow present if a function in {@code FROM} gave the window
 */
public record Query(
        List<Item> items,
        Relation from,
        List<Join> joins,
        Optional<Window> window,
        Optional<StandardWindow> standardWindow,
        Optional<Expression> where,
        List<Expression> groupBy,
        List<Expression> partitionBy,
        Optional<Expression> having,
        Emit emit,
        OptionalLong limit) {

    public enum Emit {
        /** Outside a definition, this makes a lookup. */
        NOTHING,
        CHANGES,
        FINAL
    }

    /** An entry of the select list. */
    public sealed interface Item {}

    public record Selected(Expression expression, Optional<Name> alias) implements Item {}

    public record AllColumns(Optional<Name> source, Position position) implements Item {}

    public record AllFields(Expression struct) implements Item {}

    /** @param alias the name of the source, unless it was given another */
    public record Relation(Name source, Name alias, Position position) {}

    public enum JoinType {
        INNER,
        LEFT,
        RIGHT,
        FULL
    }

    public record Join(JoinType type, Relation right, Optional<Within> within, Expression on) {}

    /** How many milliseconds a row on the right may be older or newer than the one on the left. In a right join, the sides change places. */
    public record Within(long before, long after, OptionalLong grace) {}

    /** @param keys the columns after {@code PARTITION BY} in {@code SESSION} */
    public record StandardWindow(Expression time, List<Expression> keys) {}
}
