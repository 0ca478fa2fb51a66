/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.syntax.Query.Emit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.ParseTree;

/** Builds a query from the parse tree. */
final class QueryBuilder {
    private final ExpressionBuilder expressions;
    private final Limits limits;

    QueryBuilder(ExpressionBuilder expressions, Limits limits) {
        this.expressions = expressions;
        this.limits = limits;
    }

    Query query(SqlParser.QueryContext context) {
        limits.require(Limit.JOINS, context.join().size(), "The number of joins");
        SqlParser.WindowFunctionContext function = context.windowFunction();
        if (function != null && context.window() != null) {
            throw new SqlException(
                    "The query has its windows in FROM, so it takes no WINDOW",
                    Words.position(context.window().getStart()));
        }
        return new Query(
                context.item().stream().map(this::item).toList(),
                function == null
                        ? relation(context.relation().name(), context.relation().label())
                        : relation(function.source, function.label()),
                context.join().stream().map(this::join).toList(),
                function == null
                        ? Optional.ofNullable(context.window()).map(this::window)
                        : Optional.of(window(function)),
                Optional.ofNullable(function)
                        .map(given -> new Query.StandardWindow(
                                column(given.time),
                                given.keyColumns.stream()
                                        .map(QueryBuilder::column)
                                        .toList())),
                Optional.ofNullable(context.where).map(expressions::visit),
                keys(context.groups),
                keys(context.partitions),
                Optional.ofNullable(context.having).map(expressions::visit),
                context.emit == null ? Emit.NOTHING : Emit.valueOf(Words.upper(context.emit)),
                context.INTEGER() == null && context.PARAMETER() == null
                        ? OptionalLong.empty()
                        : OptionalLong.of(Words.count(
                                expressions.literal(context.getStop()).toString())));
    }

    private Query.Item item(SqlParser.ItemContext context) {
        if (context.star != null) {
            return new Query.AllColumns(
                    Optional.ofNullable(context.source).map(Words::name), Words.position(context.getStart()));
        }
        ParseTree inner = context.expression();
        while (inner.getChildCount() == 1) {
            inner = inner.getChild(0);
        }
        if (inner instanceof SqlParser.MemberContext member && member.name() == null && context.label() == null) {
            return new Query.AllFields(expressions.visit(member.value()));
        }
        return new Query.Selected(expressions.visit(context.expression()), Words.label(context.label()));
    }

    private static Expression column(SqlParser.NameContext name) {
        return Expression.column(Words.name(name)).at(Words.position(name.getStart()));
    }

    private static Query.Relation relation(SqlParser.NameContext source, SqlParser.LabelContext label) {
        Name name = Words.name(source);
        return new Query.Relation(name, Words.label(label).orElse(name), Words.position(source.getStart()));
    }

    private Query.Join join(SqlParser.JoinContext context) {
        return new Query.Join(
                context.kind == null ? Query.JoinType.INNER : Query.JoinType.valueOf(Words.upper(context.kind)),
                relation(context.relation().name(), context.relation().label()),
                Optional.ofNullable(context.within())
                        .map(within -> new Query.Within(
                                Words.millis(within.before).orElseThrow(),
                                Words.millis(within.after == null ? within.before : within.after)
                                        .orElseThrow(),
                                grace(within.grace()))),
                expressions.visit(context.expression()));
    }

    private static OptionalLong grace(SqlParser.GraceContext context) {
        return Words.millis(context == null ? null : context.duration());
    }

    private List<Expression> keys(SqlParser.KeysContext context) {
        if (context == null) {
            return List.of();
        }
        return context.expressions() == null
                ? expressions.all(context.expression())
                : expressions.all(context.expressions());
    }

    private Window window(SqlParser.WindowContext context) {
        Window.Type type = Window.Type.valueOf(Words.upper(context.kind));
        if ((type == Window.Type.HOPPING) == (context.advance == null)) {
            throw new SqlException(
                    "HOPPING needs ADVANCE BY, and other windows do not take it", Words.position(context.kind));
        }
        long size = Words.millis(context.size).orElseThrow();
        return checked(
                new Window(
                        type,
                        size,
                        Words.millis(context.advance).orElse(size),
                        Words.millis(context.retention),
                        grace(context.grace())),
                context.kind);
    }

    private Window window(SqlParser.WindowFunctionContext context) {
        Token kind = context.kind.getStart();
        Window.Type type = switch (Words.upper(kind)) {
            case "TUMBLE" -> Window.Type.TUMBLING;
            case "HOP" -> Window.Type.HOPPING;
            case "SESSION" -> Window.Type.SESSION;
            default -> throw new SqlException("Expected TUMBLE, HOP or SESSION", Words.position(kind));
        };
        int lengths = context.duration().size();
        if (lengths != (type == Window.Type.HOPPING ? 2 : 1)
                || (type != Window.Type.SESSION && !context.keyColumns.isEmpty())) {
            throw new SqlException(
                    "TUMBLE takes a size, HOP a slide and a size, and SESSION a gap. Only SESSION takes PARTITION BY",
                    Words.position(kind));
        }
        return checked(
                new Window(
                        type,
                        Words.millis(context.duration(lengths - 1)).orElseThrow(),
                        Words.millis(context.duration(0)).orElseThrow(),
                        OptionalLong.empty(),
                        OptionalLong.empty()),
                kind);
    }

    private Window checked(Window window, Token place) {
        try {
            if (window.advance() <= 0 || window.advance() > window.size()) {
                throw new SqlException(
                        "A window must be longer than 0, and advance by more than 0 and at most its size");
            }
            limits.require(
                    Limit.WINDOWS_PER_ROW,
                    (window.size() + window.advance() - 1) / window.advance(),
                    "The number of windows for each row");
            return window;
        } catch (SqlException mistake) {
            throw mistake.at(Words.position(place));
        }
    }
}
