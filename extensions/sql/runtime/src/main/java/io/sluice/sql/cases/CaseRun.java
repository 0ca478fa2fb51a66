/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.cases;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import io.sluice.schemas.SchemaException;
import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.Position;
import io.sluice.sql.SqlException;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ColumnDefinition;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Runs one case, from nothing but its topics and schemas. */
public final class CaseRun {
    private static final Pattern PRIMARY_KEY = Pattern.compile("(?i)\\bPRIMARY\\s+KEY\\b");

    private final Case given;
    private final Broker broker;
    private final Session session;
    private final Messages messages;

    private CaseRun(Case given, Broker broker) {
        this.given = given;
        this.broker = broker;
        broker.prepare(given.topics());
        Formats formats = new Formats(broker.registry(), Limits.DEFAULT);
        session = new Session(broker, formats);
        messages = new Messages(broker, session, new Payloads(formats, broker.registry()));
    }

    /** @return the reason, if the case fails without a node */
    public static Optional<String> failure(Case given) throws IOException {
        return failureOn(given, new MemoryBroker());
    }

    /** Closes the broker. */
    static Optional<String> failureOn(Case given, Broker broker) throws IOException {
        try (broker) {
            new CaseRun(given, broker).run();
            return Optional.empty();
        } catch (CaseFailure failure) {
            return Optional.of(failure.getMessage());
        }
    }

    private void run() {
        given.settings().forEach((name, value) -> accepted("The setting " + name, () -> session.set(name, value)));
        each(given.statements(), "Statement", session::run);
        if (given.refused() != null) {
            requireRefusal(given.refused());
        }
        each(given.sources(), "Source", this::compare);
        each(given.inputs(), "Input", messages::write);
        try {
            accepted("An output", () -> messages.compare(given.outputs(), given.anyOrder()));
            each(given.queries(), "Query", this::compare);
        } catch (CaseFailure different) {
            throw new CaseFailure(different.getMessage()
                    + broker.firstError()
                            .map(error -> ". The first error of a row: " + error)
                            .orElse(""));
        }
    }

    private static <T> void each(List<T> items, String noun, Consumer<T> action) {
        for (int i = 0; i < items.size(); i++) {
            T item = items.get(i);
            accepted(noun + " " + (i + 1), () -> action.accept(item));
        }
    }

    private static void accepted(String what, Runnable action) {
        try {
            action.run();
        } catch (SqlException mistake) {
            throw new CaseFailure(what + " is refused"
                    + mistake.position()
                            .map(at -> " at line " + at.line() + ", column " + at.column())
                            .orElse("") + ": " + mistake.getMessage());
        } catch (RowException | SchemaException unfit) {
            throw new CaseFailure(what + " does not fit its format: " + unfit.getMessage());
        }
    }

    private void requireRefusal(String statement) {
        try {
            session.run(statement);
        } catch (SqlException expected) {
            return;
        }
        throw new CaseFailure("The statement that should be refused is accepted");
    }

    private void compare(Case.Declared expected) {
        Name exact = Name.quoted(expected.name());
        Source source = session.catalog()
                .source(session.catalog().sources().containsKey(exact) ? exact : Name.unquoted(expected.name()));
        if (expected.kind() != null && !expected.kind().equalsIgnoreCase(source.kind())) {
            throw new CaseFailure(source.name() + " is a " + source.kind() + ", not a " + expected.kind());
        } else if (expected.columns() != null) {
            List<ColumnDefinition> columns = columns(expected.columns());
            for (boolean key : List.of(true, false)) {
                requireColumns(
                        fields(columns, key),
                        fields(source.columns(), key),
                        (key ? "key" : "other") + " columns of " + source.name());
            }
        }
    }

    private static List<Field> fields(List<ColumnDefinition> columns, boolean key) {
        return columns.stream()
                .filter(column -> key == (column.role() == ColumnDefinition.Role.KEY))
                .map(ColumnDefinition::field)
                .toList();
    }

    private static void requireColumns(List<Field> expected, List<Field> actual, String what) {
        if (!expected.equals(actual)) {
            throw new CaseFailure("Expected " + expected + " as the " + what + ", but they are " + actual);
        }
    }

    private List<ColumnDefinition> columns(String text) {
        String create =
                "CREATE " + (PRIMARY_KEY.matcher(text).find() ? "TABLE" : "STREAM") + " expected (\n" + text + "\n)";
        return ((Statement.CreateSource) session.parse(new Script.Piece(create, new Position(0, 1)))).columns();
    }

    private void compare(Case.Select expected) {
        List<Script.Piece> pieces = Script.split(expected.sql(), Limits.DEFAULT);
        if (pieces.size() != 1 || !(session.parse(pieces.get(0)) instanceof Statement.Select select)) {
            throw new SqlException("A query must be one SELECT");
        }
        Session.Result result = session.select(select.query(), expected.sql());
        if (expected.columns() != null) {
            requireColumns(
                    columns(expected.columns()).stream()
                            .map(ColumnDefinition::field)
                            .toList(),
                    result.columns(),
                    "columns of " + RowException.quote(expected.sql()));
        }
        if (expected.count() == null) {
            compareRows(expected.rows(), result, false, "row of " + RowException.quote(expected.sql()));
            compareRows(expected.deleted(), result, true, "deleted row of " + RowException.quote(expected.sql()));
        } else if (expected.count() != result.rows().present().size()) {
            throw new CaseFailure("Expected " + expected.count() + " rows of " + RowException.quote(expected.sql())
                    + ", but there are " + result.rows().present().size());
        }
    }

    private static void compareRows(List<JsonNode> expected, Session.Result result, boolean deleted, String what) {
        List<Field> columns = result.columns();
        List<ArrayNode> rows = deleted ? result.rows().deleted() : result.rows().present();
        BiPredicate<JsonNode, ArrayNode> equal = (wanted, row) -> wanted.isArray()
                && wanted.size() == row.size()
                && IntStream.range(0, row.size())
                        .allMatch(i -> Equality.holds(
                                wanted.get(i), row.get(i), columns.get(i).type()));
        Equality.require(expected, rows, true, equal, what);
    }
}
