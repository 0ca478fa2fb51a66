/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.partition.PartitionHandle;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.metadata.Controller.Outcome;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.sharding.EntityIds;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.node.assembly.NodeStart;
import io.sluice.settings.BrokerSettings;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes of programs that know other levels of the metadata than the cluster is at. */
@Tag("slow")
class LevelsIT {
    @TempDir
    Path data;

    /** The levels count from the baseline. */
    private SluiceNode start(int min, int max) throws Exception {
        return await(NodeStart.start(NodeOptions.of(BrokerSettings.defaults(), data)
                .withLevels(new MetadataLevels(min == 0 ? 1 : level(min), level(max)))));
    }

    private static short level(int above) {
        return (short) (MetadataLevels.BASELINE + above);
    }

    private static <T> T await(CompletionStage<T> stage) throws Exception {
        return stage.toCompletableFuture().get(60, TimeUnit.SECONDS);
    }

    @Test
    void aClusterBeginsAtTheHighestLevelOfItsFirstNode() throws Exception {
        // When
        SluiceNode node = start(0, 2);

        // Then
        assertThat(MetadataLevels.of(node.metadata())).isEqualTo(level(2));
        await(node.stop());
    }

    @Test
    void aNewerNodeThatDoesNotWorkAtTheClustersLevelIsRefused() throws Exception {
        // Given
        await(start(0, 0).stop());

        // Then
        assertThatThrownBy(() -> start(1, 2))
                .isInstanceOf(ExecutionException.class)
                .hasCauseInstanceOf(StartupException.class)
                .hasMessageContaining(
                        "the cluster's metadata is at level %d, this release supports level %d to %d: start an older one",
                        level(0), level(1), level(2));
        await(start(0, 0).stop());
    }

    @Test
    void anOlderNodeDoesNotReadMetadataOfAHigherLevel() throws Exception {
        // Given
        await(start(0, 1).stop());

        // Then
        assertThatThrownBy(() -> start(0, 0))
                .hasCauseInstanceOf(StartupException.class)
                .hasMessageContaining(
                        "the cluster's metadata is at level %d, this release supports level 1 to %d: start a newer one",
                        level(1), level(0));
    }

    @Test
    void theLevelStaysUntilItIsRaised() throws Exception {
        // Given: the program was replaced by a newer one
        await(start(0, 0).stop());
        SluiceNode newer = start(0, 1);
        assertThat(MetadataLevels.of(newer.metadata())).isEqualTo(level(0));

        // When
        Outcome tooFar = await(newer.controller().raiseLevel(level(2), false, 10_000));
        Outcome possible = await(newer.controller().raiseLevel(level(1), true, 10_000));
        short before = MetadataLevels.of(newer.metadata());
        Outcome raised = await(newer.controller().raiseLevel(level(1), false, 10_000));

        // Then
        assertThat(tooFar.error()).isEqualTo(ErrorCode.INVALID_UPDATE_VERSION);
        assertThat(possible).isEqualTo(Outcome.DONE);
        assertThat(before).isEqualTo(level(0));
        assertThat(raised).isEqualTo(Outcome.DONE);
        assertThat(MetadataLevels.of(newer.metadata())).isEqualTo(level(1));
        await(newer.stop());
        assertThatThrownBy(() -> start(0, 0)).hasMessageContaining("level " + level(1));
    }

    @Test
    void aRecordOfANewerProgramStopsTheNode() throws Exception {
        // Given
        SluiceNode node = start(0, 0);
        PartitionHandle metadata = node.leader(EntityIds.METADATA_TOPIC_ID, 0);

        // When: type 99, version 0
        CompletableFuture<AppendResult> appended = new CompletableFuture<>();
        metadata.append(
                BatchBuilder.create().add(0, null, new byte[] {0, 99, 0}).build(),
                AppendOrigin.COORDINATOR,
                (short) -1,
                10_000,
                appended::complete);

        // Then
        await(node.whenStopped());
        assertThat(appended).isCompleted();
        assertThatThrownBy(() -> start(0, 0))
                .hasCauseInstanceOf(StartupException.class)
                .hasMessageContaining("metadata record type 99 is not supported by this release");
    }
}
