/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.errors.WakeupException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console of three nodes in headless Chromium: every room of it, by keyboard and mouse, light, dark and on a phone; it leaves screenshots. */
@Tag("browser")
@Timeout(720)
class BrowserConsoleIT {
    private static final Duration ENDS_WITHIN = Duration.ofMinutes(6);

    /** This script is by far the longest, and takes over four minutes on a slow machine. */
    private static final Duration ALL_ROOMS_WITHIN = Duration.ofMinutes(10);

    private static final int CHECKS_MIN = 50;
    private static final int NODES = 3;
    private static final String OFFSETS = "__consumer_offsets";
    private static final Duration WHOLE_WITHIN = Duration.ofMinutes(1);

    /** A group that is slower than what is written, so that there is a lag to look at. */
    private static final class SlowReader {
        private static final Duration PAUSE = Duration.ofMillis(700);

        private final KafkaConsumer<byte[], byte[]> consumer;
        private final Thread thread = new Thread(this::read, "slow-reader");

        SlowReader(String bootstrap) {
            consumer = new KafkaConsumer<>(
                    Map.of(
                            "bootstrap.servers", bootstrap,
                            "group.id", "billing",
                            "client.id", "billing-1",
                            "auto.offset.reset", "earliest",
                            "allow.auto.create.topics", "false",
                            "metadata.max.age.ms", "1000",
                            "auto.commit.interval.ms", "500",
                            "max.poll.records", "20"),
                    new ByteArrayDeserializer(),
                    new ByteArrayDeserializer());
            consumer.subscribe(List.of("orders"));
            thread.start();
        }

        private void read() {
            try (consumer) {
                while (true) {
                    consumer.poll(PAUSE);
                    // nothing is paused, but this poll returns only when its time is over: it gives the pace
                    consumer.pause(consumer.assignment());
                    consumer.poll(PAUSE);
                    consumer.resume(consumer.paused());
                }
            } catch (WakeupException over) {
                // as wanted
            }
        }

        void stop() throws InterruptedException {
            consumer.wakeup();
            thread.join();
        }
    }

    static Path images() throws IOException {
        return Files.createDirectories(
                Path.of(System.getProperty("sluice.images", "target/images")).toAbsolutePath());
    }

    static Command browser(String script, String http, Path images) {
        return Command.of("node", Installed.program("browser/" + script).toString(), http, images.toString())
                .withEnvironment(
                        "NODE_PATH",
                        Installed.folder("browser").resolve("node_modules").toString())
                .within(ENDS_WITHIN);
    }

    private static List<SluiceProcess> launch(Path data) throws IOException {
        List<Integer> ports = ReservedPorts.next(NODES);
        String seeds = ports.stream().map(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        List<SluiceProcess> brokers = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            brokers.add(SluiceProcess.in(data.resolve("node-" + (i + 1)))
                    .javaOptions(JvmOptions.SLUICE + " -Xmx384m")
                    .option("--node", i + 1)
                    .option("--akka", "127.0.0.1:" + ports.get(i))
                    .option("--seeds", seeds)
                    .option("--voters", "1,2,3")
                    .option("-D", "sluice.history.interval.ms=5000")
                    .option("-D", "sluice.tier.store=" + data.resolve("store"))
                    // a setting that differs, for the page to tell
                    .option("-D", "sluice.http.wait.max.ms=" + (i == 1 ? 20_000 : 30_000))
                    .launch());
        }
        return brokers;
    }

    private static String get(SluiceProcess broker, String path) throws Exception {
        HttpRequest request =
                HttpRequest.newBuilder(URI.create(broker.http() + path)).build();
        return HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofString())
                .body();
    }

    /** The first group creates the topic of the coordinators. Until they have loaded, a request about a group may get 503. */
    private static void awaitCoordinators(SluiceProcess broker) {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrap()))) {
            await("the coordinators serve").ignoreExceptions().untilAsserted(() -> {
                assertThat(admin.describeTopics(List.of(OFFSETS))
                                .allTopicNames()
                                .get()
                                .get(OFFSETS)
                                .partitions())
                        .allMatch(partition -> partition.replicas().get(0).equals(partition.leader()));
                assertThat(admin.listGroups().all().get()).hasSize(1);
                assertThat(get(broker, "/v1/queues/none")).contains("unknown-group");
            });
        }
    }

    @Test
    void everyRoomWorks(@TempDir Path data) throws Exception {
        // Given
        Path images = images();
        List<SluiceProcess> brokers = launch(data);
        try {
            brokers.forEach(SluiceProcess::awaitReady);
            await("all nodes are there, and where they serve HTTP")
                    .atMost(WHOLE_WITHIN)
                    .untilAsserted(
                            () -> assertThat(get(brokers.get(0), "/v1/nodes").split("\"http\":\"127.0.0.1:", -1))
                                    .as("what is between the addresses of all nodes")
                                    .hasSize(NODES + 1));
            SlowReader reader = new SlowReader(brokers.get(0).bootstrap());
            awaitCoordinators(brokers.get(0));

            // When
            Command.Result result = browser("console.cjs", brokers.get(0).http(), images)
                    .within(ALL_ROOMS_WITHIN)
                    .withEnvironment("NODE_3_PID", Long.toString(brokers.get(2).pid()))
                    .tryRun("");
            reader.stop();

            // Then
            assertThat(result.lines())
                    .as("%s%npictures of what failed are in %s", result, images)
                    .hasSizeGreaterThanOrEqualTo(CHECKS_MIN)
                    .allMatch(line -> line.startsWith("ok "));
            assertThat(result.exitCode()).isZero();
        } finally {
            brokers.forEach(SluiceProcess::close);
        }
    }
}
