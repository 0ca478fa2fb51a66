/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cli.Cli;
import io.sluice.cli.Cli.Said;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.deploy.testing.SluiceTest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.SequenceInputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code produce} makes of lines and of topics that do not exist. Each test has topics of its own. */
@SluiceTest
@Isolated("System.in is what produce reads")
class ProduceIT {
    private static final String FIRST = "{\"topic\":\"orders\",\"partition\":0,\"offset\":7,\"timestamp\":-1,"
            + "\"key\":\"k\",\"value\":\"café\",\"headers\":[]}";
    private static final String SECOND = FIRST.replace(":7", ":8").replace("café", "tea");
    private static final String EXPORT = FIRST + "\n" + SECOND + "\n";

    private final Cli cli;

    ProduceIT(SluiceBroker broker) {
        this.cli = new Cli(broker.bootstrap());
    }

    @Test
    void aTopicThatIsCreatedIsNamedAndSoIsTheOneThatWasMeant() {
        assertThat(cli.run("a\n", "produce", "greetings")).isEqualTo(new Said(0, "", "created greetings\n"));
        assertThat(cli.run("a\n", "produce", "greetings")).isEqualTo(new Said(0, "", ""));
        assertThat(cli.run("a\n", "produce", "greetingz"))
                .isEqualTo(new Said(0, "", "created greetingz (did you mean greetings?)\n"));
        assertThat(cli.run("", "consume", "greetins").err())
                .isEqualTo("sluice: topic greetins does not exist (did you mean greetings?)\n");
    }

    @Test
    void aRecordThatASetRetentionHasExpiredIsRefused() {
        String lines = "{\"value\":\"new\"}\n{\"value\":\"old\",\"timestamp\":1000}\n";
        cli.out("topics", "create", "hourly", "-c", "retention.ms=3600000");
        cli.out(
                "topics",
                "create",
                "stamped",
                "-c",
                "retention.ms=3600000",
                "-c",
                "message.timestamp.type=LogAppendTime");

        Said said = cli.run(lines, "produce", "hourly", "--format", "json");

        assertThat(said.exitCode()).isEqualTo(1);
        assertThat(said.err())
                .isEqualTo(
                        "sluice: line 2: its timestamp 1000 (1970-01-01T00:00:01Z) is older than retention.ms=3600000"
                                + " of the topic hourly allows, so it would be deleted at once; raise retention.ms, or leave"
                                + " out the timestamp; nothing was written\n");
        assertThat(cli.run(lines, "produce", "stamped", "--format", "json")).isEqualTo(new Said(0, "", ""));
    }

    @Test
    void withoutALineNothingIsCreated() {
        assertThat(cli.run("", "produce", "unborn")).isEqualTo(new Said(0, "", ""));
        assertThat(cli.run("{", "produce", "unborn", "--format", "json").exitCode())
                .isEqualTo(1);

        assertThat(cli.out("topics", "list")).doesNotContain("unborn");
    }

    @Test
    void aBrokerThatCreatesNoTopicsIsNotWaitedFor() {
        try (SluiceBroker strict = SluiceBroker.builder()
                .config("auto.create.topics.enable", "false")
                .start()) {
            Said said = new Cli(strict.bootstrap()).run("a\n", "produce", "missing", "--timeout", "600");

            assertThat(said)
                    .isEqualTo(new Said(
                            1,
                            "",
                            "sluice: topic missing does not exist, and the broker does not create topics for producers"
                                    + " (auto.create.topics.enable=false)\n"));
        }
    }

    @Test
    void withJsonTheResultIsJsonAndOtherLinesAreValuesAsBefore() {
        Said said = cli.run("{\"timestamp\":1,\"value\":20.5}\nplain\n", "produce", "sensors", "--json");

        assertThat(said.out())
                .isEqualToIgnoringNewLines("{\n  \"topic\" : \"sensors\",\n  \"records\" : 2,\n  \"bytes\" : 33\n}\n");
        assertThat(said.err()).isEqualTo("created sensors\n");
        assertThat(cli.out("consume", "sensors")).isEqualTo("{\"timestamp\":1,\"value\":20.5}\nplain\n");
    }

    @Test
    void recordsWrittenByHandNeedTheFormat() {
        String line = "\uFEFF{\"key\":\"k\",\"value\":\"v\",\"headers\":[{\"key\":\"h\",\"value\":\"x\"}]}\r\n\r\n";

        assertThat(cli.run(line, "produce", "by-hand", "--json").err()).contains("--format json reads");
        Cli.succeeded(cli.run(line, "produce", "by-hand", "--format", "json", "-H", "mine=1"));

        assertThat(cli.out("consume", "by-hand", "--last", "1", "--format", "{key}={value} {headers}"))
                .isEqualTo("k=v mine=1,h=x\n");
    }

    @Test
    void aLineThatIsNoRecordIsNamed() {
        String lines = "{\"value\":\"a\"}\n{\"value\":\"b\"}\n{\"valu\":\"c\"}\n{\"value\":\"d\"}\n";

        Said said = cli.run(lines, "produce", "third", "--format", "json");

        assertThat(said.exitCode()).isEqualTo(1);
        assertThat(said.err())
                .startsWith("sluice: line 3: unknown field \"valu\"")
                .endsWith("; nothing was written\n");
        assertThat(cli.out("topics", "list")).doesNotContain("third");
    }

    @Test
    void recordsGetOnlyTheHeadersThatWereAskedFor() {
        Cli.succeeded(cli.run("\uFEFFa\nb", "produce", "bare", "-H", "mine=1"));

        assertThat(cli.out("consume", "bare", "--format", "{value} {headers}")).isEqualTo("a mine=1\nb mine=1\n");
    }

    @Test
    void anExactCopyHasTheSameBytesEvenIfItIsAnExport() {
        String file = "\uFEFF" + FIRST + "\r\n" + SECOND;

        Cli.succeeded(cli.run(file, "produce", "exact", "--exact", "--json"));

        assertThat(cli.out("consume", "exact")).isEqualTo(file);
    }

    static Stream<Arguments> unreadableExports() throws IOException {
        Charset windows = Charset.forName("windows-1252");
        ByteArrayOutputStream packed = new ByteArrayOutputStream();
        try (OutputStream gzip = new GZIPOutputStream(packed)) {
            gzip.write(EXPORT.getBytes(UTF_8));
        }
        String indented = FIRST.replace("{\"topic", "{\n  \"topic").replace(",\"", ",\n  \"");
        return Stream.of(
                unreadable("a comment", "// today\n" + EXPORT, "line 1: .*remove the lines"),
                unreadable("a title", "Orders\n\n# all\n" + EXPORT, "line 1: .*remove the lines"),
                unreadable("a fence", "```json\n" + EXPORT + "```\n", "line 1: .*remove the lines"),
                unreadable("a last fence", EXPORT + "```\n", "line 3: .*remove the lines"),
                unreadable("an extra field", FIRST.replace("{\"topic", "{\"note\":1,\"topic"), "line 1: unknown field"),
                unreadable("no value", FIRST.replace("\"value\":\"café\",", ""), "line 1: no value"),
                unreadable("jq .", indented, "line 1: .*jq -c \\. "),
                unreadable("an array", "[" + FIRST + "," + SECOND + "]", "line 1: .*an array"),
                unreadable("an indented array", "[\n  " + indented + "\n]\n", "line 1: .*an array"),
                unreadable("a trailing comma", FIRST + ",\n" + SECOND, "line 1: not valid JSON"),
                unreadable("CR alone", EXPORT.replace('\n', '\r'), "line 1: not valid JSON"),
                unreadable("single quotes", EXPORT.replace('"', '\''), "line 1: not valid JSON"),
                unreadable("NaN", FIRST.replace(":0", ":NaN"), "line 1: not valid JSON"),
                unreadable("a number as text", FIRST.replace(":0", ":\"0\""), "line 1: partition is"),
                unreadable("a missing end", EXPORT + FIRST.substring(0, 30), "line 3: not valid JSON"),
                Arguments.of("Windows-1252", EXPORT.getBytes(windows), "line 1: .*column.*iconv"),
                Arguments.of("Windows-1252 later", (SECOND + "\n" + FIRST).getBytes(windows), "line 2: .*iconv"),
                Arguments.of("UTF-16", EXPORT.getBytes(UTF_16), "is UTF-16"),
                Arguments.of("UTF-16 without a mark", EXPORT.getBytes(UTF_16LE), "line 1: .*not UTF-8"),
                Arguments.of("UTF-32", ("\uFEFF" + EXPORT).getBytes(Charset.forName("UTF-32LE")), "is UTF-32LE"),
                Arguments.of("gzip", packed.toByteArray(), "is compressed with gzip"));
    }

    private static Arguments unreadable(String name, String text, String message) {
        return Arguments.of(name, text.getBytes(UTF_8), message);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unreadableExports")
    void anUnreadableExportIsRefusedBeforeAnythingIsWritten(
            String name, byte[] bytes, String message, @TempDir Path folder) throws IOException {
        String file = Files.write(folder.resolve(name), bytes).toString();

        List<Said> all = List.of(
                cli.run("", "produce", "spoiled", file, "--json"),
                cli.run("", "produce", "spoiled", file, "--format", "json"));

        assertThat(all).allSatisfy(said -> {
            assertThat(said.exitCode()).isNotZero();
            assertThat(said.err()).containsPattern(message).hasLineCount(1);
        });
        assertThat(cli.out("topics", "list")).doesNotContain("spoiled");
    }

    static Stream<Arguments> readableExports() {
        return Stream.of(
                Arguments.of("empty-line", "\n" + EXPORT),
                Arguments.of("blank-lines", "\uFEFF \r\n" + FIRST + "\r\n   \n" + SECOND + "\n\n"),
                Arguments.of("joined", "\uFEFF" + FIRST + "\n\uFEFF" + SECOND),
                Arguments.of("no-offsets", EXPORT.replaceAll("\"offset\":\\d,", "")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("readableExports")
    void anExportIsReadAsPeopleSaveIt(String topic, String text) {
        Said said = Cli.succeeded(cli.run(text, "produce", topic, "--json"));

        assertThat(said.err()).isEqualTo("created " + topic + "\n");
        assertThat(cli.out("consume", topic, "--format", "{key}={value}")).isEqualTo("k=café\nk=tea\n");
    }

    @Test
    void offsetsThatGoDownAreReportedOnce() {
        String lines =
                FIRST.replace(":7", ":9") + "\n" + FIRST.replace("orders", "other") + "\n" + SECOND + "\n" + FIRST;

        Said said = Cli.succeeded(cli.run(lines, "produce", "reversed", "--format", "json"));

        assertThat(said.err())
                .startsWith("created reversed\nsluice: line 3: offset 8 follows offset 9 of partition 0;")
                .hasLineCount(2);
    }

    @Test
    void aPipeThatStaysOpenIsWrittenAsItsLinesArrive(SluiceBroker broker) throws Exception {
        // Given a pipe that pauses within its second line
        cli.out("topics", "create", "endless");
        PipedOutputStream pipe = new PipedOutputStream();
        PipedInputStream stdin = new PipedInputStream(pipe);
        pipe.write((FIRST + "\n" + SECOND.substring(0, 30)).getBytes(UTF_8));
        var producing = CompletableFuture.supplyAsync(() -> cli.run(stdin, "produce", "endless", "--json"));

        // When it goes on after the first record was written
        try (pipe;
                Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            TopicPartition partition = new TopicPartition("endless", 0);
            await().until(() -> admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                            .partitionResult(partition)
                            .get()
                            .offset()
                    == 1);
            pipe.write((SECOND.substring(30) + "\nrubbish\n").getBytes(UTF_8));
        }

        // Then
        assertThat(producing.get().err()).startsWith("sluice: line 3: ").endsWith("the lines before it were written\n");
        assertThat(cli.out("consume", "endless")).isEqualTo("café\ntea\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"value", "json"})
    void anInputThatBreaksIsNotTakenForItsEnd(String format) {
        String topic = "broken-" + format;
        InputStream stdin = new SequenceInputStream(
                new ByteArrayInputStream((FIRST + "\nhalf a li").getBytes(UTF_8)), new PipedInputStream());

        // A pipe that was never connected fails every read.
        Said said = cli.run(stdin, "produce", topic, "--format", format);

        assertThat(said.exitCode()).isEqualTo(1);
        assertThat(said.err()).endsWith("sluice: line 2: Pipe not connected; the lines before it were written\n");
        assertThat(cli.out("consume", topic)).contains("café").hasLineCount(1);
    }
}
