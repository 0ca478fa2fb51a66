/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.plan;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Settings;
import io.sluice.sql.SqlException;
import io.sluice.sql.plan.Flow.KeyColumn;
import io.sluice.sql.plan.SelectList.Selection;
import io.sluice.sql.source.PseudoColumn;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.Expression;
import io.sluice.sql.syntax.Node;
import io.sluice.sql.syntax.Operator;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.SqlType;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Plans one query: its sources and joins, then the filter, the new key or the groups, and last its columns. */
public final class QueryPlanner {
    /** Its argument tells it from a user's {@code COUNT(*)} in a stored plan. */
    private static final Expression ROWS = new Expression(
            new Node.Call("COUNT", false), List.of(Expression.literal(SqlType.STRING, "rows of the group")), null);

    private final Map<Name, Source> sources;
    private final Topics topics;
    private final Query query;
    private final Purpose purpose;
    private final Scope scope;
    private final Checker checker;
    private final Optional<StandardWindows> standard;

    public QueryPlanner(
            Query query,
            Purpose purpose,
            Map<Name, Source> sources,
            Topics topics,
            Settings settings,
            Limits limits,
            Consumer<String> warnings) {
        this.sources = sources;
        this.topics = topics;
        this.query = query;
        this.purpose = purpose == Purpose.PARTITIONED ? Purpose.PERSISTENT : purpose;
        this.scope = new Scope(!query.joins().isEmpty());
        this.checker = new Checker(purpose != Purpose.PARTITIONED, scope, settings, limits, warnings);
        this.standard = StandardWindows.of(query);
    }

    /**
     * @param idleTimeout for {@code EMIT FINAL}
     * @param replaced the plan whose state this one takes over
     */
    public Plan plan(OptionalLong idleTimeout, Optional<Plan> replaced) {
        Flow flow = checker.filter(joined(), query.where().map(scope::resolve));
        List<Expression> groups = standard.map(windows -> windows.groups(query.groupBy(), scope))
                .orElseGet(() -> resolve(query.groupBy()));
        List<Expression> partitionBy = resolve(query.partitionBy());
        if (query.window().isPresent()) {
            scope.addWindowBound(PseudoColumn.WINDOWSTART.field());
            scope.addWindowBound(PseudoColumn.WINDOWEND.field());
        }
        UnaryOperator<Expression> resolve = expression -> scope.resolve(
                standard.map(windows -> windows.rewrite(expression)).orElse(expression));
        List<Selection> selections = SelectList.of(
                query,
                checker,
                flow,
                partitionBy,
                query.window().isEmpty() && (purpose != Purpose.PERSISTENT || scope.isJoin()),
                resolve);
        Optional<Expression> having = withoutEmptyGroups(query.having().map(resolve), flow, replaced);
        List<Expression> readers = Stream.concat(selections.stream().map(Selection::expression), having.stream())
                .toList();
        boolean aggregates = !query.groupBy().isEmpty() || readers.stream().anyMatch(QueryPlanner::hasAggregate);
        checkClauses(aggregates, flow, idleTimeout);
        if (!aggregates) {
            TableFunctions functions = new TableFunctions(checker);
            OverPlanner overs = new OverPlanner(checker);
            Flow exploded = functions.plan(
                    partitioned(overs.plan(flow, readers, purpose), partitionBy),
                    readers.stream().map(overs::rewrite).toList());
            if (purpose == Purpose.LOOKUP && exploded.step() instanceof Step.Explode) {
                throw new SqlException("A lookup takes no table function. Add EMIT CHANGES to make it a live query");
            }
            return new Outputs(checker, purpose, exploded)
                    .plan(selections, selected -> functions.rewrite(overs.rewrite(selected)));
        }
        // all rows form one group, whose key nobody needs to select
        AggregatePlanner planner = new AggregatePlanner(
                checker,
                groups.isEmpty() ? List.of(Expression.literal(SqlType.INTEGER, 1)) : groups,
                query.window(),
                query.emit() == Query.Emit.FINAL,
                replaced.flatMap(Plan::aggregate));
        Flow grouped = planner.plan(flow, readers);
        if (query.emit() == Query.Emit.FINAL) {
            grouped = grouped.then(new Step.FinalWindows(
                    "final", grouped.step(), planner.window().orElseThrow(), idleTimeout));
        }
        if (groups.isEmpty() && purpose == Purpose.PERSISTENT) {
            throw new SqlException(
                    "A table needs a key, so its aggregates need GROUP BY. For one group, select 1 and write GROUP BY 1");
        }
        return new Outputs(checker, purpose, checker.filter(grouped, having.map(planner::rewrite)))
                .plan(selections, planner::rewrite);
    }

    /** A group of a table ends with its last row. A stored aggregate that has not counted its rows cannot tell when. */
    private Optional<Expression> withoutEmptyGroups(Optional<Expression> having, Flow input, Optional<Plan> replaced) {
        boolean countsRows = replaced.flatMap(Plan::aggregate)
                .map(old -> old.calls().contains(ROWS))
                .orElse(true);
        if (!input.shape().isTable() || query.groupBy().isEmpty() || !countsRows) {
            return having;
        }
        var hasRows = new Expression(Operator.GREATER, List.of(ROWS, Expression.literal(SqlType.INTEGER, 0)), null);
        return having.map(given -> new Expression(Operator.AND, List.of(hasRows, given), given.position()))
                .or(() -> Optional.of(hasRows));
    }

    private static boolean hasAggregate(Expression expression) {
        return !(expression.node() instanceof Node.Over)
                && (AggregatePlanner.isAggregate(expression)
                        || expression.operands().stream().anyMatch(QueryPlanner::hasAggregate));
    }

    private List<Expression> resolve(List<Expression> expressions) {
        return expressions.stream().map(scope::resolve).toList();
    }

    private void checkClauses(boolean aggregates, Flow flow, OptionalLong idleTimeout) {
        if (aggregates
                && query.items().stream()
                        .anyMatch(item -> item instanceof Query.Selected selected
                                && selected.expression().parts().stream()
                                        .anyMatch(part -> part.node() instanceof Node.Over))) {
            throw new SqlException("A query takes either OVER or GROUP BY. Write two queries");
        } else if (purpose == Purpose.LOOKUP
                && (aggregates || scope.isJoin() || !query.partitionBy().isEmpty())) {
            throw new SqlException(
                    "A lookup takes no JOIN, aggregate or PARTITION BY. Add EMIT CHANGES to make it a live query");
        } else if (purpose == Purpose.PERSISTENT && query.limit().isPresent()) {
            throw new SqlException("A persistent query has no end, so it takes no LIMIT");
        } else if (!aggregates && (query.window().isPresent() || query.having().isPresent())) {
            throw new SqlException("WINDOW and HAVING need GROUP BY and an aggregate");
        } else if (query.emit() == Query.Emit.FINAL && query.window().isEmpty()) {
            throw new SqlException("EMIT FINAL needs WINDOW, because only the result of a window is ever final");
        } else if (idleTimeout.isPresent() && query.emit() != Query.Emit.FINAL) {
            throw new SqlException("IDLE_TIMEOUT needs EMIT FINAL");
        } else if (!query.partitionBy().isEmpty() && (aggregates || flow.shape().isTable())) {
            throw query.partitionBy()
                    .get(0)
                    .mistake("PARTITION BY needs a stream. A table gets another key from GROUP BY");
        }
    }

    private Flow joined() {
        Set<String> read = new HashSet<>();
        Flow flow = scan(query.from(), read);
        for (int i = 0; i < query.joins().size(); i++) {
            Query.Join join = query.joins().get(i);
            flow = new JoinPlanner(checker, join, "join-" + (i + 1))
                    .plan(flow, scan(join.right(), read), i + 1 == query.joins().size());
        }
        return flow;
    }

    private Flow scan(Query.Relation relation, Set<String> read) {
        Source declared = sources.get(relation.source());
        if (declared == null) {
            throw Source.unknown(relation.source(), sources.keySet()).at(relation.position());
        }
        Source source = read.isEmpty()
                ? standard.map(windows -> windows.timed(declared)).orElse(declared)
                : declared;
        if (!read.add(source.topic())) {
            throw new SqlException(
                    "A query can read the topic " + source.topic()
                            + " only once. Join with a copy that CREATE ... AS SELECT makes",
                    relation.position());
        }
        int partitions = topics.partitions(source.topic())
                .orElseThrow(() -> new SqlException(
                        "The topic " + source.topic() + " of the " + source.kind() + " " + source.name()
                                + " does not exist. Create it again",
                        relation.position()));
        List<Field> row = source.row();
        List<Field> columns = scope.add(relation, source);
        List<Field> key = source.fields(ColumnDefinition.Role.KEY);
        return new Flow(
                new Step.Scan(
                        "source-" + read.size(),
                        source,
                        new Shape(columns, key.stream().map(Field::type).toList(), source.window(), source.isTable())),
                key.stream()
                        .map(field -> KeyColumn.of(Expression.column(
                                columns.get(Field.indexOf(row, field.name())).name())))
                        .toList(),
                checker.merged() ? 1 : partitions,
                checker.merged() || key.isEmpty() ? Optional.empty() : Partitioning.of(source.keyLayout(), partitions));
    }

    private Flow partitioned(Flow flow, List<Expression> keys) {
        if (keys.equals(List.of(Expression.literal(SqlType.NULL, null)))) {
            return flow.rekey(List.of(), List.of());
        }
        return keys.isEmpty() ? flow : flow.rekey(keys, checker.keyTypes(keys, flow.shape()));
    }
}
