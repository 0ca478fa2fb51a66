/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.tiered;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.replication.ReplicaSet;
import io.sluice.cluster.controller.ControllerRequest;
import io.sluice.cluster.controller.TieredMetadata;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.security.identity.SubjectId;
import io.sluice.security.user.Revocations;
import io.sluice.settings.value.Principal;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SavedMetadataTest {
    private static final long LIFETIME_MS = 1_000;
    private static final SubjectId ANN = SubjectId.of(Principal.user("shop"), "ann");
    private static final SubjectId BOB = SubjectId.of(Principal.user("shop"), "bob");

    private final TieredMetadata lost = new TieredMetadata().start(1);
    private final TieredMetadata restored = new TieredMetadata();

    @Test
    void anEncryptedBackupKeepsRevocationsAndTheirExpiry() throws IOException {
        revoke(lost, ANN, 1);
        revoke(lost, BOB, 2 * LIFETIME_MS);

        restored.replay(SavedMetadata.settings(saved(), true));

        assertThat(revocations(lost).expired()).isPositive();
        assertThat(revocations(restored)).isEqualTo(revocations(lost));
    }

    @Test
    void aRestoredClusterRevokesGrantsFromAfterItsBackup() throws IOException {
        restored.start(1).replay(SavedMetadata.settings(saved(), true));
        revoke(lost, BOB, 10);

        revoke(restored, ANN, 20);

        assertThat(revocations(restored).ends(ANN, revocations(lost).stamp())).isTrue();
    }

    @Test
    void aBackupHasNoVoters() throws IOException {
        lost.replay(List.of(new MetadataRecord.VotersSet(new ReplicaSet(2, List.of(1)))));

        assertThat(lost.image().voters()).isPresent();
        assertThat(saved().voters()).isEmpty();
    }

    @Test
    void aRestoreOnMoreNodesGivesMoreReplicas() {
        lost.run(new ControllerRequest.CreateTopics(
                List.of(
                        new Controller.NewTopic("follows", 1, (short) -1, List.of(), Map.of()),
                        new Controller.NewTopic("given", 1, (short) 1, List.of(), Map.of())),
                false));
        var saved = lost.image().topics().values().stream()
                .map(topic -> MetadataBackup.created(topic, topic.configs()))
                .toList();

        restored.run(new ControllerRequest.Restore(new ControllerRequest.Bootstrap("c", 64, List.of(1, 2, 3)), saved));

        assertThat(restored.topic("follows").assignedReplicas()).isEqualTo(3);
        assertThat(restored.topic("given").assignedReplicas()).isOne();
    }

    private ClusterImage saved() throws IOException {
        return SavedMetadata.decode(SavedMetadata.encode(lost.image(), lost.rules, true), true);
    }

    private static void revoke(TieredMetadata cluster, SubjectId subject, long nowMs) {
        cluster.run(new ControllerRequest.Revoke(subject, nowMs, LIFETIME_MS, 8));
    }

    private static Revocations revocations(TieredMetadata cluster) {
        return cluster.image().security().revocations();
    }
}
