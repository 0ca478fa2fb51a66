/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.ClusterFeature;
import io.sluice.cluster.metadata.ClusterImage;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.MetadataLevels;
import io.sluice.cluster.metadata.MetadataRecord;
import io.sluice.security.user.ClusterSecret;
import io.sluice.settings.value.Secret;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class BaselineMigrationTest {
    private static final String STATE = InternalTopic.TRANSACTION_STATE.topic();
    private static final Map<String, String> OF_CLIENT = Map.of("cleanup.policy", "delete");

    private final ControllerCore core =
            new ControllerCore(new TieredMetadata().rules, new PartitionLimits(10, 100, 0), UUID::randomUUID);

    private static ClusterImage stored(int level, MetadataRecord... more) {
        return ClusterImage.EMPTY
                .with(
                        List.of(
                                new MetadataRecord.ClusterCreated("c", 8),
                                new MetadataRecord.FeatureLevelSet(MetadataLevels.FEATURE, (short) level)),
                        1)
                .with(List.of(more), 2);
    }

    private static MetadataRecord stateTopic(boolean internal) {
        return new MetadataRecord.TopicCreated(new UUID(1, 1), STATE, internal, List.of(), OF_CLIENT);
    }

    private List<MetadataRecord> recordsOfStart(ClusterImage image) {
        return core.decide(image, new ControllerRequest.Bootstrap("other", 8, List.of(1)), Set.of(1))
                .records();
    }

    private ClusterImage started(ClusterImage image) {
        return image.with(recordsOfStart(image), 3);
    }

    @Test
    void theFirstLevelGetsAllFeaturesAndASecretButKeepsItsPlacementOfGroups() {
        ClusterImage image = started(stored(1));

        assertThat(MetadataLevels.of(image)).isEqualTo(MetadataLevels.BASELINE);
        assertThat(ClusterFeature.values()).allMatch(feature -> feature.of(image) == feature.max());
        assertThat(image.security().secret()).isPresent();
        assertThat(image.placesGroupsLikeKafka()).isFalse();
        assertThat(recordsOfStart(image)).as("the next start").isEmpty();
    }

    @Test
    void whatAnOperatorHasChosenStays() {
        ClusterSecret secret = ClusterSecret.create(Secret::random);

        ClusterImage image = started(stored(5, new MetadataRecord.ClusterSecretSet(secret), stateTopic(true)));

        assertThat(ClusterFeature.SHARE.of(image)).isZero();
        assertThat(ClusterFeature.STREAMS.of(image)).isOne();
        assertThat(image.security().secret()).contains(secret);
        assertThat(image.topic(STATE).orElseThrow().configs()).isEqualTo(OF_CLIENT);
    }

    @Test
    void anInternalTopicThatWasCreatedBeforeItsLevelGetsItsSettings() {
        ClusterImage image = started(stored(2, stateTopic(true)));

        assertThat(image.topic(STATE).orElseThrow().configs()).containsEntry("cleanup.policy", "compact");
    }

    @Test
    void aClientsTopicWithAReservedNameIsNotTakenOver() {
        ClusterImage image = started(stored(2, stateTopic(false)));

        assertThat(MetadataLevels.of(image)).isEqualTo(MetadataLevels.BASELINE);
        assertThat(image.topic(STATE).orElseThrow().configs()).isEqualTo(OF_CLIENT);
        assertThat(InternalTopic.TRANSACTION_STATE.isInUse(image)).isFalse();
    }
}
