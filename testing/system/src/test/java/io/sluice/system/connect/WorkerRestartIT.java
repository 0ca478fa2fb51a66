/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.clients.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to a worker when its node stops and starts, and when it can't run. */
@Tag("connect")
class WorkerRestartIT {
    @TempDir
    Path data;

    @Test
    void aNodeKillsTheFrozenWorkerOfItsLastRunAndTheNewOneDoesNotWaitForItsTransaction() throws IOException {
        ProcessHandle frozen;
        try (ConnectNode first = ConnectNode.start(data).installTestPlugin()) {
            // The transaction that stays open would outlast the test.
            String timeout = "producer.override.transaction.timeout.ms";
            first.create("source", TestPlugin.source("numbers", "count", "1000000", timeout, "600000"));
            first.awaitTasks("source", "RUNNING");
            frozen = first.worker().orElseThrow();
            freezeInATransaction(frozen, first);
            first.killNodeOnly();
        }

        try (ConnectNode second = ConnectNode.start(data)) {
            await().until(() -> ConnectNode.hasEnded(frozen));
            await().until(() -> second.metric("sluice_engine_heap_used_bytes") > 0);
            await().untilAsserted(() -> assertThat(second.metric("sluice_topic_append_records_total{topic=\"numbers"))
                    .isPositive());
            ProcessHandle worker = second.worker().orElseThrow();
            assertThat(second.process().stop()).isZero();
            assertThat(worker.isAlive()).isFalse();
            assertThat(second.workerLog()).contains("Kafka Connect stopped");
            assertThat(data.resolve("connect.pid")).doesNotExist();
        } finally {
            frozen.destroyForcibly();
        }
    }

    private static void freezeInATransaction(ProcessHandle worker, ConnectNode node) {
        String pid = Long.toString(worker.pid());
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", node.bootstrap()))) {
            TopicPartition[] offsets = IntStream.range(0, 5)
                    .mapToObj(partition -> new TopicPartition("__connect_offsets", partition))
                    .toArray(TopicPartition[]::new);
            await().until(() -> {
                Command.of("kill", "-CONT", pid).run("");
                Command.of("kill", "-STOP", pid).run("");
                return !ends(admin, IsolationLevel.READ_UNCOMMITTED, offsets)
                        .equals(ends(admin, IsolationLevel.READ_COMMITTED, offsets));
            });
        }
    }

    private static List<Long> ends(Admin admin, IsolationLevel level, TopicPartition[] partitions) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        Stream.of(partitions).forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        var ends =
                admin.listOffsets(latest, new ListOffsetsOptions(level)).all().get();
        return Stream.of(partitions).map(one -> ends.get(one).offset()).toList();
    }

    @Test
    void theWorkerStopsWhenTheLastConnectorIsGone() throws IOException {
        try (ConnectNode node = ConnectNode.start(data, Map.of("sluice.connect.idle.ms", "5000"))) {
            node.installTestPlugin().create("source", TestPlugin.source("numbers"));
            node.awaitTasks("source", "RUNNING");

            node.send("DELETE", "/connect/connectors/source", null).ok();

            await().until(() -> node.worker().isEmpty());
            assertThat(node.metric("sluice_engine_starts_total")).isEqualTo(1);
            assertThat(node.metric("sluice_engine_failures_total")).isZero();
        }
    }

    @Test
    void ctrlCEndsBothProcessesAndIsNoCrash() throws IOException {
        // A shell makes its background jobs ignore the signal, and their children inherit that.
        var builder = ConnectNode.builder(data, Map.of()).within(List.of("env", "--default-signal=INT"));
        try (ConnectNode node = new ConnectNode(data, builder.start()).installTestPlugin()) {
            node.create("source", TestPlugin.source("numbers"));
            node.awaitTasks("source", "RUNNING");
            ProcessHandle worker = node.worker().orElseThrow();

            // A terminal signals both.
            Command.of("kill", "-INT", "" + worker.pid(), "" + node.process().pid())
                    .run("");

            assertThat(node.process().awaitEnd()).isZero();
            assertThat(worker.isAlive()).isFalse();
            assertThat(node.process().output()).doesNotContain("has failed");
            assertThat(node.workerLog()).contains("Kafka Connect stopped");
        }
    }

    @Test
    void aConnectorOfTheSameNameContinuesOnlyIfTheOffsetsWereKept() throws IOException {
        try (ConnectNode node = ConnectNode.start(data).installTestPlugin()) {
            node.create("source", TestPlugin.source("numbers", "count", "2"));
            awaitNumbers(node, "0", "1");

            delete(node, "--keep-offsets");

            node.create("source", TestPlugin.source("numbers", "count", "3"));
            awaitNumbers(node, "0", "1", "2");
            delete(node);
            node.create("source", TestPlugin.source("numbers", "count", "1"));
            awaitNumbers(node, "0", "1", "2", "0");
        }
    }

    private static void delete(ConnectNode node, String... options) {
        ConnectNode.command("connect", "delete", "source", "--yes", "--bootstrap", node.bootstrap())
                .with(options)
                .run("");
    }

    private static void awaitNumbers(ConnectNode node, String... numbers) {
        await().untilAsserted(() ->
                assertThat(node.sluice("consume", "numbers").lines()).containsExactly(numbers));
    }

    @Test
    void aWrongSettingOfTheWorkerIsNamedInTheAnswer() throws IOException {
        try (ConnectNode node =
                ConnectNode.start(data, Map.of("sluice.connect.worker.offset.flush.interval.ms", "x"))) {
            ConnectNode.Response response = node.get("/connect/connector-plugins");

            assertThat(response.status()).isEqualTo(503);
            assertThat(response.headers().firstValue("Retry-After")).isPresent();
            assertThat(response.body()).contains("Invalid value x for configuration offset.flush.interval.ms");
            assertThat(node.get("/health/ready").status()).isEqualTo(200);
        }
    }

    @Test
    void aNodeWithConnectTurnedOffSaysSo() throws IOException {
        try (ConnectNode node = ConnectNode.start(data, Map.of("sluice.connect.enable", "false"))) {
            ConnectNode.Response response = node.get("/connect/connector-plugins");

            assertThat(response.status()).isEqualTo(501);
            assertThat(response.body()).contains("sluice.connect.enable=false");
            assertThat(node.worker()).isEmpty();
        }
    }
}
