/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import static io.sluice.cli.command.TopicsCommand.plural;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.ProgressLine;
import io.sluice.cli.command.TextFile;
import io.sluice.cli.connection.CommandFailure;
import java.io.PrintWriter;

/** Runs scripts, and prints their results and mistakes. */
final class Session {
    private final SqlClient client;
    private final Output output;
    private final PrintWriter err;

    Session(SqlClient client, Output output, PrintWriter err) {
        this.client = client;
        this.output = output;
        this.err = err;
    }

    /** Stops at the first statement that fails, and tells whether none did. */
    boolean run(TextFile script) {
        for (Statement statement : Statement.split(script.text())) {
            try {
                if (statement.isQuery()) {
                    query(statement.text());
                } else {
                    client.run(statement.text()).forEach(this::print);
                }
            } catch (Refusal refusal) {
                report(script, refusal.indexIn(statement), refusal.getMessage());
                return false;
            } catch (CommandFailure failure) {
                if (!Thread.currentThread().isInterrupted()) {
                    report(script, statement.start(), failure.getMessage());
                } else if (!statement.isQuery()) {
                    output.warn("no longer waiting; the statement may still take effect");
                }
                return false;
            }
        }
        return true;
    }

    private void report(TextFile script, int index, String message) {
        long line =
                1 + script.text().chars().limit(index).filter(c -> c == '\n').count();
        int column = 1 + script.text().codePointCount(script.text().lastIndexOf('\n', index - 1) + 1, index);
        String file = script.name().isEmpty() ? "" : script.name() + ", ";
        output.warn(Screen.safe(file + "line " + line + ", column " + column + ": " + message));
        Screen.excerpt(Statement.withoutSecrets(script.text()), index).forEach(err::println);
    }

    private void print(JsonNode result) {
        warn(result);
        if (output.isJson()) {
            output.out().println(Screen.safe(result.toString()));
            return;
        }
        if (result.has("message")) {
            output.say(Screen.safe(result.get("message").asText()));
        }
        if (result.has("columns")) {
            ResultTable table = new ResultTable(result.get("columns"), false, output.out());
            result.path("rows").forEach(values -> table.add(values, false));
            table.flush();
        }
    }

    private void warn(JsonNode answer) {
        answer.path("warnings").forEach(warning -> output.warn(Screen.safe(warning.asText())));
    }

    private void query(String statement) {
        Rows rows = new Rows();
        try {
            client.query(statement, rows::take);
        } finally {
            rows.finish();
        }
    }

    /** The events of one query. */
    private final class Rows {
        private JsonNode columns;
        private ResultTable table;
        private boolean isLive;

        /** False once nobody reads the output, as after {@code | head}. */
        boolean take(String event, JsonNode data) {
            if (event.equals("columns")) {
                warn(data);
                columns = data.path("columns");
                isLive = data.has("run");
                table = output.isJson() ? null : new ResultTable(columns, isLive, output.out());
                if (isLive && ProgressLine.isTerminal("err")) {
                    err.println("Live query; Ctrl-C ends it.");
                }
            }
            data.path("rows").forEach(this::add);
            if (isLive && table != null) {
                table.flush();
            }
            output.out().flush();
            return !System.out.checkError();
        }

        private void add(JsonNode row) {
            if (table != null) {
                table.add(row.path("values"), row.path("deleted").asBoolean());
                return;
            }
            ObjectNode line = JsonNodeFactory.instance.objectNode();
            ObjectNode named = line.putObject("row");
            for (int c = 0; c < columns.size(); c++) {
                named.set(
                        columns.get(c).path("name").asText(), row.path("values").get(c));
            }
            line.setAll(((ObjectNode) row).retain("key", "deleted"));
            output.out().print(Screen.safe(line.toString()) + System.lineSeparator());
        }

        void finish() {
            if (Thread.currentThread().isInterrupted()) {
                err.println(); // after the terminal's ^C
            }
            if (table != null) {
                table.flush();
                if (ProgressLine.isTerminal("out")) {
                    output.say("(" + plural(table.rows(), "row") + ")");
                }
            }
        }
    }
}
