/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.connect.ConnectNode;
import io.sluice.testing.Checkout;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.mqtt.Connect;
import io.sluice.testing.mqtt.RawMqtt;
import io.sluice.testing.mqtt.Version;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The console in headless Chromium, for the cases that can share one node without logins. */
@Tag("browser")
@Timeout(420)
class BrowserOneNodeIT {
    private static final int LEAVING_CHECKS = 10;
    private static final int MQTT_CHECKS = 5;
    private static final int JOBS_CHECKS = 7;
    private static final int TRUCKS = 101;

    private static SluiceProcess node;
    private static InetSocketAddress mqtt;

    @BeforeAll
    static void start(@TempDir Path data) throws Exception {
        mqtt = new InetSocketAddress(
                InetAddress.getLoopbackAddress(), ReservedPorts.next(1).get(0));
        node = SluiceProcess.in(data)
                .option("--mqtt", "127.0.0.1:" + mqtt.getPort())
                .set("offsets.topic.num.partitions", 1)
                .set("share.coordinator.state.topic.num.partitions", 1)
                .start();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Command.Result run(String script) throws Exception {
        return BrowserConsoleIT.browser(script, node.http(), BrowserConsoleIT.images())
                .tryRun("");
    }

    @Test
    void aLateResponseLeavesTheUserOnTheNewPage() throws Exception {
        Command.Result result = run("leaving.cjs");

        assertThat(result.lines()).as("%s", result).hasSize(LEAVING_CHECKS).allMatch(line -> line.startsWith("ok "));
    }

    @Test
    void theQueueOfAShareConsumerShowsTheJobThatItHasReleased() throws Exception {
        // Given
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic("prints", 1, (short) 1)))
                    .all()
                    .get();
        }
        ConnectNode http = new ConnectNode(null, node);
        Map<String, Object> settings = Map.of("share.retry.backoff.ms", 600_000, "share.retry.backoff.max.ms", 600_000);
        await().until(() -> http.send("PATCH", "/v1/queues/printers", Map.of("configs", settings))
                        .status()
                < 300);
        http.send("POST", "/v1/topics/prints/records", List.of(Map.of("value", "fine"), Map.of("value", "jammed")))
                .ok();
        Map<String, Object> client = Map.of(
                "bootstrap.servers", node.bootstrap(),
                "group.id", "printers",
                "client.id", "printer-1",
                "share.acknowledgement.mode", "explicit");
        try (var printer = new KafkaShareConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            printer.subscribe(List.of("prints"));
            await().pollInSameThread()
                    .until(() -> printer.poll(Duration.ofMillis(100)), jobs -> !jobs.isEmpty())
                    .forEach(job -> printer.acknowledge(
                            job, job.offset() == 0 ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE));
            printer.commitSync();

            // When
            Command.Result result = BrowserConsoleIT.browser("jobs.cjs", node.http(), BrowserConsoleIT.images())
                    .withEnvironment("EXAMPLE", Files.readString(Checkout.file("examples/greetings.html")))
                    .tryRun("");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(JOBS_CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }

    @Test
    void mqttClientsAreListedAndASessionIsEnded() throws Exception {
        // Given more than a page of offline sessions, and a connected one whose id is markup
        for (int i = 0; i < TRUCKS; i++) {
            try (RawMqtt truck = RawMqtt.open(mqtt, Version.V3_1_1)) {
                truck.connect(Connect.client("truck/" + (100 + i)).persistent())
                        .subscribe("orders/" + (100 + i), 1)
                        .disconnect();
            }
        }
        try (RawMqtt connected = RawMqtt.open(mqtt, Version.V5)) {
            connected
                    .connect(Connect.client("<img src=x>/..").keepAlive(0))
                    .subscribe("alerts/+", 0)
                    .subscribe("<b>/#", 0);

            // When
            Command.Result result = run("mqtt.cjs");

            // Then
            assertThat(result.lines()).as("%s", result).hasSize(MQTT_CHECKS).allMatch(line -> line.startsWith("ok "));
        }
    }
}
