/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.Users;
import io.sluice.sql.syntax.ColumnDefinition.Role;
import io.sluice.sql.syntax.Statement.Show.Subject;
import io.sluice.sql.type.Values;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.antlr.v4.runtime.Token;

/** Builds a statement from the parse tree. */
final class StatementBuilder extends SqlBaseVisitor<Statement> {
    private final ExpressionBuilder expressions;
    private final TypeBuilder types;
    private final QueryBuilder queries;

    StatementBuilder(Bindings bindings, Limits limits) {
        expressions = new ExpressionBuilder(bindings, limits);
        types = new TypeBuilder(bindings.types(), limits);
        queries = new QueryBuilder(expressions, limits);
    }

    @Override
    public Statement visitSelect(SqlParser.SelectContext context) {
        return new Statement.Select(queries.query(context.query()));
    }

    @Override
    public Statement visitCreate(SqlParser.CreateContext context) {
        boolean isTable = isTable(context.kind);
        Statement.Target target = new Statement.Target(
                Words.name(context.name()),
                isTable,
                context.replace != null,
                context.ifNotExists() != null,
                properties(context.properties(), true));
        if (context.query() == null) {
            return new Statement.CreateSource(
                    target,
                    context.source != null,
                    context.column().stream()
                            .map(column -> column(column, isTable))
                            .toList());
        }
        if (context.source != null || !context.column().isEmpty()) {
            throw new SqlException("With AS SELECT, the query gives the columns, and the result cannot be a SOURCE");
        }
        return new Statement.CreateAs(target, queries.query(context.query()));
    }

    private static boolean isTable(Token kind) {
        return Words.upper(kind).equals("TABLE");
    }

    private ColumnDefinition column(SqlParser.ColumnContext context, boolean isTable) {
        if (context.key != null && isTable == (context.isPrimary == null)) {
            throw new SqlException("A table has a PRIMARY KEY, and a stream has a KEY", Words.position(context.key));
        }
        Optional<String> header = Optional.ofNullable(context.STRING()).map(Words::text);
        Role role = context.key != null
                ? Role.KEY
                : context.headers != null || header.isPresent() ? Role.HEADERS : Role.VALUE;
        return new ColumnDefinition(types.field(context.field()), role, header);
    }

    private Map<String, String> properties(SqlParser.PropertiesContext context, boolean fold) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (SqlParser.PropertyContext property :
                context == null ? List.<SqlParser.PropertyContext>of() : context.property()) {
            String written = property.name() == null
                    ? Words.text(property.STRING())
                    : Words.name(property.name()).spelling();
            String name = fold ? written.toUpperCase(Locale.ROOT) : written;
            if (properties.put(name, (property.minus == null ? "" : "-") + text(property.literal())) != null) {
                throw new SqlException(name + " is given twice", Words.position(property.getStart()));
            }
        }
        return properties;
    }

    private String text(SqlParser.LiteralContext context) {
        Expression value = expressions.visit(context);
        return value.as(Node.Literal.class)
                .filter(literal -> literal.value() != null)
                .map(literal -> Values.text(literal.value(), literal.type()))
                .orElseThrow(() -> value.mistake("Expected text, a number, TRUE or FALSE"));
    }

    private static String topic(SqlParser.TopicContext context) {
        int type = context.getStart().getType();
        return type == SqlLexer.STRING || type == SqlLexer.QUOTED
                ? Words.unquote(context.getStart())
                : context.getText();
    }

    @Override
    public Statement visitAlter(SqlParser.AlterContext context) {
        return new Statement.Alter(
                Words.name(context.name()),
                isTable(context.kind),
                context.field().stream().map(types::field).toList());
    }

    @Override
    public Statement visitDrop(SqlParser.DropContext context) {
        return new Statement.Drop(
                Words.name(context.name()), isTable(context.kind), context.ifExists() != null, context.delete != null);
    }

    @Override
    public Statement visitCreateType(SqlParser.CreateTypeContext context) {
        Name name = Words.name(context.name());
        if (TypeBuilder.isBuiltIn(name)) {
            throw new SqlException(
                    name + " is a type of SQL. Choose another name",
                    Words.position(context.name().getStart()));
        }
        return new Statement.CreateType(name, types.type(context.type()), context.ifNotExists() != null);
    }

    @Override
    public Statement visitDropType(SqlParser.DropTypeContext context) {
        return new Statement.DropType(Words.name(context.name()), context.ifExists() != null);
    }

    @Override
    public Statement visitInsertSelect(SqlParser.InsertSelectContext context) {
        return new Statement.InsertSelect(
                Words.name(context.name()), properties(context.properties(), true), queries.query(context.query()));
    }

    @Override
    public Statement visitInsertValues(SqlParser.InsertValuesContext context) {
        return new Statement.InsertValues(
                Words.name(context.target),
                context.columns.stream().map(Words::name).toList(),
                context.row().stream()
                        .map(row -> expressions.all(row.expressions()))
                        .toList());
    }

    @Override
    public Statement visitShow(SqlParser.ShowContext context) {
        Token word = context.subject;
        Subject subject = Arrays.stream(Subject.values())
                .filter(known -> known.name().equals(Words.upper(word)))
                .findFirst()
                .orElseThrow(() -> new SqlException(
                        "SHOW takes one of " + Arrays.toString(Subject.values()), Words.position(word)));
        return new Statement.Show(
                subject,
                context.all != null,
                context.extended != null,
                Optional.ofNullable(context.side).map(Words::upper).filter(side -> !side.equals("CONNECTOR")));
    }

    @Override
    public Statement visitDescribe(SqlParser.DescribeContext context) {
        String word = Words.upper(context.name().getStart());
        return word.equals("STREAMS") || word.equals("TABLES")
                ? new Statement.Show(Subject.valueOf(word), false, true, Optional.empty())
                : new Statement.Describe(Words.name(context.name()), context.extended != null);
    }

    @Override
    public Statement visitDescribeOther(SqlParser.DescribeOtherContext context) {
        String name = Words.name(context.name()).text();
        return Words.upper(context.kind).equals("FUNCTION")
                ? new Statement.DescribeFunction(name.toUpperCase(Locale.ROOT))
                : new Statement.DescribeConnector(name);
    }

    @Override
    public Statement visitExplain(SqlParser.ExplainContext context) {
        if (context.statement() instanceof SqlParser.ExplainContext) {
            throw new SqlException("EXPLAIN takes a query, or the id of one");
        }
        return context.name() == null
                ? new Statement.Explain(visit(context.statement()))
                : new Statement.ExplainQuery(Words.name(context.name()).text());
    }

    @Override
    public Statement visitControl(SqlParser.ControlContext context) {
        return new Statement.Control(
                Statement.Control.Action.valueOf(Words.upper(context.action)),
                Words.upper(context.name().getStart()).equals("ALL")
                        ? Optional.empty()
                        : Optional.of(Words.name(context.name()).text()));
    }

    @Override
    public Statement visitAlterOwner(SqlParser.AlterOwnerContext context) {
        return new Statement.ChangeOwner(
                Statement.ChangeOwner.Scope.valueOf(Words.upper(context.kind)),
                Words.name(context.name()).text(),
                principal(context.user()));
    }

    @Override
    public Statement visitReassign(SqlParser.ReassignContext context) {
        return new Statement.ChangeOwner(
                Statement.ChangeOwner.Scope.USER, principal(context.user(0)), principal(context.user(1)));
    }

    private static String principal(SqlParser.UserContext user) {
        return Users.principal(
                user.name() == null
                        ? Words.text(user.STRING())
                        : Words.name(user.name()).spelling());
    }

    @Override
    public Statement visitSet(SqlParser.SetContext context) {
        return new Statement.SetSetting(Words.text(context.STRING()), Optional.of(text(context.literal())));
    }

    @Override
    public Statement visitUnset(SqlParser.UnsetContext context) {
        return new Statement.SetSetting(Words.text(context.STRING()), Optional.empty());
    }

    @Override
    public Statement visitDefine(SqlParser.DefineContext context) {
        return new Statement.SetVariable(Words.name(context.name()).spelling(), Optional.of(text(context.literal())));
    }

    @Override
    public Statement visitUndefine(SqlParser.UndefineContext context) {
        return new Statement.SetVariable(Words.name(context.name()).spelling(), Optional.empty());
    }

    @Override
    public Statement visitPrint(SqlParser.PrintContext context) {
        return new Statement.Print(
                topic(context.topic()),
                context.beginning != null,
                Math.max(1, Words.count(context.every).orElse(1)),
                Words.count(context.limit));
    }

    @Override
    public Statement visitAssertTopic(SqlParser.AssertTopicContext context) {
        return new Statement.AssertTopic(
                topic(context.topic()),
                context.absent == null,
                properties(context.properties(), true),
                Words.millis(context.duration()));
    }

    @Override
    public Statement visitAssertSchema(SqlParser.AssertSchemaContext context) {
        if (context.topic() == null && context.INTEGER() == null) {
            throw new SqlException("ASSERT SCHEMA needs a SUBJECT, an ID or both");
        }
        return new Statement.AssertSchema(
                Optional.ofNullable(context.topic()).map(StatementBuilder::topic),
                Words.count(context.INTEGER() == null ? null : context.INTEGER().getSymbol()),
                context.absent == null,
                Words.millis(context.duration()));
    }

    @Override
    public Statement visitCreateConnector(SqlParser.CreateConnectorContext context) {
        return new Statement.CreateConnector(
                Words.name(context.name()).text(),
                Words.upper(context.side).equals("SOURCE"),
                context.ifNotExists() != null,
                properties(context.properties(), false));
    }

    @Override
    public Statement visitDropConnector(SqlParser.DropConnectorContext context) {
        return new Statement.DropConnector(Words.name(context.name()).text(), context.ifExists() != null);
    }
}
