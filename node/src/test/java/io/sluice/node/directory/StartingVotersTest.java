/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.MetadataBatches;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.TopicNames;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.cluster.sharding.PartitionFolders;
import io.sluice.cluster.voters.KnownVoters;
import io.sluice.log.file.NioLogFiles;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Findings;
import io.sluice.testing.LogLines;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StartingVotersTest {
    private static final String SEEDS = "127.0.0.1:1";
    private static final ReplicaSet GROWN = new ReplicaSet(2, List.of(1, 2, 3));

    @TempDir
    private Path data;

    @Test
    void aFlagThatDisagreesChangesNothingAndGetsOneLine() throws IOException {
        join();
        KnownVoters.open(data).learn(GROWN);

        try (LogLines log = new LogLines(StartingVoters.class.getName())) {
            open(SEEDS, "1").confirm();

            assertThat(log.containing("--voters 1 is ignored"))
                    .singleElement()
                    .asString()
                    .contains("has the voters 1,2,3");
        }
        assertThat(KnownVoters.open(data).current()).contains(GROWN);
    }

    @Test
    void aMemberOfALargerClusterDoesNotStartWithoutSeeds() throws IOException {
        join();
        KnownVoters.open(data).learn(GROWN);
        Findings findings = new Findings();

        StartingVoters.check(settings("", ""), findings);

        assertThatThrownBy(() -> open("", ""))
                .isInstanceOf(StartupException.class)
                .hasMessageEndingWith("voters 1,2,3, so this node can't run alone: start it with --seeds")
                .hasMessage(String.join("", findings.refusals()));
    }

    @Test
    void aNodeThatNeverJoinedForgetsTheVotersThatItHeardOf() throws IOException {
        KnownVoters.open(data).learn(GROWN);

        assertThat(open(SEEDS, "").known().current()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "1,2,3"})
    void aSingleNodeOfAnEarlierVersionIsItsOwnVoter(String flag) throws IOException {
        earlierVersion(List.of(1), List.of(1));

        open(SEEDS, flag);

        assertThat(KnownVoters.open(data).ids()).containsExactly(1);
    }

    @Test
    void aMemberOfAnEarlierVersionStoresItsFlagOnlyWhenTheClusterHasAgreed() throws IOException {
        earlierVersion(List.of(1, 2, 3), List.of(1, 2, 3));
        open(SEEDS, "1,2,4");

        open(SEEDS, "1,2,3").confirm();

        assertThat(KnownVoters.open(data).ids()).containsExactly(1, 2, 3);
    }

    @Test
    void aMemberOfAnEarlierVersionCanNotMakeItselfTheOnlyVoter() throws IOException {
        earlierVersion(List.of(1, 2, 3), List.of(1, 2, 3));

        assertThatThrownBy(() -> open(SEEDS, "1")).hasMessageContaining("voters 1,2,3, so this node can't run alone");
    }

    @Test
    void theOnlyVoterOfSeveralNodesDoesNotConfirmItsOwnFlag() throws IOException {
        earlierVersion(List.of(1), List.of(1, 2, 3));

        open(SEEDS, "1").confirm();

        assertThat(KnownVoters.open(data).isStored()).isFalse();
    }

    private void earlierVersion(List<Integer> founders, List<Integer> brokers) throws IOException {
        join();
        Path log = Files.createDirectories(
                new PartitionFolders(data).folder(TopicNames.METADATA, EntityIds.METADATA_TOPIC_ID, 0));
        ByteBuffer batch = new MetadataBatches(InstantSource.system())
                .encode(List.of(
                        new MetadataRecord.ClusterCreated("id", 1),
                        new MetadataRecord.PlacementGroupsSet(List.of(founders)),
                        new MetadataRecord.PlacementGroupsSet(List.of(brokers))));
        new NioLogFiles().writeAtomically(log.resolve("00000000000000000000.log"), batch, false);
    }

    private void join() throws IOException {
        try (DataDirectory directory = DataDirectory.open(data, 1)) {
            directory.joinCluster("id");
        }
    }

    private StartingVoters open(String seeds, String flag) throws IOException {
        try (DataDirectory directory = DataDirectory.open(data, 1)) {
            return StartingVoters.open(settings(seeds, flag), directory);
        }
    }

    private BrokerSettings settings(String seeds, String flag) {
        return BrokerSettings.parse(
                Map.of("log.dirs", data.toString(), "sluice.cluster.seeds", seeds, "sluice.cluster.voters", flag));
    }
}
