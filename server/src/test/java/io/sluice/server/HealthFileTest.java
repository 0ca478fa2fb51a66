/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.file.DiskReserve;
import io.sluice.node.Health;
import io.sluice.testing.Checkout;
import io.sluice.testing.Requirement;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the broker writes is what {@code bin/sluice-health} tells. */
class HealthFileTest {
    private static final Path PROGRAM = Checkout.file("deploy/src/dist/bin/sluice-health");

    @TempDir
    private Path folder;

    private final AtomicReference<Health> health = new AtomicReference<>(new Health(false, "opening its partitions"));
    private final AtomicReference<Duration> late = new AtomicReference<>(Duration.ZERO);

    private record Told(int exitCode, String line) {}

    @Test
    void probesAreToldWhatTheNodeSays() throws Exception {
        InstantSource clock = () -> Instant.now().minus(late.get());
        try (HealthFile file = HealthFile.start(folder, DiskReserve.NONE, health::get, clock)) {
            assertThat(file).isNotNull();
            eventually(new Told(1, "not ready: opening its partitions"));
            assertThat(tell("--live")).isEqualTo(new Told(0, "alive"));

            health.set(new Health(true, "leads 2 partitions and follows 1"));
            eventually(new Told(0, "ready: leads 2 partitions and follows 1"));

            // a process that wrote last so long ago
            late.set(Duration.ofMinutes(2));
            Awaitility.await().untilAsserted(() -> {
                assertThat(tell("--live").exitCode()).isEqualTo(1);
                assertThat(tell("--live").line()).startsWith("not alive: silent for 12");
                assertThat(tell().exitCode()).isEqualTo(1);
            });
        }
        assertThat(tell("--live")).isEqualTo(new Told(1, "not alive: there is no " + folder + "/health"));
        assertThat(tell().exitCode()).isEqualTo(1);
        try (Stream<Path> left = Files.list(folder)) {
            assertThat(left).isEmpty();
        }
    }

    @Test
    void whoIsToldThatTheBrokerServesSeesItAtOnce() throws Exception {
        // Given
        try (HealthFile file = HealthFile.start(folder, DiskReserve.NONE, health::get, InstantSource.system())) {
            eventually(new Told(1, "not ready: opening its partitions"));

            // When
            health.set(new Health(true, "leads 2 partitions and follows 1"));
            file.refresh();

            // Then
            assertThat(tell()).isEqualTo(new Told(0, "ready: leads 2 partitions and follows 1"));
        }
    }

    @Test
    void theFileOfACrashedBrokerIsNotBelieved() throws Exception {
        // Given a fresh file of an earlier process with the same number, as in a restarted container
        Requirement.LINUX.check();
        health.set(new Health(true, "leads 2 partitions and follows 1"));
        String text;
        try (HealthFile file = HealthFile.start(folder, DiskReserve.NONE, health::get, InstantSource.system())) {
            file.refresh();
            text = Files.readString(folder.resolve(HealthFile.NAME));
        }
        Files.writeString(folder.resolve(HealthFile.NAME), text.replaceFirst("(process=\\d+) \\d+", "$1 0"));

        // When
        Told told = tell();

        // Then
        assertThat(told.exitCode()).isEqualTo(1);
        assertThat(told.line()).matches("not alive: process \\d+ has ended");
    }

    @Test
    void aBrokerInAnotherContainerIsBelievedWhileItWrites() {
        Supplier<String> text =
                () -> "written=" + Instant.now().getEpochSecond() + "\nprocess=0 0\nready=yes\nstate=*\n";

        try (RewrittenFile file = RewrittenFile.start(
                folder.resolve(HealthFile.NAME), Duration.ofMillis(100), text, "the test fails", Optional.empty())) {
            file.refresh();

            eventually(new Told(0, "ready: *"));
        }
    }

    @Test
    void anUnknownOptionIsOneLine() throws Exception {
        assertThat(tell("--alive"))
                .isEqualTo(new Told(2, "sluice-health: unknown option --alive; see sluice-health --help"));
    }

    @Test
    void itExplainsItself() throws Exception {
        Process process = new ProcessBuilder(PROGRAM.toString(), "--help").start();

        assertThat(new String(process.getInputStream().readAllBytes(), UTF_8))
                .startsWith("Usage: sluice-health")
                .contains("--live", "--data DIR");
        assertThat(process.waitFor()).isZero();
    }

    private void eventually(Told expected) {
        Awaitility.await().untilAsserted(() -> assertThat(tell()).isEqualTo(expected));
    }

    private Told tell(String... options) throws Exception {
        List<String> words = Stream.concat(
                        Stream.of(PROGRAM.toString(), "--data", folder.toString()), Stream.of(options))
                .toList();
        Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(output).hasLineCount(1);
        return new Told(process.waitFor(), output.strip());
    }
}
