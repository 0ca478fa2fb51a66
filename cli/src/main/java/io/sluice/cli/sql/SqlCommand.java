/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import io.sluice.cli.command.BundledProgram;
import io.sluice.cli.command.Output;
import io.sluice.cli.command.ProgressLine;
import io.sluice.cli.command.TextFile;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.Endpoint;
import io.sluice.cli.connection.HttpAddress;
import io.sluice.settings.SavedText.Comments;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice sql ...}. */
@Command(
        name = "sql",
        description = "Run streaming SQL, at a prompt or from a file.",
        footer = {"", "Without -e and -f, a terminal gets a prompt, and other input is run as a script."})
public final class SqlCommand implements Callable<Integer> {
    private static final BundledProgram TESTS =
            new BundledProgram("sql", "sluice-sql.jar", "io.sluice.sql.cases.TestMain");

    @Spec
    private CommandSpec command;

    @Mixin
    private Connection connection;

    @Mixin
    private HttpAddress http;

    @Mixin
    private Output output;

    @Option(
            names = {"-e", "--execute"},
            paramLabel = "TEXT",
            description = "Run these statements. May be repeated.")
    private List<String> texts = new ArrayList<>();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "Run this script; - is standard input. May be repeated.")
    private List<Path> scriptFiles = new ArrayList<>();

    @Option(
            names = "--param",
            paramLabel = "NAME=VALUE",
            description =
                    "The value of :NAME. It is text, unless it is a number, true, false, null, or JSON in quotes or"
                            + " brackets.")
    private Map<String, String> parameters = new LinkedHashMap<>();

    @Override
    public Integer call() throws Exception {
        List<TextFile> scripts = scripts();
        parameters.values().forEach(value -> requireDecoded("--param", value));
        SqlClient client = new SqlClient(http.find(connection, "SQL", "sluice.sql.enable"), parameters);
        Session session = new Session(client, output, command.commandLine().getErr());
        if (scripts.isEmpty()) {
            Prompt.run(session, output);
        }
        return scripts.stream().allMatch(session::run) ? 0 : CommandFailure.FAILED;
    }

    /** All are read before the first runs. There are none if a person is typing. */
    private List<TextFile> scripts() {
        if (!texts.isEmpty() && !scriptFiles.isEmpty()) {
            throw CommandFailure.usage("give either -e TEXT or -f FILE");
        }
        List<TextFile> scripts = new ArrayList<>();
        texts.forEach(text -> scripts.add(new TextFile("", requireDecoded("-e", text))));
        scriptFiles.forEach(file -> scripts.add(TextFile.read(file.toString(), Comments.SQL)));
        if (scripts.isEmpty() && !ProgressLine.isTerminal("in")) {
            scripts.add(TextFile.read("-", Comments.SQL));
        }
        return scripts;
    }

    /** Java replaces the bytes of an argument that the locale does not know, and INSERT would store the damage. */
    private static String requireDecoded(String option, String text) {
        if (text.contains("\uFFFD")) {
            throw CommandFailure.usage(
                    option + ": the locale cannot read some of these characters; set LC_ALL=C.UTF-8");
        }
        return text;
    }

    @Command(
            description = "Run statements on example records, and compare their results with the expected ones.",
            footer = {
                "",
                "The cases run in memory, unless --bootstrap is given.",
                "The exit code is 0 if all cases pass, 1 if one fails, and 2 if a file cannot be read."
            })
    int test(
            @Mixin Connection broker,
            @Mixin HttpAddress address,
            @Option(
                            names = "--match",
                            paramLabel = "TEXT",
                            defaultValue = "",
                            description = "Only the cases with this text in their names.")
                    String match,
            @Parameters(
                            paramLabel = "FILE",
                            arity = "1..*",
                            description = "Cases as JSON objects: statements, input records and expected records.")
                    List<Path> files)
            throws Exception {
        CommandLine line = command.commandLine();
        Map<String, Object> cluster = null;
        // Not $SLUICE_BOOTSTRAP, which must not send a test to the cluster of one's daily work.
        if (line.getParseResult().subcommand().hasMatchedOption("--bootstrap")) {
            Endpoint node = address.find(broker, "SQL", "sluice.sql.enable");
            cluster = Map.of(
                    "kafka",
                    broker.settings(),
                    "http",
                    node.http(),
                    "address",
                    node.address(),
                    "authorization",
                    node.authorization());
        }
        return TESTS.run(files, match, cluster, line.getOut(), line.getErr());
    }
}
