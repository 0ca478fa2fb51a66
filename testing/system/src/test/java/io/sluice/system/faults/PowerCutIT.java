/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.checker.Verdict;
import io.sluice.system.cluster.Clusters;
import io.sluice.system.cluster.TestCluster;
import io.sluice.system.cluster.TestNode;
import io.sluice.system.workload.Endpoints;
import io.sluice.system.workload.Workload;
import io.sluice.testing.Patience;
import io.sluice.testing.Requirement;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.Seed;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Nodes with default settings lose power while clients of all protocols write. The README of this module has the options. */
@Tag("slow")
@Timeout(value = 3, unit = TimeUnit.HOURS)
class PowerCutIT {
    private static final int CUTS = Integer.getInteger("sluice.cuts", 1);
    private static final int LOAD_MAX_MS = 1_000;
    private static final Pattern ALARM = Pattern.compile("\\bERROR\\b|may (be|have) lost");

    /** The ways in which nodes lose power. They take turns, so a single cut is of the first kind. */
    private enum Cut {
        TWO_RETURN,
        LOST_DISK,
        ONE_STOPS_FIRST,
        ALL_RETURN,
        KILL_FIRST
    }

    @RegisterExtension
    final Clusters clusters = new Clusters();

    private final Random random = new Random(Seed.get());
    private TestCluster cluster;

    @Test
    void oneNodeKeepsWhatItHasAcknowledgedOrShown() throws Exception {
        cutUnderLoad(1, List.of(Cut.ALL_RETURN, Cut.KILL_FIRST));
    }

    @Test
    void threeNodesKeepWhatTheyHaveAcknowledgedOrShown() throws Exception {
        String kinds = System.getProperty("sluice.cut.kinds");
        cutUnderLoad(
                3,
                kinds == null
                        ? List.of(Cut.values())
                        : Arrays.stream(kinds.split(",")).map(Cut::valueOf).toList());
    }

    private void cutUnderLoad(int nodes, List<Cut> kinds) throws Exception {
        // Given
        List<Endpoints> endpoints = start(nodes);
        try (var workload = Workload.startAllProtocols(cluster.bootstrap(), endpoints, Seed.get())) {
            workload.awaitAllClients(Patience.WITHIN);

            // When
            for (int number = 1; number <= CUTS; number++) {
                Cut kind = kinds.get((number - 1) % kinds.size());
                TestNode chosen = cluster.node(1 + random.nextInt(nodes));
                String text = "cut %d of seed %d: %s, %s".formatted(number, Seed.get(), kind, chosen);
                long began = System.nanoTime();
                workload.note(text);
                try {
                    cut(kind, chosen, workload);
                    workload.awaitAllClients(Patience.WITHIN);
                    assertNoAlarm();
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError("after " + text, e);
                }
                System.out.printf("%s: %d ms%n", text, millisSince(began));
            }

            // Then
            Verdict verdict = workload.finish();
            System.out.print(verdict);
            assertThat(verdict.clean()).as("seed %d: %s", Seed.get(), verdict).isTrue();
            assertNoAlarm();
        }
    }

    private List<Endpoints> start(int nodes) {
        List<Integer> mqtt = ReservedPorts.next(nodes);
        // Each start renews the sessions of the queue's earlier workers, and no node runs until they expire.
        cluster = clusters.make(
                nodes,
                builder -> builder.onLoopback()
                        .patient()
                        .set("group.share.max.size", 1_000)
                        .setEach("sluice.mqtt.listen", node -> "127.0.0.1:" + mqtt.get(node - 1)));
        cluster.nodes().forEach(TestNode::useLoopDisk);
        Requirement.check(
                "root, loop devices, mkfs.ext4 and Python",
                cluster.nodes().stream().allMatch(TestNode::canLosePower));
        cluster.start();
        return cluster.nodes().stream()
                .map(node -> new Endpoints(
                        node.http(), new InetSocketAddress(InetAddress.getLoopbackAddress(), mqtt.get(node.id() - 1))))
                .toList();
    }

    private void cut(Cut kind, TestNode chosen, Workload workload) throws InterruptedException {
        List<TestNode> all = cluster.nodes();
        List<TestNode> others = all.stream().filter(node -> node != chosen).toList();
        // An earlier cut must be over, or two faults would add up to more than any cluster survives.
        awaitInSync(all.size());
        cluster.awaitTrusted();
        FaultInjector.hold(random.nextInt(LOAD_MAX_MS));
        switch (kind) {
            case ALL_RETURN -> cluster.cutPower(all);
            case KILL_FIRST -> {
                // The new processes find records that are only in the page cache, and show them to readers.
                all.forEach(TestNode::kill);
                restart("kill -9");
                workload.awaitProgress(Patience.WITHIN);
                cluster.cutPower(all);
            }
            case TWO_RETURN -> {
                cluster.cutPower(all);
                others.forEach(TestNode::launch);
                others.forEach(TestNode::awaitReady);
                workload.awaitAllClients(Patience.WITHIN);
            }
            case LOST_DISK -> {
                cluster.cutPower(all);
                chosen.wipe();
            }
            case ONE_STOPS_FIRST -> {
                assertThat(chosen.stop()).as("the exit code of %s", chosen).isZero();
                awaitInSync(others.size());
                workload.awaitProgress(Patience.WITHIN);
                cluster.cutPower(others);
            }
        }
        restart(kind.name());
    }

    private void restart(String after) {
        long began = System.nanoTime();
        cluster.start();
        System.out.printf("  ready %d ms after %s%n", millisSince(began), after);
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    private void awaitInSync(int replicas) {
        try (Admin admin = cluster.admin()) {
            await("every partition has " + replicas + " replicas in sync")
                    .ignoreExceptionsInstanceOf(ExecutionException.class)
                    .untilAsserted(() -> {
                        var names = admin.listTopics(new ListTopicsOptions().listInternal(true))
                                .names();
                        assertThat(admin.describeTopics(names.get())
                                        .allTopicNames()
                                        .get())
                                .allSatisfy((name, topic) -> assertThat(topic.partitions())
                                        .as(name)
                                        .allMatch(partition -> partition.isr().size() == replicas));
                    });
        }
    }

    private void assertNoAlarm() {
        assertThat(cluster.log().lines().filter(ALARM.asPredicate()).limit(20))
                .as("errors and claims of a loss in the logs")
                .isEmpty();
    }
}
