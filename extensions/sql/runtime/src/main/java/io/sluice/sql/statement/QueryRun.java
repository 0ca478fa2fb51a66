/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.statement;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Json;
import io.sluice.sql.SqlException;
import io.sluice.sql.broker.Names;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.run.LiveQuery;
import io.sluice.sql.run.LiveRuns;
import io.sluice.sql.run.RowErrors;
import io.sluice.sql.source.Source;
import io.sluice.sql.syntax.Query;
import io.sluice.sql.syntax.Script;
import io.sluice.sql.syntax.Statement;
import io.sluice.sql.topology.LiveRow;
import io.sluice.sql.topology.Printing;
import io.sluice.sql.type.Field;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/**
 * Answers one {@code SELECT} or {@code PRINT} with lines of JSON. The first has the columns. For a live query it also
 * names the topic of the rows, and is the only one. The rows of a lookup follow it, and a last line.
 */
public record QueryRun(Session session, Consumer<byte[]> lines) {
    public void run() {
        List<Script.Piece> pieces = session.pieces();
        if (pieces.size() != 1) {
            throw new SqlException("Expected one SELECT or PRINT, but there are " + pieces.size() + " statements");
        }
        try {
            Statement statement = session.parse(pieces.get(0));
            if (statement instanceof Statement.Select select) {
                select(select.query());
            } else if (statement instanceof Statement.Print written) {
                Statement.Print print = session.log().resolve(written);
                session.caller().require(AclOperation.READ, print.topic());
                Dialect dialect = session.dialect();
                follow(
                        header(Dialect.columns(Printing.COLUMNS, i -> false), false, Stream.of(print.topic())),
                        LiveQuery.print(print, row -> dialect.row(row, Printing.COLUMNS)));
            } else {
                throw new SqlException("Only SELECT and PRINT give rows. Send other statements to /v1/sql");
            }
        } catch (SqlException mistake) {
            throw mistake.at(pieces.get(0).start());
        }
    }

    private void select(Query query) {
        Plan plan = session.plan(query);
        Dialect dialect = session.dialect();
        List<Field> columns = dialect.spelled(plan.columns());
        ObjectNode header = header(
                Dialect.columns(columns, i -> plan.outputs().get(i).keyPart().isPresent()),
                plan.root().shape().isTable(),
                plan.sources().stream().map(Source::topic));
        if (query.emit() != Query.Emit.NOTHING) {
            // Names are equal whatever their spelling, but the members of a struct are spelled in each row.
            follow(
                    header,
                    LiveQuery.select(plan, query.limit(), List.of(dialect, columns), row -> dialect.row(row, columns)));
            return;
        }
        // The first line waits for the first row, so that a refusal can still be the whole answer.
        AtomicBoolean begun = new AtomicBoolean();
        Consumer<byte[]> afterHeader = line -> {
            if (!begun.getAndSet(true)) {
                lines.accept(Dialect.bytes(header));
            }
            lines.accept(line);
        };
        Services services = session.services();
        services.lookups()
                .run(
                        plan,
                        query.limit(),
                        session.caller(),
                        new RowErrors(services.resources().rowErrors()),
                        row -> afterHeader.accept(dialect.row(new LiveRow(null, row, false), columns)));
        afterHeader.accept(Dialect.bytes(Json.MAPPER.createObjectNode().put("end", true)));
    }

    private ObjectNode header(ArrayNode columns, boolean isTable, Stream<String> topics) {
        ObjectNode header = Json.MAPPER.createObjectNode().put("table", isTable);
        header.set("columns", columns);
        // The node watches the user's ACLs on these topics, and the user's own log needs none.
        topics.distinct()
                .filter(topic -> !Names.isLog(topic, session.caller().principal()))
                .forEach(header.putArray("topics")::add);
        return header.set("warnings", session.takeWarnings());
    }

    private void follow(ObjectNode header, LiveQuery query) {
        LiveRuns runs = session.services().live();
        String resumed = session.request().run();
        LiveRuns.Reading reading = resumed == null
                ? runs.open(session.caller(), session.request().subject(), query)
                : runs.resume(session.caller(), query, resumed);
        ObjectNode live = header.putObject("live")
                .put("run", reading.run())
                .put("topic", reading.topic())
                .put("start", reading.fromStart() ? "earliest" : "latest");
        query.limit().ifPresent(limit -> live.put("limit", limit));
        lines.accept(Dialect.bytes(header));
    }
}
