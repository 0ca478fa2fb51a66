/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import io.sluice.cli.command.BackupCommand;
import io.sluice.cli.command.ClusterCommand;
import io.sluice.cli.command.ConsumeCommand;
import io.sluice.cli.command.GroupsCommand;
import io.sluice.cli.command.KubernetesCommand;
import io.sluice.cli.command.LogCommand;
import io.sluice.cli.command.ProduceCommand;
import io.sluice.cli.command.QuotasCommand;
import io.sluice.cli.command.SecurityCommand;
import io.sluice.cli.command.StartCommand;
import io.sluice.cli.command.TopicsCommand;
import io.sluice.cli.command.Version;
import io.sluice.cli.connect.ConnectCommand;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Failures;
import io.sluice.cli.mirror.MirrorCommand;
import io.sluice.cli.schemas.SchemasCommand;
import io.sluice.cli.sql.SqlCommand;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/**
 * {@code sluice}: names the commands. Only the command that is called is created, since describing all of them costs start-up time;
 * help and typing errors see them all.
 */
@Command(
        name = "sluice",
        versionProvider = Version.class,
        description = "An event-streaming broker that speaks Kafka's protocol.",
        synopsisSubcommandLabel = "COMMAND",
        footer = {
            "",
            "sluice COMMAND --help shows the options of a command.",
            "SLUICE_BOOTSTRAP sets the address of the broker, SLUICE_CLIENT_CONFIG the file with the login, SLUICE_JAVA_OPTS adds options for the JVM, SLUICE_TRACE=1 adds stack traces to errors."
        })
@SuppressWarnings("UnusedVariable") // picocli sets and reads the options
public final class SluiceCommand {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            scope = ScopeType.INHERIT,
            description = "Show this text.")
    private boolean help;

    @Option(
            names = {"-V", "--version"},
            versionHelp = true,
            description = "Show the version.")
    private boolean version;

    private static final Map<String, Supplier<Object>> COMMANDS = commands();

    private static Map<String, Supplier<Object>> commands() {
        Map<String, Supplier<Object>> commands = new LinkedHashMap<>();
        commands.put("start", StartCommand::new);
        commands.put("topics", TopicsCommand::new);
        commands.put("produce", ProduceCommand::new);
        commands.put("consume", ConsumeCommand::new);
        commands.put("groups", GroupsCommand::new);
        commands.put("schemas", SchemasCommand::new);
        commands.put("connect", ConnectCommand::new);
        commands.put("sql", SqlCommand::new);
        commands.put("cluster", ClusterCommand::new);
        commands.put("backup", BackupCommand::new);
        commands.put("security", SecurityCommand::new);
        commands.put("quotas", QuotasCommand::new);
        commands.put("mirror", MirrorCommand::new);
        commands.put("log", LogCommand::new);
        commands.put("kubernetes", KubernetesCommand::new);
        commands.put("completion", CompletionCommand::new);
        commands.put("prepare", PrepareCommand::new);
        return commands;
    }

    /** Runs a command line and answers the exit code: 0 done, 1 failed, 2 wrongly called or configured. */
    public static int run(String... args) {
        String[] words = withoutHelpWord(args);
        CommandLine line = commandLine(words.length == 0 ? "" : words[0]);
        int exitCode;
        try {
            exitCode = line.execute(words);
        } catch (LinkageError unloadable) {
            return Failures.onFailure(unloadable, line);
        }
        // System.out hides the reason. The reader of a pipe may leave early, but a file must take everything.
        if (exitCode == 0 && System.out.checkError() && Files.isRegularFile(Path.of("/dev/stdout"))) {
            System.err.println("sluice: can't write the output file, so it is incomplete; is the disk full?");
            return CommandFailure.FAILED;
        }
        return exitCode;
    }

    /** {@code sluice help topics create} is {@code sluice topics create --help}. */
    static String[] withoutHelpWord(String... args) {
        if (args.length == 0 || !args[0].equals("help")) {
            return args;
        }
        // Without the options: after "--", the command would take --help for an argument, and run.
        return Stream.concat(Arrays.stream(args).skip(1).takeWhile(word -> !word.startsWith("-")), Stream.of("--help"))
                .toArray(String[]::new);
    }

    static CommandLine commandLine(String first) {
        CommandLine line = new CommandLine(new SluiceCommand());
        COMMANDS.forEach((name, command) -> {
            if (!COMMANDS.containsKey(first) || name.equals(first)) {
                line.addSubcommand(name, command.get());
            }
        });
        line.setExecutionExceptionHandler((thrown, command, unused) -> Failures.onFailure(thrown, command));
        line.setParameterExceptionHandler((thrown, unused) -> Failures.onWrongCall(thrown, line));
        line.setCaseInsensitiveEnumValuesAllowed(true);
        return line;
    }
}
