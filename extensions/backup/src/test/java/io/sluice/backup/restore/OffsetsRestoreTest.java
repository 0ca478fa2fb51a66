/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.GroupAccess;
import io.sluice.actors.group.GroupCoordinators;
import io.sluice.actors.group.GroupRequest;
import io.sluice.actors.group.GroupResponse;
import io.sluice.backup.tiered.OffsetsBackup;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.MetadataImage;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.log.ErrorCode;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.segment.LogContext;
import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.log.tier.Tier;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OffsetsRestoreTest {
    private static final UUID ORDERS = new UUID(1, 1);
    private static final String KEY = OffsetsBackup.key(1);
    private static final OffsetsBackup SAVED = new OffsetsBackup(
            List.of(new OffsetsBackup.Group("billing", List.of(new OffsetsBackup.Offset(ORDERS, 0, 42, "")))));

    private final List<GroupRequest.NewOffset> committed = new ArrayList<>();
    private ClusterImage image = ClusterImage.EMPTY.with(
            List.of(
                    new MetadataRecord.ClusterCreated("c", 8),
                    topic(ORDERS, "orders"),
                    topic(new UUID(2, 2), GroupCoordinators.TOPIC),
                    new MetadataRecord.TierEnabled(ORDERS, 1),
                    new MetadataRecord.RestoringSet(true)),
            1);
    private Tier tier;

    private static MetadataRecord topic(UUID id, String name) {
        var partitions = List.of(
                new MetadataImage.PartitionInfo(0, 0, List.of(1)), new MetadataImage.PartitionInfo(1, 0, List.of(1)));
        return new MetadataRecord.TopicCreated(id, name, false, partitions, Map.of());
    }

    @BeforeEach
    void saveOffsets(@TempDir Path folder) throws IOException {
        tier = new Tier(
                new FolderStore(folder),
                LogContext.of(new NioLogFiles(), InstantSource.system()),
                new Tier.Settings(folder.resolve("cache"), 1 << 20, () -> 1 << 20, () -> 1 << 20, 1 << 10, 10),
                new Tier.Threads(Runnable::run, Runnable::run, Runnable::run));
        tier.store().put(KEY, ObjectStore.Content.of(SAVED.encode()));
    }

    @AfterEach
    void close() {
        tier.close();
    }

    private <R extends GroupResponse> CompletableFuture<R> commit(GroupRequest<R> request, int unusedTimeoutMs) {
        committed.addAll(((GroupRequest.Commit) request).offsets());
        return completedFuture(request.failed(ErrorCode.NONE));
    }

    private void damage(String key) throws IOException {
        tier.store().put(key, ObjectStore.Content.of(ByteBuffer.allocate(100)));
    }

    @Test
    void aDeposedControllerCommitsNothingAfterTheRestoreHasEnded() throws IOException {
        OffsetsRestore restore = new OffsetsRestore(() -> image, tier, this::commit);
        image = image.with(List.of(new MetadataRecord.RestoringSet(false)), 2);

        restore.run();

        assertThat(committed).isEmpty();
    }

    @Test
    void aMissingCoordinatorFailsTheAttemptAndLeavesTheBackup() throws IOException {
        OffsetsRestore restore = new OffsetsRestore(() -> image, tier, GroupAccess.NONE);

        assertThatThrownBy(restore::run).isInstanceOf(IOException.class).hasMessageContaining("group billing");
        assertThat(OffsetsBackup.decode(tier.store().get(KEY, 0).bytes(), KEY)).isEqualTo(SAVED);
    }

    @Test
    void aDamagedBackupDoesNotCostTheGroupsOfOtherCoordinators() throws IOException {
        damage(OffsetsBackup.key(0));

        new OffsetsRestore(() -> image, tier, this::commit).run();

        assertThat(committed).map(GroupRequest.NewOffset::topic).containsExactly("orders");
    }

    @Test
    void aGroupSkipsNothingInAPartitionWhoseManifestIsDamaged() throws IOException {
        damage(new PartitionObjects(tier, ORDERS, 1, 0).manifestKey());

        new OffsetsRestore(() -> image, tier, this::commit).run();

        assertThat(committed).map(GroupRequest.NewOffset::offset).containsExactly(0L);
    }
}
