/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.actors.partition.FolderRemoval;
import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.node.Node;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.testing.Checkout;
import io.sluice.testing.LogLines;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.OwnThread;
import io.sluice.testing.Patience;
import io.sluice.testing.Requirement;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.node.Nodes;
import io.sluice.testing.node.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Follows {@code docs/guides/lost-nodes.md}, and compares what can be read afterwards with what was acknowledged. */
@Isolated
@Tag("slow")
class LostNodesGuideIT {
    private static final String UNREGISTER = "cluster unregister 3 --lost";
    private static final Pattern BATCH = Pattern.compile("offsets \\d+\\.\\.(\\d+) .* epoch \\d+");

    @TempDir
    private Path folder;

    private final List<Integer> ports = ReservedPorts.next(4);
    private final NavigableMap<Integer, SluiceBroker> brokers = new ConcurrentSkipListMap<>();
    private final Map<String, List<String>> acknowledged = new HashMap<>();
    private final LogLines log = new LogLines("ROOT");
    private int written;

    @AfterEach
    void stopAll() {
        log.close();
        ThreeBrokers.stop(List.copyOf(brokers.values()));
    }

    @Test
    void oneOfThreeNodesIsRemovedAndComesBackAsANewOne() throws Exception {
        // Given
        start("1,2,3", 1, 2, 3);
        create("orders", 3, 1, 2);
        create("pairs", 3, 1);
        create("single", 3);
        succeed("topics configure orders min.insync.replicas=3");
        stop(3);
        await().until(() ->
                nodes().stream().noneMatch(node -> node.liveBrokers().contains(3)));
        awaitVoters("orders", 1, 2);

        // When, then
        assertThat(run(UNREGISTER).err()).contains("node 3 is a voter", "sluice cluster voters");
        succeed(documented("cluster voters 1,2"));
        Cli.Said refused = run(UNREGISTER);
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.out()).isEqualTo("only copy  single-0\n");

        succeed("topics delete single --yes");
        acknowledged.remove("single");
        await().until(() -> nodes().stream()
                .allMatch(node -> node.metadata().topic("single").isEmpty()));
        assertThat(succeed(documented(UNREGISTER)))
                .containsPattern("one replica less.*orders")
                .contains("copying 1 partition", "node 3 does not belong to the cluster any more");
        awaitVoters("pairs", 1, 2);
        assertServesWhatWasAcknowledged();

        start("1,2,3", 3);
        assertThat(log.containing("node 3 was removed from the cluster")).hasSize(1);
        assertThat(brokers.get(3).broker().node().voters()).containsExactlyInAnyOrder(1, 2);
        assertServesWhatWasAcknowledged();
    }

    @Test
    void aMajorityIsLostWhileTheOtherVoterIsAwayAndAnObserverKnowsMore() throws Exception {
        // Given
        Requirement.LINUX.check();
        start("1,2,3", 1, 2, 3, 4);
        create("orders", 1, 2, 3);
        create("single", 3);
        stop(1);
        awaitVoters("orders", 2, 3);
        Cli.succeeded(run("only on the lost nodes\n", "produce orders"));
        create("later", 4, 2, 3);
        loseTwoAndThree(3, 4, 2);

        // When
        assertThat(lastMetadataOffset(4)).isGreaterThan(lastMetadataOffset(1));
        copyAsDocumented();
        start(null, 1, 4, 2, 3);

        // Then
        acknowledged.get("single").clear();
        await().untilAsserted(() -> assertThat(run("cluster status").out())
                .contains("3 partitions may have lost records: later-0, orders-0, single-0"));
        acceptLoss();
        assertServesWhatWasAcknowledged();
        assertThat(log.containing("records from offset 2 on may be lost"))
                .anyMatch(line -> line.startsWith("orders-0"));
        assertThat(log.containing("only on lost disks")).isNotEmpty();
    }

    @Test
    void emptyNodesReplaceAMajorityOfVotersThatHaveChanged() throws Exception {
        // Given
        start("1", 1);
        start(null, 2, 3);
        succeed("cluster voters 1,2,3");
        create("orders", 1, 2, 3);
        loseTwoAndThree(3, 2, 1);

        // When
        start(null, 1, 2, 3);

        // Then
        await().untilAsserted(
                        () -> assertThat(run("cluster status").out()).contains("may have lost records: orders-0"));
        acceptLoss();
        assertServesWhatWasAcknowledged();
        assertThat(nodes()).allSatisfy(node -> assertThat(node.voters()).containsExactlyInAnyOrder(1, 2, 3));
    }

    private void acceptLoss() throws IOException {
        String accept = documented("cluster accept-loss");
        assertThat(run("cluster status").exitCode()).isOne();
        // The node that the command asks may not have heard of the last loss yet.
        await().untilAsserted(() -> {
            succeed(accept);
            succeed("cluster status");
        });
    }

    private void assertServesWhatWasAcknowledged() throws IOException {
        String status = documented("cluster status");
        await().untilAsserted(() -> succeed(status));
        acknowledged.forEach((topic, records) -> {
            produce(topic);
            // A rebalance may move the leader in the middle of a read.
            await().untilAsserted(() ->
                    assertThat(succeed("consume " + topic).lines()).containsExactlyElementsOf(records));
        });
    }

    /** @param voters the flag, or null to start with the seeds alone */
    private void start(String voters, Integer... ids) {
        Nodes.awaitAll(Stream.of(ids)
                .map(id -> CompletableFuture.runAsync(() -> brokers.put(id, node(id, voters)), OwnThread::start))
                .toList());
        Readiness.awaitMembers(nodes());
    }

    private SluiceBroker node(int id, String voters) {
        Map<String, String> settings = NodeSettings.ofMember(id, ports, Map.of("sluice.replica.away.max.ms", "1000"));
        settings.compute("sluice.cluster.voters", (key, usual) -> voters);
        SluiceBroker.Builder builder = SluiceBroker.builder().dataDirectory(folder.resolve("node-" + id));
        settings.forEach(builder::config);
        return builder.start();
    }

    private void stop(int id) {
        brokers.remove(id).close();
    }

    /** @param order in which the nodes stop. The majority must end before a survivor does, or that might lose its votes */
    private void loseTwoAndThree(int... order) throws IOException {
        for (int id : order) {
            stop(id);
        }
        FolderRemoval.remove(folder.resolve("node-2"));
        FolderRemoval.remove(folder.resolve("node-3"));
    }

    /** One partition with two records, which the first replica is sure to have. */
    private void create(String topic, Integer... replicas) throws Exception {
        await().until(() -> nodes().stream().noneMatch(node -> node.metadata().isRebalancing()));
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(replicas)))))
                    .all()
                    .get();
        }
        Readiness.awaitTopic(nodes(), topic);
        acknowledged.put(topic, new ArrayList<>());
        produce(topic);
    }

    private void produce(String topic) {
        List<String> records = List.of("first-" + written, "second-" + written);
        written++;
        Cli.succeeded(run(String.join("\n", records), "produce " + topic));
        acknowledged.get(topic).addAll(records);
    }

    private void awaitVoters(String topic, Integer... voters) {
        await().untilAsserted(() -> assertThat(nodes())
                .allSatisfy(node -> assertThat(node.metadata()
                                .topics()
                                .get(topic)
                                .partitions()
                                .get(0)
                                .replicas())
                        .containsExactlyInAnyOrder(voters)));
    }

    private long lastMetadataOffset(int node) throws IOException {
        try (Stream<Path> logs = Files.list(folder.resolve("node-" + node + "/topics/__cluster_metadata"))) {
            Cli.Said dump = Cli.offline(
                    "", "log", "dump", logs.findFirst().orElseThrow().toString());
            return BATCH.matcher(Cli.succeeded(dump).out())
                    .results()
                    .mapToLong(batch -> Long.parseLong(batch.group(1)))
                    .max()
                    .orElseThrow();
        }
    }

    private void copyAsDocumented() throws Exception {
        for (String line : guide()) {
            if (line.startsWith("mkdir ") || line.startsWith("cp ")) {
                Process command = new ProcessBuilder(line.split(" ", -1))
                        .directory(folder.toFile())
                        .start();
                assertThat(command.waitFor()).as(line).isZero();
            }
        }
    }

    private static String documented(String command) throws IOException {
        assertThat(guide()).contains("sluice " + command);
        return command;
    }

    private static List<String> guide() throws IOException {
        return Files.readAllLines(Checkout.file("docs/guides/lost-nodes.md")).stream()
                .map(String::strip)
                .toList();
    }

    private String succeed(String command) {
        return Cli.succeeded(run(command)).out();
    }

    private Cli.Said run(String command) {
        return run("", command);
    }

    private Cli.Said run(String stdin, String command) {
        return new Cli(bootstrap()).run(stdin, (command + " --timeout " + Patience.WITHIN.toSeconds()).split(" ", -1));
    }

    private String bootstrap() {
        return brokers.firstEntry().getValue().bootstrap();
    }

    private List<Node> nodes() {
        return brokers.values().stream().map(broker -> broker.broker().node()).toList();
    }
}
