/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TopicSettingsTest {
    private static final Topic NEW_COPY = Topics.orders(1, 1);

    @Test
    void equalDefaultsAreNotWrittenIntoTheTopic() {
        var settings = new TopicSettings(Topics.orders(1, 1), NEW_COPY);

        assertThat(settings.whileCopying()).isEmpty();
        assertThat(settings.atFinish()).isEmpty();
        assertThat(settings.notCopied()).isEmpty();
    }

    @Test
    void theDefaultsOfEitherBrokerDoNotShortenTheRetention() {
        Topic monthly = Topics.orders(1, 1, "broker retention.ms=2592000000");
        Topic daily = Topics.orders(1, 1, "broker retention.ms=86400000");

        assertThat(new TopicSettings(monthly, NEW_COPY).whileCopying()).isEqualTo(Map.of("retention.ms", "2592000000"));
        assertThat(new TopicSettings(NEW_COPY, daily).missing()).isEqualTo(Map.of("retention.ms", "604800000"));
    }

    @Test
    void aValueOfTheTopicItselfStaysOneEvenIfItIsTheDefault() {
        var settings = new TopicSettings(Topics.orders(1, 1, "retention.ms=604800000"), NEW_COPY);

        assertThat(settings.whileCopying()).isEqualTo(Map.of("retention.ms", "604800000"));
        assertThat(settings.missing()).isEmpty();
    }

    @Test
    void settingsThatChangeOrRefuseOldTimestampsWaitForTheEnd() {
        Topic source = Topics.orders(1, 1, "message.timestamp.type=LogAppendTime", "message.timestamp.before.max.ms=5");

        var settings = new TopicSettings(source, NEW_COPY);

        assertThat(settings.whileCopying()).isEmpty();
        assertThat(settings.missing()).isEmpty();
        assertThat(settings.notCopied()).isEmpty();
        assertThat(settings.atFinish())
                .isEqualTo(Map.of("message.timestamp.type", "LogAppendTime", "message.timestamp.before.max.ms", "5"));
        assertThat(new TopicSettings(source, source).whileCopying())
                .containsEntry("message.timestamp.type", "CreateTime");
    }

    @ParameterizedTest
    @CsvSource({"retention.ms=604800000,", "broker min.insync.replicas=1,", "min.insync.replicas=1,1"})
    void aSingleInsyncReplicaIsCopiedOnlyIfTheTopicItselfSetsIt(String ofSource, String copied) {
        var settings =
                new TopicSettings(Topics.orders(1, 3, ofSource), Topics.orders(1, 3, "broker min.insync.replicas=2"));

        assertThat(settings.whileCopying().get("min.insync.replicas")).isEqualTo(copied);
        assertThat(settings.notCopied()).isEmpty();
    }

    @Test
    void minInsyncReplicasIsCopiedIfTheReplicasAllowIt() {
        Topic source = Topics.orders(1, 3, "broker min.insync.replicas=2");

        assertThat(new TopicSettings(source, Topics.orders(1, 3)).whileCopying())
                .isEqualTo(Map.of("min.insync.replicas", "2"));
        assertThat(new TopicSettings(source, NEW_COPY).whileCopying()).isEmpty();
        assertThat(new TopicSettings(source, NEW_COPY).notCopied())
                .containsExactly(
                        "3 replicas (the copy has 1)", "min.insync.replicas=2 (the copy has too few replicas)");
    }

    @Test
    void aCopyIsNeitherLockedNorValidated() {
        var settings = new TopicSettings(
                Topics.orders(1, 1, "sluice.schemas.owner=sluice", "confluent.key.schema.validation=true"),
                Topics.orders(1, 1, "sluice.schemas.owner=other", "confluent.key.schema.validation=false"));

        assertThat(settings.whileCopying()).isEmpty();
        assertThat(settings.notCopied()).singleElement().asString().contains("validation=true (set it when");
    }

    @Test
    void anExistingCopyThatIsLockedOrValidatedIsAnObstacle() {
        assertThat(TopicSettings.obstacle(Topics.orders(1, 1, "sluice.schemas.owner=sluice")))
                .isPresent();
        assertThat(TopicSettings.obstacle(Topics.orders(1, 1, "confluent.value.schema.validation=true")))
                .isPresent();
        assertThat(TopicSettings.obstacle(Topics.orders(1, 1, "sluice.schemas.owner=other")))
                .isEmpty();
    }

    @Test
    void onlyACompactedCopyGetsItsPolicyAtOnceSoThatItIsNotTieredByDefault() {
        assertThat(TopicSettings.atCreation(Topics.orders(1, 1, "cleanup.policy=compact,delete")))
                .isEqualTo(Map.of("cleanup.policy", "compact,delete"));
        assertThat(TopicSettings.atCreation(Topics.orders(1, 1, "cleanup.policy=delete")))
                .isEmpty();
    }

    @Test
    void whatSluiceLacksIsListed() {
        Topic source = Topics.orders(
                1,
                1,
                "remote.storage.enable=true",
                "new.feature=1",
                "segment.bytes=1000",
                "leader.replication.throttled.replicas=0:1");

        var settings = new TopicSettings(source, NEW_COPY);

        assertThat(settings.whileCopying()).isEqualTo(Map.of("segment.bytes", "1048576"));
        assertThat(settings.notCopied())
                .containsExactly(
                        "new.feature=1 (Sluice lacks it)",
                        "remote.storage.enable=true (set it here if the copy is to be tiered)",
                        "segment.bytes=1000 (the copy has 1048576)");
    }

    @Test
    void theOneTimestampLimitOfAnOldKafkaBecomesBoth() {
        Topic source = Topics.orders(
                1,
                1,
                "message.timestamp.before.max.ms",
                "message.timestamp.after.max.ms",
                "message.timestamp.difference.max.ms=9");

        var settings = new TopicSettings(source, NEW_COPY);

        assertThat(settings.whileCopying()).isEqualTo(Map.of("message.timestamp.after.max.ms", "9"));
        assertThat(settings.atFinish()).isEqualTo(Map.of("message.timestamp.before.max.ms", "9"));
    }

    @Test
    void aLimitThatTheUserHasRaisedInTheCopyStays() {
        var settings = new TopicSettings(NEW_COPY, Topics.orders(1, 1, "max.message.bytes=9000000"));

        assertThat(settings.whileCopying()).isEmpty();
        assertThat(settings.missing()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"3,5,3", "5,4,4", "2,3,2", "3,2,-1", "3,1,-1", "1,3,-1"})
    void aCopyHasTheReplicasOfItsSourceAsFarAsThereAreNodes(int ofSource, int nodes, int replicas) {
        assertThat(TopicSettings.replicas(ofSource, nodes)).isEqualTo(replicas);
    }
}
