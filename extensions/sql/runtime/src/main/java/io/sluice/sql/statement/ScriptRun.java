/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import io.sluice.schemas.Json;
import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Caller;
import io.sluice.sql.broker.Deadline;
import io.sluice.sql.broker.RequestException;
import io.sluice.sql.broker.RequestException.Reason;
import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Change;
import io.sluice.sql.definition.Inserts;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.run.RowErrors;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.ConnectorText;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.type.Field;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AclOperation;

/** Runs the statements of a request one after the other, until the first error. */
public final class ScriptRun implements AutoCloseable {
    /** So many answers of the largest size may be in memory at once. */
    private static final int LARGEST_ANSWERS = 4;

    /** What a row costs beside its text. */
    private static final int ROW_OVERHEAD = 64;

    /** The node gives up later than this, and would then have nothing for its audit log. */
    private static final Duration SCRIPT_TIME = Duration.ofMinutes(4);

    private final Session session;
    private final Services services;
    private final Changes changes;
    private final KsqlDetails details;
    private long resultBytes;
    private long reservedBytes;
    private boolean mayHaveWritten;

    /** Close it when the answer has been sent. */
    public ScriptRun(Session session) {
        this.session = session;
        this.services = session.services();
        this.changes = new Changes(services, session.caller(), session::context);
        this.details = new KsqlDetails(session);
    }

    public ObjectNode run() {
        ObjectNode answer = Json.MAPPER.createObjectNode();
        ArrayNode results = answer.putArray("results");
        List<Script.Piece> pieces = session.pieces();
        Deadline deadline = Deadline.after(SCRIPT_TIME);
        for (int i = 0; i < pieces.size() && !answer.has("error"); i++) {
            Script.Piece piece = pieces.get(i);
            try {
                if (deadline.hasPassed()) {
                    throw new SqlException("The script has run for " + SCRIPT_TIME.toMinutes()
                            + " minutes. Send its rest, from this statement on");
                }
                Statement statement = session.parse(piece);
                if (session.request().granted() && (pieces.size() > 1 || !(statement instanceof Statement.Select))) {
                    throw new SqlException("The query of a grant must be one SELECT");
                }
                count(piece.text().length());
                if (isLive(statement)) {
                    answer.set("error", live(piece, pieces.subList(i + 1, pieces.size())));
                } else {
                    mayHaveWritten |= writes(statement);
                    results.add(run(statement, piece.text())
                            .put(
                                    "statement",
                                    statement instanceof Statement.CreateConnector
                                            ? ConnectorText.withoutSettings(piece.text())
                                            : piece.text())
                            .<ObjectNode>set("warnings", session.takeWarnings()));
                }
            } catch (RuntimeException | StackOverflowError | LinkageError failure) {
                ObjectNode error = Failures.json(failure, piece);
                answer.set("error", mayHaveWritten ? error.put("mayHaveWritten", true) : error);
            }
        }
        session.addState(answer);
        return answer;
    }

    private static boolean writes(Statement statement) {
        return statement instanceof Statement.Definition
                || statement instanceof Statement.ChangeOwner
                || statement instanceof Statement.InsertValues
                || statement instanceof Statement.CreateConnector
                || statement instanceof Statement.DropConnector;
    }

    /** ksqlDB's route for statements takes no lookups either. */
    private boolean isLive(Statement statement) {
        return statement instanceof Statement.Print
                || (statement instanceof Statement.Select select
                        && (select.query().emit() != Query.Emit.NOTHING
                                || session.request().isKsqlDb()));
    }

    /** The client follows the query, and then sends the rest again. So the rest must have no secrets. */
    private static ObjectNode live(Script.Piece query, List<Script.Piece> rest) {
        if (rest.stream().anyMatch(piece -> ConnectorText.hasSettings(piece.text()))) {
            throw new SqlException(
                    "A live query has no end, and a later statement creates a connector. Send them separately");
        }
        SqlException live = new SqlException("A live query has no end. Follow it at /v1/sql/events, or leave EMIT out");
        return Failures.json(live, query)
                .put("kind", "live")
                .put("statement", query.text())
                .put("rest", text(rest));
    }

    /** Each statement keeps its line and column, so that a later error names its place in the whole script. */
    static String text(List<Script.Piece> pieces) {
        StringBuilder text = new StringBuilder();
        int line = 1;
        for (Script.Piece piece : pieces) {
            text.append("\n".repeat(piece.start().line() - line));
            int column = text.codePointCount(text.lastIndexOf("\n") + 1, text.length()) + 1;
            text.append(" ".repeat(Math.max(0, piece.start().column() - column)))
                    .append(piece.text());
            line = piece.start().line()
                    + (int) piece.text().chars().filter(c -> c == '\n').count();
        }
        return text.toString();
    }

    private ObjectNode run(Statement statement, String text) {
        if (statement instanceof Statement.Definition definition) {
            return define(definition, text);
        } else if (statement instanceof Statement.ChangeOwner change) {
            return new OwnerChange(session, changes, change).run();
        } else if (statement instanceof Statement.InsertValues insert) {
            return insert(insert);
        } else if (statement instanceof Statement.Select select) {
            return lookUp(select.query());
        } else if (statement instanceof Statement.SetSetting set) {
            session.set(set.name(), set.value());
            return result("setting", (set.value().isPresent() ? "Set " : "Unset ") + set.name());
        } else if (statement instanceof Statement.SetVariable set) {
            session.define(set.name(), set.value());
            return result("setting", (set.value().isPresent() ? "Defined " : "Undefined ") + set.name());
        } else if (statement instanceof Statement.AssertTopic assertion) {
            return details.add(
                    assertion, result("assertion", new Assertions(services, session.caller()).check(assertion)));
        } else if (statement instanceof Statement.AssertSchema assertion) {
            return details.add(
                    assertion, result("assertion", new Assertions(services, session.caller()).check(assertion)));
        } else if (statement instanceof Statement.CreateConnector create) {
            return session.connectors().create(create, session::warn);
        } else if (statement instanceof Statement.DropConnector drop) {
            return session.connectors().drop(drop);
        }
        ObjectNode listing = details.add(statement, list(statement));
        count(Dialect.bytes(listing).length);
        return listing;
    }

    private ObjectNode list(Statement statement) {
        if (statement instanceof Statement.Show show) {
            return session.listings().show(show);
        } else if (statement instanceof Statement.Describe describe) {
            return session.describe(describe);
        } else if (statement instanceof Statement.DescribeFunction describe) {
            return Listings.function(describe.name());
        } else if (statement instanceof Statement.ExplainQuery explain) {
            return session.listings().query(explain.id());
        } else if (statement instanceof Statement.Explain explain) {
            Plan plan = plan(explain.statement())
                    .orElseThrow(
                            () -> new SqlException("EXPLAIN takes the id of a query, or a statement with a SELECT"));
            return details.addOutput(plan, Listings.plan(plan));
        }
        return session.connectors().describe(((Statement.DescribeConnector) statement).name());
    }

    private Optional<Plan> plan(Statement statement) {
        if (statement instanceof Statement.Definition definition) {
            return changes.plan(definition, "", session.catalog()).started().map(PersistentQuery::plan);
        }
        return statement instanceof Statement.Select select
                ? Optional.of(session.plan(select.query()))
                : Optional.empty();
    }

    private ObjectNode define(Statement.Definition definition, String text) {
        Change change = changes.apply(definition, text);
        ObjectNode result = result("definition", change.message());
        if (!change.catalog().equals(session.catalog())) {
            result.put("changed", true);
        }
        change.started()
                .ifPresent(query -> result.set("query", session.descriptions().query(query)));
        return result;
    }

    private ObjectNode insert(Statement.InsertValues insert) {
        Caller caller = session.caller();
        Catalog.Entry<Source> known = session.catalog().sources().get(insert.target());
        Source target =
                (known == null ? new Visible(session.catalog(), caller).source(insert.target()) : known).value();
        TopicDescription topic = caller.require(AclOperation.WRITE, target.topic());
        List<ProducerRecord<byte[], byte[]>> records =
                new Inserts(insert.target(), session.context(session.catalog())).records(insert);
        caller.client().write(topic, records);
        return result(
                "insert",
                "Inserted " + records.size() + (records.size() == 1 ? " row into " : " rows into ") + target.name());
    }

    private ObjectNode lookUp(Query query) {
        Plan plan = session.plan(query);
        Dialect dialect = session.dialect();
        List<Field> columns = dialect.spelled(plan.columns());
        ObjectNode result = Json.MAPPER.createObjectNode().put("kind", "select");
        result.set(
                "columns",
                Dialect.columns(columns, i -> plan.outputs().get(i).keyPart().isPresent()));
        ArrayNode rows = result.putArray("rows");
        RowErrors errors = new RowErrors(services.resources().rowErrors());
        services.lookups().run(plan, query.limit(), session.caller(), errors, row -> {
            byte[] values = dialect.rowBytes(dialect.values(row, columns));
            count(values.length);
            rows.addRawValue(new RawValue(new String(values, UTF_8)));
        });
        errors.summary()
                .map(summary -> session.request().granted() ? "Errors have cost a value or a row" : summary)
                .ifPresent(session::warn);
        return result;
    }

    private void count(int bytes) {
        Limits limits = services.limits();
        resultBytes += bytes;
        reservedBytes += bytes + ROW_OVERHEAD;
        long reservedByAll = services.resultBytes().addAndGet(bytes + ROW_OVERHEAD);
        if (resultBytes > limits.get(Limit.RESULT_BYTES)) {
            throw new SqlException("The answer has too many bytes: " + limits.describe(Limit.RESULT_BYTES)
                    + ". Add LIMIT, or read the rows at /v1/sql/events");
        } else if (reservedByAll > LARGEST_ANSWERS * (long) limits.get(Limit.RESULT_BYTES)) {
            throw new RequestException(
                    Reason.LIMIT,
                    "The answers on this node need too much memory: " + limits.describe(Limit.RESULT_BYTES) + " times "
                            + LARGEST_ANSWERS + ". Add LIMIT, or read the rows at /v1/sql/events");
        }
    }

    static ObjectNode result(String kind, String message) {
        return Json.MAPPER.createObjectNode().put("kind", kind).put("message", message);
    }

    @Override
    public void close() {
        services.resultBytes().addAndGet(-reservedBytes);
    }
}
