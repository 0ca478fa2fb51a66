/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.cli.Cli;
import io.sluice.deploy.testing.SluiceBroker;
import io.sluice.node.Node;
import io.sluice.server.http.ThreeBrokers;
import io.sluice.testing.Patience;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.node.Readiness;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node with default settings grows to three and shrinks again, as its user sees it. */
@Tag("slow")
class DefaultReplicasIT {
    @TempDir
    private Path folder;

    private final List<Integer> ports = ReservedPorts.next(3);
    private final NavigableMap<Integer, SluiceBroker> brokers = new TreeMap<>();

    @AfterEach
    void stopAll() {
        // The only voter stops last, or the others would wait for it.
        brokers.descendingMap().values().forEach(SluiceBroker::close);
    }

    @Test
    void topicsFollowTheClusterAndTakeWritesMeanwhile() {
        // Given
        start(1);
        run("topics create orders");
        run("topics create pinned");
        run("topics configure pinned --replicas 1");

        // When, then: a topic also works if it is created while one of two nodes is down
        start(2);
        awaitReplicas("orders", 2);
        brokers.remove(2).close();
        run("topics create of-two");
        produce("of-two");

        start(2);
        start(3);
        produce("orders");
        awaitReplicas("orders", 3);
        awaitReplicas("of-two", 3);
        assertThat(run("topics describe orders --all-configs")).containsPattern("min.insync.replicas\\D+2");
        await().untilAsserted(() -> assertThat(run("cluster status"))
                .contains("1 topic with one replica (pinned): sluice topics configure pinned --replicas 3"));

        brokers.remove(3).close();
        run("topics create of-three");
        produce("of-three");
        start(3);
        awaitReplicas("of-three", 3);

        run("topics configure of-two --replicas 1");
        run("cluster drain 3");
        produce("orders");
        awaitReplicas("orders", 2);
        assertThat(run("consume orders")).isEqualTo("record\nrecord\n");
    }

    private void start(int id) {
        Map<String, String> settings = Map.of("sluice.cluster.voters", "1", "sluice.replica.away.max.ms", "1000");
        brokers.put(id, ThreeBrokers.member(folder, id, ports, settings).start());
        Readiness.awaitMembers(nodes());
    }

    private void awaitReplicas(String topic, int count) {
        await().untilAsserted(() -> assertThat(nodes()).allSatisfy(node -> {
            assertThat(node.metadata().isRebalancing()).isFalse();
            var partition = node.metadata().topics().get(topic).partitions().get(0);
            assertThat(partition.replicas()).hasSize(count);
            assertThat(partition.isChanging()).isFalse();
        }));
    }

    private List<Node> nodes() {
        return brokers.values().stream().map(broker -> broker.broker().node()).toList();
    }

    private void produce(String topic) {
        run("record\n", "produce " + topic);
    }

    private String run(String command) {
        return run("", command);
    }

    private String run(String stdin, String command) {
        String[] words = (command + " --timeout " + Patience.WITHIN.toSeconds()).split(" ", -1);
        return Cli.succeeded(new Cli(brokers.get(1).bootstrap()).run(stdin, words))
                .out();
    }
}
