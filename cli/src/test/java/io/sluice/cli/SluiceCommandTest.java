/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class SluiceCommandTest {
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "topcs list | Unmatched arguments from index 0: 'topcs', 'list' (did you mean topics?); see sluice"
                        + " --help",
                "topics lits | Unmatched argument at index 1: 'lits' (did you mean list?); see sluice topics --help",
                "topics list --jsn | Unknown option: '--jsn' (did you mean --json?); see sluice topics list --help",
                "topics create | Missing required parameter: 'TOPIC'; see sluice topics create --help",
                "topics create t -p many | Invalid value for option '--partitions': 'many' is not an int; see sluice"
                        + " topics create --help",
                "topics create t -c retention.ms | --config retention.ms: must be KEY=VALUE; see sluice topics create"
                        + " --help",
                "start -D num.partitions | -D num.partitions: must be KEY=VALUE; see sluice start --help",
                "start -p 9092 | Unknown options: '-p', '9092' (did you mean --kafka?); see sluice start --help",
                "start -x | Unknown option: '-x'; see sluice start --help",
                "topics list --bootstrap-server h:1 | Unknown options: '--bootstrap-server', 'h:1' (did you mean"
                        + " --bootstrap?); see sluice topics list --help",
                "consume t --bootstrap nowhere | --bootstrap: \"nowhere\" is not HOST:PORT",
                "consume t --format {x} | --format: {x} is unknown: a record has topic, partition, offset, timestamp,"
                        + " time, key, value and headers",
                "consume t --group g --from latest | --group decides what is read: leave out --from (sluice groups"
                        + " reset moves a group)",
                "produce t -z brotli | --compression: \"brotli\" is not none, gzip, snappy, lz4 or zstd",
                "mirror create old | say where the records are: --from HOST:PORT",
                "mirror create old --from nowhere | the source: --from: \"nowhere\" is not HOST:PORT",
                "mirror create a.b | \"a.b\" cannot name a mirror: use up to 64 letters, digits, - and _, and begin"
                        + " with a letter or digit",
                "mirror create old --topics *x | --topics: \"*x\" is neither a name nor a regular expression such as"
                        + " 'shop\\..*'",
                "mirror create old topics=a | topics: the mirror sets this itself; see sluice mirror create --help",
                "mirror finish old --force --verify | --force does not read the source, so it cannot --verify",
                "quotas set --user a producer_byte_rate=1MB | producer_byte_rate=1MB: must be a number without a unit,"
                        + " such as 1000000",
                "quotas list --user a --default-user | --user and --default-user can't be combined",
                "quotas remove | say whose quota it is: --user, --client-id, --ip, or one of --default-user,"
                        + " --default-client-id and --default-ip",
                "consume t --value avro | --value: \"avro\" is not schema; without this option, the bytes stay as they"
                        + " are",
                "schemas show s --id 1 | give either SUBJECT [--version N] or --id N",
                "schemas configure --mode readonly | give either SUBJECT or --global",
                "schemas delete .. | \"..\" cannot name a subject",
                "schemas register s missing.avsc | can't read missing.avsc: no such file",
                "sql -e a -f b | give either -e TEXT or -f FILE",
                "sql -f missing.sql | can't read missing.sql: no such file",
                "sql -e a --param b | --param b: must be KEY=VALUE; see sluice sql --help",
                "connect create c | give one of --from URL, --to URL and --file FILE",
                "connect create c --to mysql://db/shop | --to needs --topics, or the setting topics.regex",
                "connect create c --from mysql://a@db/shop --tables a,,b | --tables: a name is empty",
                "topics configure t | nothing to change: give KEY=VALUE, --default KEY, --partitions N or --replicas N",
                "topics configure t --replicas 0 | --replicas: must be at least 1",
                "topics configure --replicas 3 | name a topic, or give --all with --replicas N",
                "topics configure t --all -r 3 | --all: needs --replicas N, and takes no topic and no other change",
            })
    void aWrongCallIsOneLineAndExitCode2(String arguments, String line) {
        int exitCode = run(arguments.split(" "));

        assertThat(err.toString()).isEqualTo("sluice: " + line + System.lineSeparator());
        assertThat(exitCode).isEqualTo(2);
        assertThat(out.toString()).isEmpty();
    }

    @Test
    void anUnreachableBrokerIsOneLineAndExitCode1() throws IOException {
        // Given a port where nobody listens
        int port = ReservedPorts.next();
        Throwable refused = catchThrowable(() -> new Socket(InetAddress.getLoopbackAddress(), port).close());

        // When
        int exitCode = run("topics", "list", "--bootstrap", "127.0.0.1:" + port);

        // Then
        assertThat(err.toString())
                .isEqualTo("sluice: cannot reach 127.0.0.1:" + port
                        + " (" + refused.getMessage() + "): is the broker running there? --bootstrap names another"
                        + System.lineSeparator());
        assertThat(exitCode).isEqualTo(1);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "topics",
                "topics create",
                "produce",
                "consume",
                "groups reset",
                "groups configure",
                "quotas set",
                "cluster status",
                "connect create",
                "schemas register",
                "schemas configure",
                "log dump",
                "start"
            })
    void everyCommandExplainsItself(String command) {
        String[] words = (command + " --help").strip().split(" ");

        int exitCode = run(words);

        assertThat(exitCode).isZero();
        assertThat(out.toString()).startsWith(("Usage: sluice " + command).strip());
        assertThat(err.toString()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "topics", "groups", "cluster", "log"})
    void whereACommandIsMissingTheyAreListed(String words) {
        int exitCode = run(words.isEmpty() ? new String[0] : words.split(" "));

        assertThat(err.toString())
                .startsWith(("Usage: sluice " + words).strip())
                .contains("Commands:");
        assertThat(exitCode).isEqualTo(2);
        assertThat(out.toString()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "help | Usage: sluice [",
                "help topics | Usage: sluice topics [",
                "help topics create | Usage: sluice topics create ["
            })
    void helpIsACommandToo(String words, String beginning) {
        int exitCode = run(words.split(" "));

        assertThat(out.toString()).startsWith(beginning);
        assertThat(exitCode).isZero();
    }

    @Test
    void theCommandThatIsCalledIsTheOnlyOneMade() {
        assertThat(SluiceCommand.commandLine("topics").getSubcommands().keySet())
                .isEqualTo(java.util.Set.of("topics"));
        assertThat(SluiceCommand.commandLine("--help").getSubcommands().keySet())
                .containsAll(List.of("topics", "produce", "consume", "groups", "cluster"));
    }

    @ParameterizedTest
    @CsvSource({
        "hush.hush, 0",
        "hush.hush=, 0",
        "hush.hush==, 0",
        "hush and more words, 0",
        "hush.hush and more, 0",
        "hush=more, 0",
        "sluice.hush, 2"
    })
    void aLineThatMayBeTheRestOfASecretIsNamedByItsNumber(String rest, int exitCode, @TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(
                folder.resolve("server.properties"),
                "# no continuation \\\nssl.key.password=first\\\r\n  second\n" + rest + "\nvendor.key = 1\n");

        int result = run("start", "--check", "--config", file.toString(), "--data", folder.toString());

        assertThat(err.toString())
                .contains(file + ", line 4: ", "vendor.key: unknown key")
                .doesNotContain("hush")
                .hasLineCount(2);
        assertThat(result).isEqualTo(exitCode);
    }

    @Test
    void aCheckOfAnExistingNodeWarnsOfFirstUsersThatItCannotRead(@TempDir Path folder) throws IOException {
        Files.createFile(folder.resolve("node.properties"));
        String users = "sluice.security.bootstrap.file=" + folder.resolve("mistyped");

        int result = run("start", "--check", "-D", users, "--data", folder.toString());

        assertThat(err.toString()).contains(users + ": can't be read");
        assertThat(result).isZero();
    }

    @ParameterizedTest
    @CsvSource({
        "sluice.tier.store=s3://history, a bucket needs",
        "sluice.connect.worker.group.id=mine, the node sets this for its Connect worker",
        "sluice.sql.listen=127.0.0.1:8080, sluice.http.listen already has this port",
        "sluice.mqtt.listen=127.0.0.1:8080, sluice.http.listen already has this port",
        "sluice.mqtt.listen=nowhere, must be like host:port",
        "sluice.mqtts.listen=127.0.0.1:8883, ssl.keystore",
        "sluice.http.listen=127.0.0.1:9092, listeners already has this port"
    })
    void aCheckFindsWhatAPartOfTheBrokerWouldRefuse(String setting, String reason, @TempDir Path folder) {
        int result = run(
                "start",
                "--check",
                "-D",
                setting,
                "--data",
                folder.resolve("data").toString());

        assertThat(err.toString()).contains(reason).hasLineCount(1);
        assertThat(result).isEqualTo(2);
        assertThat(folder).isEmptyDirectory();
    }

    private int run(String... arguments) {
        String[] words = SluiceCommand.withoutHelpWord(arguments);
        CommandLine line = SluiceCommand.commandLine(words.length == 0 ? "" : words[0]);
        return line.setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(words);
    }

    @Test
    void helpRunsNoCommandWhateverFollows() {
        assertThat(SluiceCommand.withoutHelpWord("help", "topics", "delete", "--", "orders"))
                .containsExactly("topics", "delete", "--help");
    }
}
