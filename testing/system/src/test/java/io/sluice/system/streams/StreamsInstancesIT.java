/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.clients.Command;
import io.sluice.system.clients.Daemon;
import io.sluice.system.clients.Installed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two instances with two threads each and one standby answer queries, while one of them fails or restarts. */
@Tag("clients")
class StreamsInstancesIT {
    private static StreamsBroker broker;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        broker = new StreamsBroker(folder);
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @Test
    void theStandbysOfAKilledInstanceTakeOverWithoutRestoring(@TempDir Path folder) throws Exception {
        // Given stores in memory, which lose everything if their task is closed
        Counter counter = withStandby("killed");
        Map<String, String> inMemory = twoThreads("second");
        inMemory.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class.getName());
        try (Daemon first = startFirst(counter, folder);
                Instance second = counter.start(inMemory)) {
            feedAndQuery(counter, first, second);
            long restored = second.restoredRecords();

            // When
            first.kill();
            removeStaticMembers(counter.id);

            // Then
            second.awaiting().until(() -> second.activeTasks().size() == 2 * Counter.PARTITIONS);
            counter.feed();
            counter.awaitCounts(second);
            second.awaiting()
                    .untilAsserted(() -> counter.expected.forEach((word, count) ->
                            assertThat(second.query(word)).isEqualTo("active second, standby [], count " + count)));
            assertThat(second.restoredRecords()).isEqualTo(restored);
        }
    }

    @Test
    void aStaticInstanceRestartsWithoutARebalance(@TempDir Path folder) throws Exception {
        // Given
        Counter counter = withStandby("static");
        try (Daemon first = startFirst(counter, folder);
                Instance second = counter.start(twoThreads("second"))) {
            feedAndQuery(counter, first, second);
            int epoch = broker.describe(counter.id).groupEpoch();

            // When
            first.endInput();
            first.start();

            // Then
            feedAndQuery(counter, first, second);
            assertThat(broker.describe(counter.id).groupEpoch()).isEqualTo(epoch);
        }
    }

    /** A short session would remove them too, but on a busy machine it also removes members that still run. */
    private static void removeStaticMembers(String group) {
        List<MemberToRemove> members = broker.describe(group).members().stream()
                .flatMap(member -> member.instanceId().stream())
                .map(MemberToRemove::new)
                .toList();
        var options = new RemoveMembersFromConsumerGroupOptions(members);
        StreamsBroker.get(
                broker.admin.removeMembersFromConsumerGroup(group, options).all());
    }

    private static Counter withStandby(String id) {
        var counter = new Counter(broker, id);
        broker.createTopic(counter.input, Counter.PARTITIONS);
        broker.configure(id, "streams.num.standby.replicas", 1);
        return counter;
    }

    private static void feedAndQuery(Counter counter, Daemon first, Instance second) throws Exception {
        second.awaitTasks();
        first.awaiting("four members")
                .until(() -> broker.describe(counter.id).members().size() == 4);
        broker.awaitGroup(counter.id, GroupType.STREAMS, GroupState.STABLE);
        counter.feed();
        counter.awaitCounts(second);
        second.awaiting().untilAsserted(() -> assertBothFindEveryWord(counter, first, second));
    }

    /** The broker's endpoints must agree with the tasks that really run. */
    private static void assertBothFindEveryWord(Counter counter, Daemon first, Instance second) throws IOException {
        List<String> tasks = second.activeTasks();
        assertThat(tasks).hasSize(Counter.PARTITIONS);
        for (var word : counter.expected.entrySet()) {
            int partition = Utils.toPositive(Utils.murmur2(word.getKey().getBytes(UTF_8))) % Counter.PARTITIONS;
            String places = tasks.contains("1_" + partition)
                    ? "active second, standby [first]"
                    : "active first, standby [second]";
            assertThat(List.of(first.ask(word.getKey()), second.query(word.getKey())))
                    .as(word.getKey())
                    .containsOnly(places + ", count " + word.getValue());
        }
    }

    /** Nobody connects to the endpoint, so its host is only a name. */
    private static Map<String, String> twoThreads(String host) {
        return new HashMap<>(Map.of("num.stream.threads", "2", "application.server", host + ":7070"));
    }

    /** Its members are static, which needs Kafka Streams 4.4. */
    private static Daemon startFirst(Counter counter, Path folder) throws IOException {
        String jars = "kafka-streams-4.4.0";
        Map<String, String> changes = twoThreads("first");
        changes.put("group.instance.id", "first");
        // RocksDB unpacks its library into the temporary folder, and a killed process leaves it there.
        Command command = Command.java(jars, "-Djava.io.tmpdir=" + folder)
                .with(
                        "-cp",
                        Installed.folder(jars) + "/*:" + System.getProperty("java.class.path"),
                        Instance.class.getName())
                .with(counter.input, broker.save(broker.settings(counter.id, changes)));
        return new Daemon(counter.id, command);
    }
}
