/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.deploy.testing.SluiceTest;
import io.sluice.testing.QuickJvm;
import io.sluice.testing.ReservedPorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands against a broker: what people and scripts get to see. Each test has a topic of its own. */
@SluiceTest
@Isolated("System.out is where consume writes")
@Tag("slow")
class CommandsIT {
    private final SluiceBroker broker;
    private final StringWriter err = new StringWriter();
    private String topic;

    @TempDir
    private Path folder;

    CommandsIT(SluiceBroker broker) {
        this.broker = broker;
    }

    @BeforeEach
    void nameTheTopic(TestInfo test) {
        topic = test.getTestMethod().orElseThrow().getName();
    }

    @Test
    void aTopicIsCreatedListedDescribedAndDeleted() throws IOException {
        assertThat(sluice("topics", "create", topic, "-p", "3", "-c", "cleanup.policy=compact"))
                .isEqualTo("created " + topic + ": 3 partitions, 1 replica each\n");
        assertThat(sluice("topics", "list")).containsPattern("(?m)^" + topic + " +3 +1 +0$");
        assertThat(sluice("topics", "describe", topic))
                .contains("  cleanup.policy = compact\n")
                .contains("  PARTITION  LEADER  REPLICAS  IN SYNC  START  END\n")
                .contains("          2       1         1        1      0    0\n");
        JsonNode described = json("topics", "describe", topic, "--json").get(0);
        assertThat(described.at("/configs/cleanup.policy").asText()).isEqualTo("compact");
        assertThat(described.at("/partitions")).hasSize(3);
        assertThat(sluice("topics", "delete", topic)).isEqualTo("deleted " + topic + "\n");
        assertThat(sluice("topics", "list")).doesNotContain(topic);
    }

    @Test
    void aTieredTopicIsDescribedWithItsSizes() throws IOException {
        // Given three segments, of which two are uploaded and leave the disk
        sluice(
                "topics",
                "create",
                topic,
                "-c",
                "remote.storage.enable=true",
                "-c",
                "segment.bytes=1048576",
                "-c",
                "local.retention.bytes=1");
        Path input = Files.writeString(folder.resolve("in"), ("v".repeat(600 * 1024) + "\n").repeat(3));
        sluice("produce", topic, input.toString(), "-z", "none");

        await().untilAsserted(() -> assertThat(sluice("topics", "describe", topic))
                .contains("  size: 1.8 MiB (1.2 MiB tiered, 600 KiB pending upload), of which 600 KiB on local disk\n")
                .contains("  START  END  LOCAL START    LOCAL   TIERED  PENDING\n")
                .contains("      0    3            2  600 KiB  1.2 MiB  600 KiB\n"));

        JsonNode tier = json("topics", "describe", topic, "--json").at("/0/partitions/0/tier");
        assertThat(tier.path("tieredEndOffset").asLong()).isEqualTo(2);
        assertThat(tier.path("tieredBytes").asLong())
                .isPositive()
                .isEqualTo(2 * tier.path("pendingBytes").asLong());
    }

    @Test
    void aTieredTopicIsDescribedWithoutItsSizesIfHttpFails() {
        sluice("topics", "create", topic, "-c", "remote.storage.enable=true");

        String described = sluice(
                "topics",
                "describe",
                topic,
                "--http",
                "http://127.0.0.1:" + ReservedPorts.next(1).get(0));

        assertThat(described).contains("  START  END\n");
        assertThat(err.toString())
                .startsWith("sluice: the sizes of " + topic + " are not shown: cannot reach")
                .hasLineCount(1);
    }

    @Test
    void whatIsNotThereIsSaidInOneLine() {
        assertThat(failing("topics", "describe", topic))
                .isEqualTo("sluice: topic " + topic + " does not exist; sluice topics list shows all topics\n");
        assertThat(failing("topics", "delete", topic)).contains("does not exist");
        assertThat(failing("consume", topic)).contains("does not exist");
        assertThat(failing("groups", "describe", "nobody")).contains("group nobody does not exist");
        assertThat(failing("groups", "delete", "nobody")).contains("group nobody does not exist");
        assertThat(sluice("topics", "delete", topic, "--if-exists")).isEqualTo(topic + " does not exist\n");
    }

    @Test
    void whatIsDeletedAfterAMissingNameIsReported() throws IOException {
        lines("a");
        sluice("groups", "reset", topic, "--topic", topic, "--to", "latest");

        for (String kind : List.of("groups", "topics")) {
            assertThat(run(1, withBootstrap(kind, "delete", "nobody", topic))).isEqualTo("deleted " + topic + "\n");
            assertThat(err.toString()).contains("nobody does not exist").hasLineCount(1);
        }
    }

    @Test
    void aTopicThatExistsIsNotMadeAgain() {
        sluice("topics", "create", topic, "-p2", "-r1", "-cretention.ms=3600000");

        assertThat(sluice("topics", "create", topic, "-p2", "-r1")).isEqualTo(topic + " already exists\n");
        assertThat(failing("topics", "create", topic, "-p3")).endsWith("but --partitions is 2 instead of 3\n");
        run(0, withBootstrap("topics", "create", topic, "-cretention.ms=7", "--if-not-exists"));
        assertThat(err.toString()).contains("retention.ms is 3600000 instead of 7");
    }

    @Test
    void settingsAndPartitionsAreChanged() {
        sluice("topics", "create", topic);

        assertThat(sluice("topics", "configure", topic, "retention.ms=60000", "--partitions", "4"))
                .isEqualTo(topic + " now has 4 partitions\nretention.ms = 60000\n");
        assertThat(sluice("topics", "configure", topic, "--default", "retention.ms"))
                .isEmpty();
        assertThat(failing("topics", "configure", topic, "retention.mss=1")).contains("retention.mss");
    }

    @Test
    void keysHeadersAndTombstonesAreWritten() throws IOException {
        Path input = Files.writeString(folder.resolve("in"), "k1:v1\nk2:v:2\nno key\nk3:-\n");

        sluice("produce", topic, input.toString(), "-k", ":", "-H", "h=x", "--null-value", "-", "-z", "zstd");

        assertThat(sluice("consume", topic, "--format", "{offset} {key}={value} {headers}"))
                .isEqualTo("0 k1=v1 h=x\n1 k2=v:2 h=x\n2 =no key h=x\n3 k3= h=x\n");
        assertThat(sluice("consume", topic, "--json", "--from", "3"))
                .contains("\"key\":\"k3\",\"value\":null,\"headers\":[{\"key\":\"h\",\"value\":\"x\"}]");
    }

    @Test
    void linesOfAWindowsFileAreReadAsTheyAreMeant() throws IOException {
        // Given a byte-order mark before the first key, and CR LF behind a value that stands for none
        Path input = Files.writeString(folder.resolve("in"), "\uFEFFann:1\r\nbob:NULL\r\n");

        sluice("produce", topic, input.toString(), "-k", ":", "--null-value", "NULL", "--crlf");
        sluice("produce", topic, input.toString(), "-k", ":", "--null-value", "NULL");

        assertThat(err.toString()).contains("--crlf leaves it out");
        assertThat(sluice("consume", topic, "--json")
                        .lines()
                        .map(line -> line.replaceAll(".*(\"key.*),\"headers.*", "$1")))
                .containsExactly(
                        "\"key\":\"ann\",\"value\":\"1\"",
                        "\"key\":\"bob\",\"value\":null",
                        "\"key\":\"ann\",\"value\":\"1\\r\"",
                        "\"key\":\"bob\",\"value\":null");
    }

    @Test
    void aByteOrderMarkIsNoPartOfTheValueAndComesBackInAnExactCopy() throws IOException {
        String text = "\uFEFF{\"a\": 1}\n{\"a\": 2}\r\n";
        sluice("produce", topic, Files.writeString(folder.resolve("in"), text).toString(), "--exact");

        assertThat(sluice("consume", topic)).isEqualTo(text);
        assertThat(sluice("consume", topic, "--limit", "1", "--format", "{value}"))
                .isEqualTo("{\"a\": 1}\n");
    }

    @Test
    void linesInUtf16AreRefused() throws IOException {
        Path input = Files.write(folder.resolve("in"), "\uFEFFone\ntwo\n".getBytes(UTF_16LE));

        run(2, withBootstrap("produce", topic, input.toString()));

        assertThat(err.toString()).startsWith("sluice: " + input + " is UTF-16").contains("iconv");
    }

    @Test
    void aLineThatIsTooLongIsNamedWhateverIsBesideIt() throws IOException {
        sluice("topics", "create", topic, "-c", "max.message.bytes=1000");
        Path input = Files.writeString(folder.resolve("in"), "ok\n\n" + "x".repeat(2_000) + "\n\nlast\n");

        assertThat(failing("produce", topic, input.toString()))
                .isEqualTo(
                        "sluice: line 3 was not written to " + topic
                                + ": 2,000 bytes are more than the topic takes (max.message.bytes); nothing after line 3 was sent\n");
    }

    @Test
    void aPartitionThatIsNotThereIsSaidAtOnce() throws IOException {
        sluice("topics", "create", topic, "-p", "6");
        Path input = Files.writeString(folder.resolve("in"), "x\n");

        assertThat(failing("produce", topic, input.toString(), "-p", "77"))
                .isEqualTo("sluice: topic " + topic + " has 6 partitions, numbered from 0: there is no 77\n");
    }

    @Test
    @Timeout(value = 100, unit = TimeUnit.SECONDS) // Kafka's producer alone would try for two minutes
    void aBrokerThatGoesAwayWhileLinesComeIsWaitedForAsLongAsWasAsked() {
        // Given a broker that ends behind the third line
        SluiceBroker leaving = SluiceBroker.start();
        Iterator<String> lines =
                List.of("a\n", "b\n", "c\n", "d\n", "e\n", "f\n").iterator();
        InputStream stdin = System.in;
        System.setIn(new InputStream() {
            private int given;

            @Override
            public int read() {
                throw new UnsupportedOperationException();
            }

            @Override
            public int read(byte[] into, int offset, int length) {
                if (!lines.hasNext()) {
                    return -1;
                }
                if (given == 3) {
                    leaving.close();
                }
                given++;
                byte[] line = lines.next().getBytes(UTF_8);
                System.arraycopy(line, 0, into, offset, line.length);
                return line.length;
            }
        });

        // When
        try {
            run(1, "produce", topic, "--timeout", "10", "--bootstrap", leaving.bootstrap());
        } finally {
            System.setIn(stdin);
            leaving.close();
        }

        // Then
        Matcher said = Pattern.compile("created " + topic
                        + "\nsluice: (?:(\\d) lines from )?line (\\d) (?:on were|was) not confirmed by " + topic
                        + ": no answer within 10 s(; nothing after line (\\d) was sent)?\n")
                .matcher(err.toString());
        assertThat(said.matches()).as(err.toString()).isTrue();
        int lastSent = said.group(4) == null ? 6 : Integer.parseInt(said.group(4));
        // The producer may notice the loss before it sends the next line.
        int unconfirmed = said.group(1) == null ? 1 : Integer.parseInt(said.group(1));
        assertThat(Integer.parseInt(said.group(2)) + unconfirmed - 1)
                .as(err.toString())
                .isEqualTo(lastSent);
    }

    @Test
    void consumeBeginsAndEndsWhereItIsTold() throws IOException {
        lines("a", "b", "c", "d");

        assertThat(sluice("consume", topic, "--from", "2")).isEqualTo("c\nd\n");
        assertThat(sluice("consume", topic, "--limit", "1")).isEqualTo("a\n");
        assertThat(sluice("consume", topic, "--from", "latest")).isEmpty();
        assertThat(sluice("consume", topic, "--from", "1h")).isEqualTo("a\nb\nc\nd\n");
        assertThat(sluice("consume", topic, "--from", "2100-01-01")).isEmpty();
        assertThat(failing("consume", topic, "--partition", "7")).contains("has 1 partition");
    }

    @Test
    void aGroupGoesOnWhereItWasAndItsLagIsShown() throws IOException {
        lines("a", "b", "c");

        assertThat(sluice("consume", topic, "--group", topic, "--limit", "2")).isEqualTo("a\nb\n");
        assertThat(sluice("groups", "lag", topic)).containsPattern(topic + " +" + topic + " +0 +2 +3 +1\n");
        assertThat(sluice("consume", topic, "--group", topic)).isEqualTo("c\n");
        assertThat(json("groups", "lag", topic, "--json").get(0).get("lag").asLong())
                .isZero();
        assertThat(sluice("groups", "list")).containsPattern("(?m)^" + topic + " +Empty");
        assertThat(sluice("groups", "reset", topic, "--to", "earliest", "--dry-run"))
                .containsPattern(topic + " +0 +3 +0\n");
        assertThat(sluice("groups", "reset", topic, "--topic", topic + ":0", "--to", "1"))
                .containsPattern(topic + " +0 +3 +1\n");
        assertThat(sluice("consume", topic, "--group", topic)).isEqualTo("b\nc\n");
        assertThat(sluice("groups", "delete", topic)).isEqualTo("deleted " + topic + "\n");
    }

    @Test
    void recordsThatTheOutputFileRefusesFailTheCommandAndAreNotCommitted() throws Exception {
        // Given a standard output that is open only for reading, so that writes fail as on a full disk
        lines("a", "b");
        String out = Files.createFile(folder.resolve("out")).toString();
        List<String> command = new ArrayList<>(List.of("sh", "-c", "exec \"$@\" 1<\"$0\"", out));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of(QuickJvm.OPTIONS.strip().split(" +", -1)));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), "io.sluice.cli.Main"));
        command.addAll(List.of(withBootstrap("consume", topic, "--group", topic)));

        // When
        Process consume = new ProcessBuilder(command).start();

        // Then
        assertThat(new String(consume.getErrorStream().readAllBytes(), UTF_8))
                .contains("sluice: can't write the output file");
        assertThat(consume.waitFor()).isEqualTo(1);
        assertThat(sluice("consume", topic, "--group", topic)).isEqualTo("a\nb\n");
    }

    @Test
    void aResetWithAMissingPartitionMovesNoOther() throws IOException {
        lines("a");

        run(2, withBootstrap("groups", "reset", topic, "--topic", topic + ":0,1", "--to", "latest"));

        assertThat(err.toString()).contains("its partitions are 0 to 0");
        assertThat(failing("groups", "reset", topic, "--to", "latest")).contains("has no committed offsets");
    }

    @Test
    void aGroupWithMembersIsDescribedAndNotMoved() throws IOException {
        lines("a");
        try (var consumer = new KafkaConsumer<>(
                Map.<String, Object>of("bootstrap.servers", broker.bootstrap(), "group.id", topic, "client.id", "me"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            Awaitility.await("assignment").until(() -> {
                consumer.poll(java.time.Duration.ofMillis(100));
                return !consumer.assignment().isEmpty();
            });

            assertThat(sluice("groups", "describe", topic))
                    .contains(topic + "  (Stable, 1 member, assignor range, coordinator is node 1)\n")
                    .containsPattern("me-\\S+ +- +me +/127\\.0\\.0\\.1 +" + topic + "-0\n");
            assertThat(failing("groups", "reset", topic, "--topic", topic, "--to", "earliest"))
                    .isEqualTo("sluice: group " + topic + " has members now: stop its consumers first\n");
            assertThat(failing("groups", "delete", topic)).contains("has members now");
        }
    }

    @Test
    void shareGroupIsDescribedResetAndDeleted() throws Exception {
        lines("a", "b", "c");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.alterShareGroupOffsets(topic, Map.of(new TopicPartition(topic, 0), 2L))
                    .all()
                    .get();
        }

        assertThat(sluice("groups", "reset", topic, "--to", "earliest")).containsPattern(topic + " +0 +2 +0\n");

        assertThat(sluice("groups", "lag", topic)).containsPattern(topic + " +0 +0 +3 +3\n");
        assertThat(sluice("groups", "describe", topic)).contains("(Empty, 0 members");
        run(2, withBootstrap("groups", "delete", topic));
        assertThat(err.toString()).contains("the queue \"" + topic + "\", which has 3 unfinished jobs; add --yes");
        sluice("groups", "reset", topic, "--to", "latest");
        assertThat(sluice("groups", "delete", topic)).isEqualTo("deleted " + topic + "\n");
    }

    @ParameterizedTest
    @CsvSource({"connect-outside, the position of the sink \"outside\"", "__mirror-east-1, a mirror has not copied"})
    void theGroupOfASinkOrMirrorIsDeletedOnlyIfConfirmed(String group, String reason) throws IOException {
        lines("a");
        sluice("groups", "reset", group, "--topic", topic, "--to", "earliest");

        run(2, withBootstrap("groups", "delete", group));

        assertThat(err.toString()).contains(reason, "add --yes");
        assertThat(sluice("groups", "delete", group, "--yes")).isEqualTo("deleted " + group + "\n");
    }

    @Test
    void aQueueThatWaitsForItsFirstWorkerIsDeletedOnlyIfConfirmed() throws IOException {
        sluice("groups", "configure", topic, "share.delivery.count.limit=3");

        run(2, withBootstrap("groups", "delete", topic));

        assertThat(err.toString()).contains("for its first worker; add --yes");
        assertThat(sluice("groups", "delete", topic, "--yes")).isEqualTo("deleted " + topic + "\n");
    }

    @Test
    void aQueueWithoutSettingsIsDeletedOnlyIfConfirmed() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, topic), List.of()))
                    .all()
                    .get();
        }

        run(2, withBootstrap("groups", "delete", topic));

        assertThat(err.toString()).contains("for its first worker; add --yes");
    }

    @Test
    void aQueueIsConfiguredBeforeItExists() throws IOException {
        String start = "share.auto.offset.reset";
        String letters = "errors.deadletterqueue.topic.name";

        assertThat(sluice("groups", "configure", topic, start + "=earliest", letters + "=dlq.a"))
                .isEqualTo(letters + " = dlq.a\n" + start + " = earliest\n");
        assertThat(failing("groups", "configure", topic, letters + "=failed"))
                .contains("must begin with dlq.")
                .hasLineCount(1);

        assertThat(failing("groups", "configure", topic, start + "=soon"))
                .contains(start)
                .hasLineCount(1);
        sluice("groups", "configure", topic, "--default", start);
        assertThat(err.toString()).isEmpty();
        assertThat(json("groups", "configure", topic, "--all-configs", "--json")
                        .at("/configs/" + start)
                        .asText())
                .isEqualTo("creation");
        assertThat(sluice("groups", "configure", topic, "--default", letters)).contains("has only default settings");
    }

    @Test
    void quotasAreSetListedAndRemoved() throws IOException {
        sluice("quotas", "set", "--user", "ann", "producer_byte_rate=1000000", "request_percentage=12.5");
        sluice("quotas", "set", "--user", "ann", "--default-client-id", "consumer_byte_rate=5");
        sluice("quotas", "set", "--ip", "192.0.2.7", "connection_creation_rate=10");

        assertThat(sluice("quotas", "list").replaceAll(" +", " ").lines().map(String::strip))
                .containsExactly(
                        "USER CLIENT ID IP QUOTA VALUE",
                        "ann (default) - consumer_byte_rate 5",
                        "ann - - producer_byte_rate 1,000,000",
                        "ann - - request_percentage 12.5",
                        "- - 192.0.2.7 connection_creation_rate 10");
        assertThat(json("quotas", "list", "--default-client-id", "--json"))
                .hasToString("[{\"entity\":{\"client-id\":null,\"user\":\"ann\"},"
                        + "\"quota\":\"consumer_byte_rate\",\"value\":5}]");
        assertThat(failing("quotas", "set", "--user", "ann", "bytes=1")).contains("can have producer_byte_rate");
        assertThat(sluice("quotas", "remove", "--user", "ann", "request_percentage"))
                .hasLineCount(2);
        assertThat(sluice("quotas", "remove", "--user", "ann"))
                .contains("producer_byte_rate")
                .hasLineCount(2);
        assertThat(failing("quotas", "remove", "--user", "ann")).contains("no quota matches");
        sluice("quotas", "remove", "--user", "ann", "--default-client-id");
        sluice("quotas", "remove", "--ip", "192.0.2.7");
        assertThat(sluice("quotas", "list")).isEqualTo("no quotas\n");
    }

    @Test
    void theClusterSaysHowItIs() throws IOException {
        assertThat(sluice("cluster", "status"))
                .contains("all partitions are served")
                .contains("nodes       1");
        assertThat(json("cluster", "status", "--json").get("healthy").asBoolean())
                .isTrue();
        assertThat(json("cluster", "status", "--json")
                        .get("partitionsSharingRacks")
                        .asInt(-1))
                .isZero();
        assertThat(json("cluster", "nodes", "--json").get(0).get("port").asInt())
                .isEqualTo(broker.port());
    }

    @Test
    void whatMovesIsShownAndTheOnlyNodeIsNotDrained() throws IOException {
        // When, then
        assertThat(sluice("cluster", "rebalance", "--status")).contains("not rebalancing, 0 partitions moving");
        assertThat(json("cluster", "rebalance", "--status", "--json")
                        .get("nodes")
                        .get(0)
                        .get("draining")
                        .asBoolean())
                .isFalse();
        assertThat(sluice("cluster", "rebalance")).contains("being spread evenly");
        assertThat(failing("cluster", "drain", "1")).contains("no other broker could take the replicas");
    }

    @Test
    void aLogsFilesAreShownAndDamageIsFound() throws IOException {
        // Given two batches
        lines("first");
        lines("second");
        Path partition;
        try (Stream<Path> folders =
                Files.list(broker.dataDirectory().resolve("topics").resolve(topic))) {
            partition = folders.findFirst().orElseThrow();
        }

        // When, then
        String shown = offline(0, "log", "dump", partition.toString(), "--records");
        assertThat(shown)
                .containsPattern("(?m)^ +0  offsets 0\\.\\.0  1 records .* crc [0-9a-f]{8} ok")
                .contains("value \"second\"")
                .contains("2 batches, 2 records, all intact");

        // And given a copy with one byte of the first record changed
        Path copy = folder.resolve("00000000000000000000.log");
        Files.copy(partition.resolve(copy.getFileName()), copy);
        try (FileChannel file = FileChannel.open(copy, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {'F'}), 68);
        }
        assertThat(offline(1, "log", "dump", copy.toString()))
                .contains("DAMAGED")
                .containsPattern("offsets 1\\.\\.1")
                .contains("1 damaged place");
        assertThat(offline(1, "log", "dump", copy.toString(), "--json")).contains("\"damaged\":true");
    }

    private void lines(String... lines) throws IOException {
        Path input = Files.writeString(folder.resolve("lines"), String.join("\n", lines) + "\n");
        sluice("produce", topic, input.toString());
    }

    private JsonNode json(String... words) throws IOException {
        return new ObjectMapper().readTree(sluice(words));
    }

    private String sluice(String... words) {
        return run(0, withBootstrap(words));
    }

    private String failing(String... words) {
        run(1, withBootstrap(words));
        return err.toString();
    }

    private String offline(int exitCode, String... words) {
        return run(exitCode, words);
    }

    private String[] withBootstrap(String... words) {
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--bootstrap", broker.bootstrap()));
        return all.toArray(String[]::new);
    }

    private String run(int exitCode, String... words) {
        err.getBuffer().setLength(0);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream stdout = System.out;
        int code;
        try (PrintStream captured = new PrintStream(out, true, UTF_8)) {
            System.setOut(captured);
            code = SluiceCommand.commandLine(words[0])
                    .setOut(new PrintWriter(captured, true, UTF_8))
                    .setErr(new PrintWriter(err, true))
                    .execute(words);
        } finally {
            System.setOut(stdout);
        }
        assertThat(code)
                .as("exit code of %s; stderr: %s; stdout: %s", List.of(words), err, out.toString(UTF_8))
                .isEqualTo(exitCode);
        return out.toString(UTF_8);
    }
}
