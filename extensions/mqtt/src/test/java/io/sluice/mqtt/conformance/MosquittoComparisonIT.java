/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.testing.Requirement;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.Seed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients must see the same in Sluice as in Mosquitto. {@link Scenario} says what is left out. */
@Tag("slow")
class MosquittoComparisonIT {
    private static final Path PROGRAM = Path.of("/usr/sbin/mosquitto");
    private static final int SCENARIOS = Integer.getInteger("sluice.mqtt.test.scenarios", 16);

    private static Process mosquitto;
    private static InetSocketAddress mosquittoAddress;
    private static ConformanceBroker sluice;

    @BeforeAll
    static void start(@TempDir Path folder) throws Exception {
        Requirement.check("Debian's package mosquitto", Files.isExecutable(PROGRAM));
        mosquittoAddress = new InetSocketAddress(InetAddress.getLoopbackAddress(), ReservedPorts.next());
        Path settings = Files.writeString(folder.resolve("mosquitto.conf"), """
            listener %d 127.0.0.1
            allow_anonymous true
            set_tcp_nodelay true
            max_inflight_messages 1000
            """.formatted(mosquittoAddress.getPort()));
        Path log = folder.resolve("log");
        mosquitto = new ProcessBuilder(PROGRAM.toString(), "-c", settings.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        sluice = new ConformanceBroker(folder.resolve("data"), Map.of());
        await().untilAsserted(() -> assertThat(log).content().contains(" running"));
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (mosquitto != null) {
            mosquitto.destroyForcibly().waitFor();
        }
        if (sluice != null) {
            sluice.close();
        }
    }

    static LongStream seeds() {
        return LongStream.range(0, SCENARIOS).map(index -> Seed.get() + index);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void clientsReceiveTheSameFromBothBrokers(long seed) {
        // Given
        List<String> expected = Scenario.run(seed, mosquittoAddress);
        assertThat(expected).anyMatch(line -> line.contains(" gets "));

        // When
        List<String> actual = Scenario.run(seed, sluice.address());

        // Then
        int same = 0;
        while (same < Math.min(expected.size(), actual.size())
                && expected.get(same).equals(actual.get(same))) {
            same++;
        }
        assertThat(actual.stream().skip(same).findFirst())
                .as("Sluice's next line, after%n%s%n", String.join("\n", expected.subList(0, same)))
                .isEqualTo(expected.stream().skip(same).findFirst());
    }
}
