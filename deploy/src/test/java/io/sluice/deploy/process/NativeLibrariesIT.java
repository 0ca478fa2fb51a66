/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.Requirement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.UnsupportedCompressionTypeException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each process runs in a mount namespace of its own, where its temporary folder and its data are {@code noexec}. */
@Tag("slow")
class NativeLibrariesIT {
    private static final String HARDENED = """
            #!/bin/sh
            flags=-m
            unshare -m true 2> /dev/null || flags=-rm
            exec unshare $flags sh -ec '
                mount -t tmpfs -o "$MOUNT_OPTIONS" none "$FOLDER/tmp"
                mount -t tmpfs -o noexec none "$FOLDER/data"
                exec "$LAUNCHER" "$@"' sh "$@"
            """;

    @TempDir
    private Path folder;

    private Path launcher;
    private Path temporary;
    private Map<String, String> environment;

    @BeforeEach
    void aHardenedLauncher() throws IOException {
        Requirement.MOUNT_NAMESPACE.check();
        temporary = Files.createDirectory(folder.resolve("tmp"));
        Files.createDirectory(folder.resolve("data"));
        launcher = Files.writeString(folder.resolve("sluice"), HARDENED);
        assertThat(launcher.toFile().setExecutable(true)).isTrue();
    }

    @Test
    void theNodeTheCommandsAndSqlLoadThemFromTheDistribution() throws Exception {
        try (Distribution.Running node = start("ro,noexec", "")) {
            run(node, 0, "topics", "create", "numbers", "-p", "1");
            for (String codec : List.of("zstd", "snappy", "lz4")) {
                produce(node, codec);
            }

            String rows = run(node, 0, "sql", "-e", """
                    CREATE TABLE numbers (codec STRING PRIMARY KEY, n INT) WITH (kafka_topic = 'numbers', value_format = 'JSON');
                    SELECT * FROM numbers WHERE codec = 'lz4';""");

            assertThat(rows).contains("4711");
            assertThat(run(node, 0, "consume", "numbers").lines())
                    .filteredOn(line -> line.contains("4711"))
                    .hasSize(3);
            assertThat(shippedLibraries(node.process().toHandle())).contains("zstd", "snappy", "lz4", "epoll");
            assertThat(shippedLibraries(node.process().children().findFirst().orElseThrow()))
                    .contains("zstd", "snappy", "lz4", "rocksdb");
        }
    }

    @Test
    void withoutThemOneLineNamesTheFolderAndOtherCodecsWork() throws Exception {
        try (Distribution.Running node =
                start("noexec", " -Djava.library.path=none -Dorg.xerial.snappy.lib.path=none")) {
            run(node, 0, "topics", "create", "numbers", "-p", "1");

            for (String codec : List.of("zstd", "zstd", "snappy")) {
                assertThatThrownBy(() -> produce(node, codec))
                        .hasCauseInstanceOf(UnsupportedCompressionTypeException.class)
                        .hasMessageContainingAll(codec + " from " + temporary, "-Djava.io.tmpdir");
            }

            produce(node, "lz4");
            await().until(node::stderr, log -> log.contains("snappy from " + temporary));
            assertThat(node.stderr().lines())
                    .filteredOn(line -> line.contains("zstd from " + temporary) && !line.contains("Refusing Produce"))
                    .hasSize(1);
            assertThat(run(node, 1, "produce", "numbers", launcher.toString(), "-z", "zstd"))
                    .hasLineCount(1)
                    .contains(temporary.toString(), "-Djava.io.tmpdir");
        }
    }

    private Distribution.Running start(String mountOptions, String moreJavaOptions) throws Exception {
        String options = "-XX:TieredStopAtLevel=1 -Djava.io.tmpdir=" + temporary + moreJavaOptions;
        environment = Map.of(
                "FOLDER",
                folder.toString(),
                "LAUNCHER",
                Distribution.launcher().toString(),
                "MOUNT_OPTIONS",
                mountOptions,
                "SLUICE_JAVA_OPTS",
                options);
        return Distribution.start(
                launcher,
                folder.resolve("data"),
                environment,
                "-Dsluice.sql.java.options=" + options,
                "-Doffsets.topic.num.partitions=1",
                "-Dtransaction.state.log.num.partitions=1");
    }

    private String run(Distribution.Running node, int exitCode, String... words) throws Exception {
        ProcessBuilder builder = new ProcessBuilder(launcher.toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(words));
        builder.environment().putAll(environment);
        builder.environment().put("SLUICE_BOOTSTRAP", node.bootstrap());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor())
                .as("%s; the node: %s", output, node.stderr())
                .isEqualTo(exitCode);
        return output;
    }

    private static void produce(Distribution.Running node, String codec) throws Exception {
        Map<String, Object> settings = Map.of("bootstrap.servers", node.bootstrap(), "compression.type", codec);
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("numbers", codec, "{\"n\":4711}"))
                    .get();
        }
    }

    private static String shippedLibraries(ProcessHandle process) throws IOException {
        return Files.readAllLines(Path.of("/proc/" + process.pid() + "/maps")).stream()
                .filter(line -> line.matches(".*/lib/(sql/)?native/.*"))
                .toList()
                .toString();
    }
}
