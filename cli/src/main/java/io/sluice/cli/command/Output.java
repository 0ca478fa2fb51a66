/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import java.io.PrintWriter;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Where a command's answer goes: a table for people, {@code --json} for scripts. */
public final class Output {
    private static final ObjectMapper JSON = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

    @Option(names = "--json", description = "Print JSON instead of a table.")
    private boolean json;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    public boolean isJson() {
        return json;
    }

    /** One line for people; nothing with {@code --json}. */
    public void say(String line) {
        if (!json) {
            out().println(line);
        }
    }

    /** One line on stderr, also with {@code --json}. */
    public void warn(String line) {
        command.commandLine().getErr().println("sluice: " + line);
    }

    /** A table for people, or {@code value} (maps, lists, text, numbers) for scripts. */
    public void print(Object value, Table table, String ifEmpty) {
        if (json) {
            printJson(value);
        } else if (table.isEmpty()) {
            out().println(ifEmpty);
        } else {
            table.lines().forEach(out()::println);
        }
    }

    /** {@code value} as JSON if that was asked for; tells whether it was. */
    public boolean printedJson(Object value) {
        if (json) {
            printJson(value);
        }
        return json;
    }

    private void printJson(Object value) {
        try {
            out().println(JSON.writeValueAsString(value));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    public PrintWriter out() {
        return command.commandLine().getOut();
    }
}
