/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.group.GroupRequest.DescribeStreamsGroup;
import io.sluice.actors.share.Acknowledgement;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareRequest;
import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.TransactionVersion;
import io.sluice.cluster.share.ShareGroups;
import io.sluice.kafka.testing.Cluster;
import io.sluice.log.ErrorCode;
import io.sluice.testing.node.Nodes;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidUpdateVersionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own admin client raises the level of the metadata. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("slow")
class FeaturesIT {
    private static final String LEVEL = MetadataLevels.FEATURE;

    @TempDir
    Path data;

    private Cluster start(MetadataLevels levels) throws Exception {
        return new Cluster(data, 1, id -> Map.of())
                .withNodes(options -> options.withLevels(levels))
                .startWithoutInternalTopics(1);
    }

    private static void raise(Admin admin, String feature, int level, boolean validateOnly) throws Exception {
        admin.updateFeatures(
                        Map.of(feature, new FeatureUpdate((short) level, FeatureUpdate.UpgradeType.UPGRADE)),
                        new UpdateFeaturesOptions().validateOnly(validateOnly))
                .all()
                .get();
    }

    @Test
    void transactionsBecomeAvailableWithTheirLevel() throws Exception {
        // Given an older cluster, in which a user has created the state topic
        start(new MetadataLevels(1, 2)).close();

        String state = TransactionCoordinators.TOPIC;
        try (Cluster cluster = start(MetadataLevels.KNOWN);
                Admin admin = cluster.admin()) {
            List<NewTopic> own = List.of(new NewTopic(state, 1, (short) 1).configs(Map.of("cleanup.policy", "delete")));
            admin.createTopics(own).all().get();
            admin.deleteTopics(List.of(state)).all().get();
            admin.createTopics(own).all().get();
            TransactionRequest.Init init = new TransactionRequest.Init("id", 1_000, -1, (short) -1);
            assertThat(Nodes.await(cluster.member(1).node().transactionAccess().ask(init, 60_000))
                            .error())
                    .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
            assertThatThrownBy(() -> raise(admin, TransactionVersion.FEATURE, 2, false))
                    .hasMessageContaining("sluice cluster upgrade");

            // When
            raise(admin, LEVEL, MetadataLevels.TRANSACTIONS, false);

            // Then
            FeatureMetadata features =
                    admin.describeFeatures().featureMetadata().get();
            assertThat(features.finalizedFeatures()
                            .get(TransactionVersion.FEATURE)
                            .maxVersionLevel())
                    .isEqualTo((short) 2);
            assertThat(features.supportedFeatures()
                            .get(TransactionVersion.FEATURE)
                            .minVersion())
                    .isZero();
            assertThat(cluster.member(1)
                            .node()
                            .metadata()
                            .topic(state)
                            .orElseThrow()
                            .configs())
                    .containsEntry("cleanup.policy", "compact");
            assertThat(admin.fenceProducers(List.of("id")).producerId("id").get())
                    .isNotNegative();
            assertThatThrownBy(() -> raise(admin, TransactionVersion.FEATURE, 1, false))
                    .hasMessageContaining("Request a downgrade");
            assertThatThrownBy(() -> raise(admin, TransactionVersion.FEATURE, 3, false))
                    .hasMessageContaining("between 0 and 2");
            assertThatThrownBy(() -> admin.deleteTopics(List.of(state)).all().get())
                    .hasMessageContaining("can't be deleted");
            assertThatThrownBy(() -> admin.createPartitions(Map.of(state, NewPartitions.increaseTo(2)))
                            .all()
                            .get())
                    .hasCauseInstanceOf(InvalidPartitionsException.class);
        }
    }

    @Test
    void delaysAreRefusedWhileOlderNodesMayRun() throws Exception {
        var backoff = new Controller.ConfigOp("share.retry.backoff.ms", Controller.Operation.SET, "1000");
        var change = new Controller.ConfigChange(Controller.ResourceType.GROUP, "g", false, List.of(backoff));
        UUID id = new UUID(1, 1);
        var release = new ShareRequest.Acknowledge(
                new ShareKey("g", id, 0), id, List.of(new Acknowledgement(0, 0, Acknowledgement.Type.RELEASE, 1000)));

        try (Cluster cluster = start(new MetadataLevels(1, MetadataLevels.DELAYED_JOBS - 1))) {
            var node = cluster.member(1).node();
            var altered = node.controller().alterConfigs(List.of(change), false).toCompletableFuture();
            var released = node.service(ShareGroups.class).access().ask(release, 90_000);

            assertThat(altered.get().get(0).message()).contains("need metadata level 12");
            assertThat(released.get().message()).contains("need metadata level 12");
        }
    }

    @Test
    void groupFeaturesAndSettingsBecomeAvailableWithTheirLevel() throws Exception {
        // Given
        start(new MetadataLevels(1, MetadataLevels.SECURITY)).close();

        var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        var entry = new ConfigEntry("share.auto.offset.reset", "earliest");
        Map<ConfigResource, Collection<AlterConfigOp>> change =
                Map.of(group, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET)));
        try (Cluster cluster = start(MetadataLevels.KNOWN);
                Admin admin = cluster.admin()) {
            assertThatThrownBy(() -> admin.incrementalAlterConfigs(change).all().get())
                    .hasMessageContaining("sluice cluster upgrade");
            assertThatThrownBy(() -> raise(admin, "group.version", 1, false))
                    .hasMessageContaining("sluice cluster upgrade");

            // When
            raise(admin, LEVEL, MetadataLevels.GROUP_PROTOCOLS, false);

            // Then
            admin.incrementalAlterConfigs(change).all().get();
            ConfigEntry stored =
                    admin.describeConfigs(List.of(group)).all().get().get(group).get(entry.name());
            assertThat(stored.value()).isEqualTo("earliest");
            assertThat(stored.source()).isEqualTo(ConfigEntry.ConfigSource.DYNAMIC_GROUP_CONFIG);
            assertThat(admin.listConfigResources().all().get()).contains(group);
            var off = new FeatureUpdate((short) 0, FeatureUpdate.UpgradeType.SAFE_DOWNGRADE);
            admin.updateFeatures(Map.of("share.version", off), new UpdateFeaturesOptions())
                    .all()
                    .get();
            assertThat(admin.describeFeatures().featureMetadata().get().finalizedFeatures())
                    .containsKey("group.version")
                    .doesNotContainKey("share.version");
        }
    }

    @Test
    void streamsGroupsBecomeAvailableWithTheirLevel() throws Exception {
        // Given
        start(new MetadataLevels(1, MetadataLevels.STREAMS_GROUPS - 1)).close();

        try (Cluster cluster = start(MetadataLevels.KNOWN);
                Admin admin = cluster.admin()) {
            var groups = cluster.member(1).node().groupAccess();
            assertThat(groups.ask(new DescribeStreamsGroup("app"), 90_000).get().message())
                    .contains("need metadata level 13");
            assertThatThrownBy(() -> raise(admin, "streams.version", 1, false))
                    .hasMessageContaining("sluice cluster upgrade");

            // When
            raise(admin, LEVEL, MetadataLevels.STREAMS_GROUPS, false);

            // Then
            assertThatThrownBy(() ->
                            admin.describeStreamsGroups(List.of("app")).all().get())
                    .hasCauseInstanceOf(GroupIdNotFoundException.class);
        }
    }

    @Test
    void theLevelIsDescribedAndRaised() throws Exception {
        // Given: a newer program on the data of an older one
        start(new MetadataLevels(1, 1)).close();

        try (Cluster cluster = start(new MetadataLevels(1, 2));
                Admin admin = cluster.admin()) {
            FeatureMetadata before = admin.describeFeatures().featureMetadata().get();
            assertThat(before.supportedFeatures().get(LEVEL).maxVersion()).isEqualTo((short) 2);
            assertThat(before.finalizedFeatures().get(LEVEL).maxVersionLevel()).isEqualTo((short) 1);
            raise(admin, LEVEL, 2, true);
            assertThat(MetadataLevels.of(cluster.member(1).node().metadata())).isEqualTo((short) 1);

            // When
            raise(admin, LEVEL, 2, false);

            // Then
            FeatureMetadata after = admin.describeFeatures().featureMetadata().get();
            assertThat(after.finalizedFeatures().get(LEVEL).maxVersionLevel()).isEqualTo((short) 2);
            assertThatThrownBy(() -> raise(admin, LEVEL, 3, false))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class);
            assertThatThrownBy(() -> raise(admin, "metadata.version", 25, false))
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class)
                    .hasMessageContaining("Unknown feature metadata.version");
        }
    }
}
