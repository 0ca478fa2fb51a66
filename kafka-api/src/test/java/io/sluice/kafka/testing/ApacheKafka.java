/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Apache Kafka in a process of its own, for tests that compare Sluice with it. Run {@code bench/setup.sh} first, or name
 * a directory with Kafka's jars in {@code -Dsluice.kafka.libs}.
 */
public record ApacheKafka(ProcessHandle process, int port) implements AutoCloseable {
    private static final Path LIBS = Path.of(System.getProperty("sluice.kafka.libs", "../bench/target/kafka"));

    /** Returns before Kafka listens. */
    public static ApacheKafka start(Path folder, Map<String, String> own) throws IOException {
        assertThat(LIBS).as("Kafka's jars; run bench/setup.sh").isDirectory();
        int port = ReservedPorts.next();
        int controllerPort = ReservedPorts.next();
        Map<String, String> settings = new HashMap<>(own);
        settings.put("listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort);
        settings.put("advertised.listeners", settings.get("listeners"));
        settings.put("controller.quorum.voters", "1@127.0.0.1:" + controllerPort);
        settings.put("broker.session.timeout.ms", Long.toString(Patience.WITHIN.toMillis()));
        var script = new ProcessBuilder("../bench/kafka-peer/start.sh", Integer.toString(port), folder.toString());
        settings.forEach((key, value) -> script.command().add(key + "=" + value));
        script.environment().put("LIBS", LIBS.toString());
        script.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        try (var output = script.start().inputReader()) {
            String pid = output.readLine();
            assertThat(pid)
                    .as("Kafka's process: %s", Files.readString(folder.resolve("log/format.log")))
                    .isNotNull();
            return new ApacheKafka(ProcessHandle.of(Long.parseLong(pid)).orElseThrow(), port);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly();
        process.onExit()
                .orTimeout(Patience.WITHIN.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
