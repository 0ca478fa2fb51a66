/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.sql;

import io.sluice.deploy.command.BundledProgram;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code sluice sql ...}. */
@Command(name = "sql", description = "Test streaming SQL in the dialect of ksqlDB.")
public final class SqlCommand {
    private static final BundledProgram TESTS =
            new BundledProgram("sql", "sluice-sql.jar", "io.sluice.sql.cases.TestMain");

    @Spec
    private CommandSpec command;

    @Command(
            description = "Run statements without a broker, and compare their results with the expected ones.",
            footer = {"", "The exit code is 0 if all cases pass, 1 if one fails, and 2 if a file cannot be read."})
    int test(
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
        return TESTS.run(files, match, line.getOut(), line.getErr());
    }
}
