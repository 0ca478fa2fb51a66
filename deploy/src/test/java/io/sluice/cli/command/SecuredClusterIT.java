/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cli.Cli;
import io.sluice.deploy.process.Distribution;
import io.sluice.testing.ReservedPorts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Three processes with the settings of {@code sluice security init}: TLS everywhere, logins and ACLs. */
@Isolated
@Tag("slow")
class SecuredClusterIT {
    @TempDir
    private Path temp;

    private final Map<Integer, Distribution.Running> nodes = new ConcurrentHashMap<>();

    @AfterEach
    void stop() {
        nodes.forEach((id, node) -> {
            node.close();
            System.out.println("node " + id + ":\n" + node.stderr());
        });
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void recordsSurviveAKilledNode() throws Exception {
        // Given
        Cli.succeeded(Cli.offline("", "security", "init", file(""), "--host", "localhost,localhost,localhost"));
        startNodes();
        Cli.succeeded(run("", "topics create orders --partitions 3"));
        Awaitility.await().untilAsserted(() -> Cli.succeeded(run("", "cluster status")));
        String before = lines("before");
        Cli.succeeded(run(before, "produce orders -k :"));
        Cli.succeeded(run("", "cluster scrub"));

        // When
        nodes.get(1).close();

        // Then
        Awaitility.await()
                .untilAsserted(() -> assertThat(run("", "cluster status").out())
                        .contains("node 1 is missing")
                        .doesNotContain("without a leader"));
        String after = lines("after");
        Cli.succeeded(run(after, "produce orders -k :"));
        assertThat(Cli.succeeded(run("", "consume orders --format {key}:{value}"))
                        .out()
                        .lines())
                .containsExactlyInAnyOrderElementsOf((before + after).lines().toList());
        String password = Files.readString(Path.of(file("admin.password"))).strip();
        assertThat(nodes.values()).allSatisfy(node -> assertThat(node.stderr()).doesNotContain(password));
    }

    private void startNodes() throws Exception {
        List<String> seeds =
                ReservedPorts.next(3).stream().map(port -> "127.0.0.1:" + port).toList();
        ExecutorService starter = Executors.newCachedThreadPool();
        try {
            List<Callable<Distribution.Running>> starts = new ArrayList<>();
            List.of(1, 2, 3).forEach(id -> starts.add(() -> nodes.put(id, start(id, seeds))));
            for (Future<?> started : starter.invokeAll(starts)) {
                started.get();
            }
        } finally {
            starter.shutdown();
        }
    }

    /** Silence is tolerated for longer than the test waits, so the failover shows that a closed port is noticed under TLS too. */
    private Distribution.Running start(int id, List<String> seeds) throws Exception {
        return Distribution.start(
                temp.resolve("data-" + id),
                Distribution.QUICK_JVM,
                "--config=" + file("broker-" + id + ".properties"),
                "--akka=" + seeds.get(id - 1),
                "--seeds=" + String.join(",", seeds),
                "-Dsluice.cluster.heartbeat.pause.ms=300000",
                "-Dsluice.cluster.minority.grace.ms=300000",
                "-Dsluice.authentication.timeout.ms=90000");
    }

    /** Enough keys for all partitions, and enough bytes for many TLS records. */
    private static String lines(String prefix) {
        return IntStream.range(0, 200)
                .mapToObj(i -> prefix + i + ":" + (i + " ").repeat(1_000) + "\n")
                .collect(Collectors.joining());
    }

    private Cli.Said run(String stdin, String words) {
        Stream<String> options = Stream.of("--timeout", "60", "--client-config", file("client.properties"));
        return new Cli(nodes.get(2).bootstrap())
                .run(stdin, Stream.concat(Stream.of(words.split(" ")), options).toArray(String[]::new));
    }

    private String file(String name) {
        return temp.resolve("secure").resolve(name).toString();
    }
}
