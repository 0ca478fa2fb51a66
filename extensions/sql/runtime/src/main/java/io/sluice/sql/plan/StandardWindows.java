/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.source.EventTime;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Literals;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Window;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes a query with {@code TUMBLE}, {@code HOP} or {@code SESSION} in {@code FROM} one with a {@code WINDOW} clause. */
record StandardWindows(Query.StandardWindow function, Window window) {
    private static final Name START = Name.unquoted("window_start");
    private static final Name END = Name.unquoted("window_end");

    static Optional<StandardWindows> of(Query query) {
        return query.standardWindow()
                .map(function -> new StandardWindows(function, query.window().orElseThrow()));
    }

    /** The source with the time of {@code DESCRIPTOR}. */
    Source timed(Source source) {
        Name column = function.time().columns().get(0);
        if (column.equals(PseudoColumn.ROWTIME.field().name())
                || source.eventTime().map(EventTime::column).equals(Optional.of(column))) {
            return source;
        }
        EventTime time = new EventTime(column, Optional.empty());
        try {
            time.converter(source.fields());
        } catch (SqlException unfit) {
            throw function.time()
                    .mistake("DESCRIPTOR takes ROWTIME, or a column of " + source.name()
                            + " that is a TIMESTAMP or BIGINT");
        }
        return source.withEventTime(Optional.of(time));
    }

    static Optional<Name> bound(Expression expression) {
        return expression
                .as(Node.Column.class)
                .map(Node.Column::name)
                .filter(name -> name.equals(START) || name.equals(END));
    }

    /** {@code GROUP BY} without the bounds. */
    List<Expression> groups(List<Expression> groupBy, Scope scope) {
        if (groupBy.stream().flatMap(group -> bound(group).stream()).distinct().count() < 2) {
            throw function.time()
                    .mistake("A query with TUMBLE, HOP or SESSION must have window_start and window_end in GROUP BY");
        }
        List<Expression> groups = groupBy.stream()
                .filter(group -> bound(group).isEmpty())
                .map(scope::resolve)
                .toList();
        if (window.type() == Window.Type.SESSION
                && !Set.copyOf(groups)
                        .equals(function.keys().stream().map(scope::resolve).collect(Collectors.toSet()))) {
            throw function.time()
                    .mistake("GROUP BY must have the columns of the session's PARTITION BY, and no others");
        }
        return groups;
    }

    /** Computes the bounds, which are {@code TIMESTAMP}s, from {@code WINDOWSTART} and {@code WINDOWEND}. */
    Expression rewrite(Expression expression) {
        return expression.rewrite(part -> bound(part).map(name -> {
            Expression millis = Expression.column(
                            (name.equals(START) ? PseudoColumn.WINDOWSTART : PseudoColumn.WINDOWEND)
                                    .field()
                                    .name())
                    .at(part.position());
            if (name.equals(END) && window.type() == Window.Type.SESSION) {
                millis = new Expression(
                        Operator.ADD,
                        List.of(millis, Literals.number(Long.toString(window.size()), Limits.DEFAULT)),
                        part.position());
            }
            return new Expression(new Node.Call("FROM_UNIXTIME", false), List.of(millis), part.position());
        }));
    }
}
