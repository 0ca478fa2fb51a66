/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.TransactionVersion;
import io.sluice.kafka.testing.Cluster;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.FeatureMetadata;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.common.config.ConfigResource;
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
    void aNewClusterHasTransactionsAndGuardsTheirTopic() throws Exception {
        String state = TransactionCoordinators.TOPIC;
        try (Cluster cluster = start(MetadataLevels.KNOWN);
                Admin admin = cluster.admin()) {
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
    void groupSettingsAreStoredAndAFeatureIsTurnedOff() throws Exception {

        var group = new ConfigResource(ConfigResource.Type.GROUP, "workers");
        var entry = new ConfigEntry("share.auto.offset.reset", "earliest");
        Map<ConfigResource, Collection<AlterConfigOp>> change =
                Map.of(group, List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET)));
        try (Cluster cluster = start(MetadataLevels.KNOWN);
                Admin admin = cluster.admin()) {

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
    void theLevelIsDescribedAndRaised() throws Exception {
        // Given: a newer program on the data of an older one
        short now = MetadataLevels.KNOWN.max();
        short next = (short) (now + 1);
        start(MetadataLevels.KNOWN).close();

        try (Cluster cluster = start(new MetadataLevels(1, next));
                Admin admin = cluster.admin()) {
            FeatureMetadata before = admin.describeFeatures().featureMetadata().get();
            assertThat(before.supportedFeatures().get(LEVEL).maxVersion()).isEqualTo(next);
            assertThat(before.finalizedFeatures().get(LEVEL).maxVersionLevel()).isEqualTo(now);
            raise(admin, LEVEL, next, true);
            assertThat(MetadataLevels.of(cluster.member(1).node().metadata())).isEqualTo(now);

            // When
            raise(admin, LEVEL, next, false);

            // Then
            FeatureMetadata after = admin.describeFeatures().featureMetadata().get();
            assertThat(after.finalizedFeatures().get(LEVEL).maxVersionLevel()).isEqualTo(next);
            assertThatThrownBy(() -> raise(admin, LEVEL, next + 1, false))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class);
            assertThatThrownBy(() -> raise(admin, "metadata.version", 25, false))
                    .hasCauseInstanceOf(InvalidUpdateVersionException.class)
                    .hasMessageContaining("Unknown feature metadata.version");
        }
    }
}
