/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.system.clients.Command;
import io.sluice.testing.FaultyS3;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Materialized;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An application keeps its offsets and its state through migrations, new topologies and restores. */
@Tag("clients")
class StreamsStateIT {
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
    void anApplicationMovesFromTheClassicProtocolAndBack(@TempDir Path state) throws Exception {
        Counter counter = new Counter(broker, "moving").withInput();

        for (String protocol : List.of("classic", "streams", "classic")) {
            counter.feed();
            counter.run(Map.of("group.protocol", protocol, "state.dir", state.toString()));

            broker.awaitGroup(counter.id, GroupType.parse(protocol), GroupState.EMPTY);
        }
    }

    @ParameterizedTest
    @CsvSource({"classic, streams, GroupIdNotFoundException", "streams, classic, InconsistentGroupProtocolException"})
    void theOtherProtocolIsRefusedWhileAnInstanceRuns(String running, String other, String error) throws Exception {
        // Given
        Counter counter = new Counter(broker, "still-" + running).withInput();
        try (Instance instance = counter.start(Map.of("group.protocol", running))) {
            instance.awaitTasks();

            // When
            try (Instance refused = counter.start(Map.of("group.protocol", other))) {
                // Then
                assertThat(refused.awaitError().get(0)).hasStackTraceContaining(error);
            }
            counter.feed();
            counter.awaitCounts(instance);
        }
    }

    @Test
    void aNewTopologyIsAcceptedOnlyWhenTheGroupIsEmpty() throws Exception {
        // Given
        Counter counter = new Counter(broker, "changed").withInput();
        broker.createTopic("prices", 2);
        try (Instance old = counter.start(Map.of())) {
            old.awaitTasks();
            try (Instance early = startWithPrices(counter)) {
                assertThat(early.awaitError().get(0)).hasRootCauseInstanceOf(InvalidRequestException.class);
            }
            counter.awaitCounts(old);
        }
        broker.awaitGroup(counter.id, GroupType.STREAMS, GroupState.EMPTY);
        counter.feed();

        // When
        try (Instance changed = startWithPrices(counter)) {
            // Then
            counter.awaitCounts(changed);
            assertThat(broker.internalTopics(counter.id)).contains("changed-prices-changelog");
        }
    }

    private static Instance startWithPrices(Counter counter) {
        StreamsBuilder topology = Counter.topology(counter.input, word -> {});
        topology.table("prices", Materialized.as("prices"));
        return new Instance(topology, broker.settings(counter.id, Map.of()));
    }

    @Test
    void anApplicationContinuesOnABrokerThatIsRestoredFromABucket(@TempDir Path folder) throws Exception {
        var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        try (var bucket = new FaultyS3(address, folder.resolve("bucket"), 0, 0, request -> {})) {
            // Given a backup of a group that has a member
            Consumer<SluiceProcess.Builder> withBucket = sluice -> {
                bucket.settings().forEach(sluice::set);
                sluice.set("sluice.backup.pause.max.ms", 20_000);
            };
            Counter counter;
            try (var lost = new StreamsBroker(folder.resolve("lost"), withBucket)) {
                counter = new Counter(lost, "restored").withInput();
                try (Instance instance = counter.start(Map.of())) {
                    counter.awaitCounts(instance);
                    Command.of(SluiceProcess.launcher().toString(), "backup", "create", "monday")
                            .with("--bootstrap", lost.bootstrap())
                            .withEnvironment("SLUICE_JAVA_OPTS", JvmOptions.SLUICE)
                            .run("");
                }
            }

            // When
            Consumer<SluiceProcess.Builder> restoring =
                    sluice -> sluice.option("--restore", "monday").set("group.streams.session.timeout.ms", 500);
            try (var restored = new StreamsBroker(folder.resolve("new"), withBucket.andThen(restoring))) {
                // Then the old member times out, and a new one with a long session continues
                restored.awaitGroup(counter.id, GroupType.STREAMS, GroupState.EMPTY);
                restored.configure(counter.id, "streams.session.timeout.ms", 600_000);
                counter.moveTo(restored);
                counter.feed();
                counter.run(Map.of());
            }
        }
    }
}
