/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.GroupAccess;
import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.cluster.StartupException;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.controller.TieredMetadata;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.cluster.metadata.Publishers;
import io.sluice.cluster.metadata.SecuritySamples;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.node.NodeOptions;
import io.sluice.node.ServiceContext;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metadata of three brokers is saved, and restored on two. */
class MetadataBackupTest {
    private static final String ON = "remote.storage.enable=true";
    private static final UUID STORE = new UUID(7, 7);

    private final TieredMetadata lost =
            new TieredMetadata("sluice.tier.store=/shared", "log.retention.hours=-1").start(1, 2, 3);
    private final TieredMetadata restored = new TieredMetadata();

    @BeforeEach
    void useTheCluster() {
        lost.run(new ControllerRequest.SetTierStore(STORE));
        lost.create("tiered", ON, "remote.log.delete.on.disable=true");
        lost.alter(ResourceType.TOPIC, "tiered", false, "remote.storage.enable");
        lost.alter(ResourceType.TOPIC, "tiered", false, ON);
        lost.create("local");
        lost.alter(ResourceType.BROKER, "", false, "max.connections=77");
        lost.run(new ControllerRequest.CreateAcls(List.of(SecuritySamples.READ)));
        lost.run(new ControllerRequest.AlterQuotas(List.of(SecuritySamples.QUOTA)));
        lost.run(
                new ControllerRequest.AlterUsers(List.of(Controller.UserChange.set("alice", SecuritySamples.SHA_256))));
        lost.run(new ControllerRequest.AllocateProducerIds(5_000));
    }

    private ByteBuffer backup() {
        return MetadataBackup.encode(lost.image(), lost.rules);
    }

    private ClusterImage saved() throws IOException {
        return ImageSnapshot.decode(backup(), "backup").image();
    }

    private void restore(List<MetadataRecord> records) {
        assertThat(restored.run(
                        new ControllerRequest.Restore(new ControllerRequest.Bootstrap("c", 8, List.of(4, 5)), records)))
                .isEqualTo(ErrorCode.NONE);
    }

    @Test
    void theBackupHasNoSecrets() throws IOException {
        assertThat(lost.image().security().users().names()).containsExactly("alice");

        assertThat(saved().security().users().names()).isEmpty();
        assertThat(saved().security().secret()).isEmpty();
        assertThat(saved().brokerConfig(null)).isEmpty();
    }

    @Test
    void whatIsNotRestoredDoesNotChangeTheBackup() {
        ByteBuffer before = backup();

        lost.create("other");
        lost.run(new ControllerRequest.AllocateProducerIds(1_000));

        assertThat(backup()).isEqualTo(before);
    }

    @Test
    void tieredTopicsComeBackOnFewerBrokersWithTheRetentionThatWasInForce() throws IOException {
        restore(saved().records());

        ClusterImage image = restored.image();
        assertThat(image.topics()).containsOnlyKeys("tiered");
        assertThat(restored.topic("tiered").id()).isEqualTo(lost.topic("tiered").id());
        assertThat(restored.topic("tiered").partitions())
                .hasSize(3)
                .allSatisfy(partition -> assertThat(partition.replicas()).containsExactlyInAnyOrder(4, 5));
        assertThat(restored.rules.logConfig(image, restored.topic("tiered")))
                .isEqualTo(lost.rules.logConfig(lost.image(), lost.topic("tiered")));
        assertThat(image.tier())
                .isEqualTo(new TierImage(
                        STORE,
                        lost.image().tier().generations(),
                        lost.image().tier().ended(),
                        true));
        assertThat(image.nextProducerId()).isGreaterThan(1L << 32);
        assertThat(image.placesGroupsLikeKafka()).isTrue();
        assertThat(image.security().acls().all()).containsExactly(SecuritySamples.READ);
        assertThat(image.security().quotas().all()).containsExactly(SecuritySamples.QUOTA);
    }

    @Test
    void noRestoredReplicaIsTakenForNewAndARepeatedRestoreChangesNothing() throws IOException {
        restore(saved().records());
        restored.register(4);
        restored.run(new ControllerRequest.FinishRestore());
        UUID later = restored.create("later").id();
        List<MetadataRecord> before = restored.image().records();

        restore(saved().records());

        assertThat(restored.image().records()).isEqualTo(before);
        assertThat(restored.image().tier().restoring()).isFalse();
        assertThat(restored.image().isYounger(restored.topic("tiered").id(), 4, new UUID(0, 4)))
                .isFalse();
        assertThat(restored.image().isYounger(later, 4, new UUID(0, 4))).isTrue();
    }

    @Test
    void usersAndSecretsInABackupAreNotTakenOver() {
        restore(lost.image().records());

        assertThat(restored.image().security().users().names()).isEmpty();
        assertThat(restored.image().security().secret())
                .isNotEqualTo(lost.image().security().secret());
        assertThat(restored.image().brokers()).isEmpty();
    }

    @Test
    void aClusterIsFoundBehindOtherFolders(@TempDir Path folder) throws IOException {
        ObjectStore store = new FolderStore(folder);
        store.put("c/" + MetadataBackup.KEY, ObjectStore.Content.of(backup()));
        Files.createFile(folder.resolve("README"));
        Path other = Files.createDirectories(folder.resolve("c-older"));
        for (int i = 0; i <= ObjectStore.LIST_MAX; i++) {
            Files.createFile(other.resolve("object-" + i));
        }

        assertThat(BackupChoice.of(store, "true").clusterId()).isEqualTo("c");
    }

    @Test
    void aTopicThatItsBrokersNeverCleanedIsNotCleanedAfterARestore() throws IOException {
        lost.alter(ResourceType.BROKER, "", false, "log.cleanup.policy=");

        restore(saved().records());

        LogConfig config = restored.rules.logConfig(restored.image(), restored.topic("tiered"));
        assertThat(config.delete()).isFalse();
    }

    @Test
    void aBackupInTheFolderOfAnotherClusterIsRefused(@TempDir Path folder) throws IOException {
        ObjectStore store = new FolderStore(folder);
        store.put("copy/" + MetadataBackup.KEY, ObjectStore.Content.of(backup()));

        assertThatThrownBy(() -> MetadataBackup.read(store, "copy")).hasMessageContaining("belongs to cluster c");
    }

    @Test
    void aNodeThatShouldRestoreDoesNotJoinAnotherCluster(@TempDir Path folder) throws IOException {
        new FolderStore(folder).put("c/" + MetadataBackup.KEY, ObjectStore.Content.of(backup()));
        var settings =
                BrokerSettings.parse(Map.of("sluice.tier.store", folder.toString(), "sluice.tier.restore", "true"));
        var options = NodeOptions.of(settings, Path.of("target", "unused"));
        var images = Publishers.of(new MetadataRecord.ClusterCreated("other", 8));
        var node = new ServiceContext(
                options, null, null, null, images, null, null, null, null, Runnable::run, null, null, null);
        Restore restore = new Restore(node, GroupAccess.NONE, Stream::empty);
        restore.prepare(null).toCompletableFuture().join();

        assertThatThrownBy(restore::checkCluster)
                .isInstanceOf(StartupException.class)
                .hasMessageContaining("can't restore cluster c, because these nodes are already cluster other");
    }
}
