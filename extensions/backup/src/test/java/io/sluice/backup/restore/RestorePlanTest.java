/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.backup.catalog.BackupCatalog;
import io.sluice.backup.catalog.BackupInfo;
import io.sluice.backup.catalog.BackupManifest;
import io.sluice.backup.tiered.MetadataBackup;
import io.sluice.backup.tiered.SavedMetadata;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.controller.TieredMetadata;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.ImageSnapshot;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.RestoreSource;
import io.sluice.cluster.metadata.SecuritySamples;
import io.sluice.log.backup.BackupKey;
import io.sluice.log.tier.FolderStore;
import io.sluice.log.tier.ObjectStore;
import io.sluice.log.tier.PartitionObjects;
import io.sluice.node.NodeOptions;
import io.sluice.node.RestoreGate;
import io.sluice.node.ServiceContext;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The metadata of three brokers is in a whole backup, and is restored a month later on two. */
class RestorePlanTest {
    private static final String SECRET = "the key of the operator";
    private static final String ON = "remote.storage.enable=true";
    private static final InstantSource LATER = InstantSource.fixed(Instant.EPOCH.plus(Duration.ofDays(30)));

    private final TieredMetadata lost =
            new TieredMetadata("sluice.tier.store=/shared", "log.retention.hours=240").start(1, 2, 3);
    private final TieredMetadata restored = new TieredMetadata("log.cleanup.policy=compact");
    private ObjectStore store;
    private ObjectStore cluster;

    @BeforeEach
    void useTheCluster(@TempDir Path folder) {
        store = new FolderStore(folder);
        cluster = StoreView.of(store, "c");
        lost.run(new ControllerRequest.SetTierStore(new UUID(7, 7)));
        lost.create("orders");
    }

    private BackupInfo backUp(String name, BackupKey key) throws IOException {
        BackupCatalog begun = BackupCatalog.read(cluster).begin();
        var info = new BackupInfo(name, begun.lastSerial(), 0, 0, false, key != null, 0, 0, 0, 0, false);
        new BackupManifest(info, 0, List.of(), SavedMetadata.encode(lost.image(), lost.rules, key != null))
                .write(cluster, key);
        begun.commit(info, older -> false);
        return info;
    }

    /** @return the warnings */
    private String restore(Map<String, String> settings) throws IOException {
        var options = NodeOptions.of(BrokerSettings.parse(settings), Path.of("unused"))
                .withClock(LATER);
        var node = new ServiceContext(
                options, null, null, null, null, null, null, restored.rules, null, null, null, null, null);
        RestorePlan plan = RestorePlan.of(store, BackupChoice.of(store, "true"), node);
        restored.run(
                new ControllerRequest.Restore(new ControllerRequest.Bootstrap("c", 8, List.of(4, 5)), plan.records()));
        return String.join("\n", new RestoreWarnings(plan, restored.image(), node).lines());
    }

    private void addUser() {
        lost.run(
                new ControllerRequest.AlterUsers(List.of(Controller.UserChange.set("alice", SecuritySamples.SHA_256))));
    }

    @Test
    void formerDefaultsStayInForceAndTheOperatorHearsWhatWillExpire() throws IOException {
        lost.run(new ControllerRequest.CreateInternalTopic(InternalTopic.CONSUMER_OFFSETS.topic()));
        backUp("one", null);

        String warnings = restore(Map.of("offsets.retention.minutes", "10080"));

        assertThat(restored.topic("orders").configs())
                .isEqualTo(Map.of("cleanup.policy", "delete", "retention.ms", "864000000"));
        assertThat(warnings)
                .contains("delete their records: orders.", "offsets.retention.minutes", "min.insync.replicas: orders");
    }

    @Test
    void theOperatorCanKeepExpiredRecords() throws IOException {
        backUp("one", null);

        String warnings = restore(Map.of(RestorePlan.KEEP_RECORDS, "true"));

        assertThat(restored.topic("orders").configs()).containsEntry("retention.ms", "-1");
        assertThat(warnings).doesNotContain("retention");
    }

    @Test
    void aTopicThatWasTieredAfterTheBackupNeverMeetsThoseObjects() throws IOException {
        backUp("one", null);
        lost.alter(ResourceType.TOPIC, "orders", false, ON);
        UUID id = lost.topic("orders").id();
        cluster.put(MetadataBackup.KEY, ObjectStore.Content.of(MetadataBackup.encode(lost.image(), lost.rules)));
        for (int generation : List.of(1, 2, 10)) {
            cluster.put(
                    PartitionObjects.topicPrefix(id, generation) + "0/manifest",
                    ObjectStore.Content.of(ByteBuffer.allocate(1)));
        }

        String warnings = restore(Map.of());

        assertThat(restored.image().tier().generation(id)).isEqualTo(11);
        assertThat(restored.image().tier().ended()).isEmpty();
        assertThat(warnings).contains("--restore=tiered");
    }

    @Test
    void aKeyBringsBackUsersAndTheSecret() throws IOException {
        addUser();
        lost.run(new ControllerRequest.CreateAcls(List.of(SecuritySamples.READ)));
        backUp("one", BackupKey.of(SECRET, "c"));

        String warnings = restore(Map.of(BackupKey.SETTING, SECRET));

        assertThat(restored.image().security().users().credentials("alice")).containsExactly(SecuritySamples.SHA_256);
        assertThat(restored.image().security().acls().all()).containsExactly(SecuritySamples.READ);
        assertThat(restored.image().security().secret())
                .isEqualTo(lost.image().security().secret());
        assertThat(warnings).contains("asks for no login");
    }

    @Test
    void secretsAreNeitherSavedNorReadWithoutAKey() throws IOException {
        ByteBuffer plain = SavedMetadata.encode(lost.image(), lost.rules, false);
        ByteBuffer withSecret = SavedMetadata.encode(lost.image(), lost.rules, true);
        addUser();

        assertThat(SavedMetadata.decode(plain, true).security().secret()).isEmpty();
        assertThatThrownBy(() -> SavedMetadata.decode(withSecret, false))
                .hasMessageContaining("no key has authenticated");
        assertThatThrownBy(() -> backUp("one", null)).hasMessageContaining("has users");
    }

    @Test
    void tieredMetadataCannotPassForAWholeBackup() throws IOException {
        addUser();
        lost.create("tiered", ON);
        ClusterImage changed = lost.image().with(List.of(new RestoreSource("one", 1, 0).record()), 1);
        cluster.put(MetadataBackup.KEY, ObjectStore.Content.of(new ImageSnapshot(changed, 0).encode()));

        restore(Map.of());

        assertThat(restored.image().security().users().names()).isEmpty();
    }

    @Test
    void aNodeWithAKeyRefusesABackupWithoutOne() throws IOException {
        backUp("one", null);

        assertThatThrownBy(() -> restore(Map.of(BackupKey.SETTING, SECRET))).hasMessageContaining("made without a key");
    }

    @Test
    void anOlderBackupIsUsedOnlyByName() throws IOException {
        BackupInfo older = backUp("one", null);
        BackupInfo newest = backUp("two", null);

        BackupCatalog.read(cluster).mark(newest, true);

        assertThatThrownBy(() -> BackupChoice.of(store, "c")).hasMessageContaining("two (damaged), one");
        assertThat(BackupChoice.of(store, "c/one").whole()).contains(older);
    }

    @Test
    void aBrokerThatJoinsGetsReplicasOnlyAfterTheRestore() throws IOException {
        backUp("one", null);
        restore(Map.of());
        List.of(4, 5, 6).forEach(restored::register);
        var balance = new ControllerRequest.ContinueBalancing(List.of(4, 5, 6));

        restored.run(balance);
        assertThat(restored.topic("orders").partitions()).noneMatch(partition -> partition.isOn(6));

        restored.run(new ControllerRequest.FinishRestore());
        restored.run(balance);
        assertThat(restored.topic("orders").partitions()).anyMatch(partition -> partition.isOn(6));
    }

    @Test
    void replicasWaitForTheirLogsEvenIfTheOthersHaveFinished() throws IOException {
        backUp("one", null);
        restore(Map.of());
        ClusterImage restoring = restored.image();
        restored.run(new ControllerRequest.FinishRestore());
        List<List<ClusterImage>> passed = new ArrayList<>();
        RestoreGate gate = new RestoreGate((before, after) -> passed.add(List.of(before, after)));

        gate.changed(ClusterImage.EMPTY, restoring);
        assertThat(gate.beginDownloads()).isTrue();
        gate.changed(restoring, restored.image());
        assertThat(passed).isEmpty();

        gate.open();
        assertThat(passed).containsExactly(List.of(ClusterImage.EMPTY, restored.image()));
    }
}
