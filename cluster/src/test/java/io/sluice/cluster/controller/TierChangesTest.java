/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller;
import io.sluice.cluster.metadata.Controller.ResourceType;
import io.sluice.cluster.metadata.InternalTopic;
import io.sluice.cluster.metadata.TierImage;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogConfig;
import io.sluice.log.TierConfig;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What metadata level 10 adds. */
class TierChangesTest {
    private static final String ON = "remote.storage.enable=true";
    private static final String OFF = "remote.storage.enable=false";
    private static final String MAY_DELETE = "remote.log.delete.on.disable=true";

    private TieredMetadata cluster = new TieredMetadata().start(1);

    private Controller.ConfigResult alter(String... changes) {
        return cluster.alter(ResourceType.TOPIC, "t", false, changes);
    }

    private LogConfig logConfig() {
        return cluster.rules.logConfig(cluster.image(), cluster.topic("t"));
    }

    @Test
    void aTieredTopicHasAGenerationSmallSegmentsAndAResolvedLocalRetention() {
        cluster.create("t", ON, "retention.ms=5000", "retention.bytes=900", "local.retention.bytes=70");

        assertThat(logConfig().tier()).isEqualTo(new TierConfig(1, true, false, 5000, 70, 3_600_000));
        assertThat(logConfig().segmentBytes()).isEqualTo(128 << 20);
    }

    @Test
    void otherTopicsKnowNothingOfTiering() {
        cluster.create("t", OFF, "local.retention.ms=-1");

        assertThat(logConfig().tier()).isEqualTo(TierConfig.NEVER);
        assertThat(logConfig().segmentBytes()).isEqualTo(1 << 30);
        assertThat(cluster.image().tier()).isEqualTo(TierImage.EMPTY);
    }

    @Test
    void turningItOffEndsTheGenerationAndTurningItOnBeginsTheNext() {
        UUID id = cluster.create("t").id();
        alter(ON);
        alter("retention.ms=1");

        alter(OFF, MAY_DELETE);
        TierConfig off = logConfig().tier();
        alter("remote.storage.enable=TRUE");

        assertThat(off.generation()).isEqualTo(1);
        assertThat(off.enabled()).isFalse();
        assertThat(logConfig().tier().generation()).isEqualTo(2);
        assertThat(cluster.image().tier().ended()).containsExactly(new TierImage.Ended(id, 1));
    }

    @Test
    void aDeletedTopicIsRememberedUntilItsObjectsAreGone() {
        UUID id = cluster.create("t", ON).id();
        UUID plain = cluster.create("plain").id();

        cluster.run(new ControllerRequest.DeleteTopics(List.of(id, plain)));
        TierImage deleted = cluster.image().tier();
        cluster.run(new ControllerRequest.ForgetTiered(new TierImage.Ended(id, 1)));

        assertThat(deleted.ended()).containsExactly(new TierImage.Ended(id, 1));
        assertThat(cluster.image().tier()).isEqualTo(TierImage.EMPTY);
    }

    @Test
    void onlyTheFirstStoreIdIsKept() {
        cluster.run(new ControllerRequest.SetTierStore(new UUID(0, 1)));
        cluster.run(new ControllerRequest.SetTierStore(new UUID(0, 2)));

        assertThat(cluster.image().tier().storeId()).isEqualTo(new UUID(0, 1));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cleanup.policy=delete,compact | a compacted topic can't be tiered",
                "remote.storage.enable=false | remote.log.delete.on.disable=true",
                "remote.storage.enable | remote.log.delete.on.disable=true",
                "local.retention.ms=1001 | must not keep more than retention.ms=1000",
                "local.retention.ms=-1 | must not keep more than retention.ms=1000",
                "retention.bytes=5 local.retention.bytes=6 | must not keep more than retention.bytes=5",
                "remote.log.copy.disable=true local.retention.ms=10 | while remote.log.copy.disable is true"
            })
    void whatKafkaRefusesIsRefused(String changes, String reason) {
        cluster.create("t", ON, "retention.ms=1000");

        Controller.ConfigResult result = alter(changes.split(" "));

        assertThat(result.error()).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(result.message()).contains(reason);
    }

    @Test
    void replacingAllSettingsDoesNotTurnItOff() {
        cluster.create("t", ON, MAY_DELETE);

        assertThat(cluster.alter(ResourceType.TOPIC, "t", true, "retention.ms=5")
                        .message())
                .contains(MAY_DELETE);
    }

    @Test
    void defaultsOfTheBrokerNeitherCompactATieredTopicNorForbidAShortRetention() {
        cluster.alter(ResourceType.BROKER, "", false, "log.local.retention.ms=9000");
        cluster.create("t", ON, "retention.ms=10");

        cluster.alter(ResourceType.BROKER, "", false, "log.cleanup.policy=compact");

        assertThat(logConfig().compact()).isFalse();
        assertThat(logConfig().tier().localRetentionMs()).isEqualTo(9000);
    }

    @Test
    void anInternalTopicCannotBeTiered() {
        String offsets = InternalTopic.CONSUMER_OFFSETS.topic();

        String atCreation = cluster.create(offsets, ON, "cleanup.policy=delete").message();
        cluster.create(offsets);
        String later = cluster.alter(ResourceType.TOPIC, offsets, false, ON, "cleanup.policy=delete")
                .message();

        assertThat(List.of(atCreation, later)).containsOnly("remote.storage.enable: an internal topic can't be tiered");
    }

    @Test
    void severalBrokersNeedAStore() {
        TieredMetadata withStore = new TieredMetadata("sluice.tier.store=s3://archive/a").start(1, 2);
        cluster.register(2);

        assertThat(cluster.create("t", ON).message()).contains("set sluice.tier.store on every node");
        assertThat(withStore.create("t", ON).error()).isEqualTo(ErrorCode.NONE);
    }

    @Test
    void theDefaultTiersNewTopicsUnlessTheyAreCompactedOrInternalOrSayOtherwise() {
        cluster = new TieredMetadata("sluice.tier.default=true").start(1);

        List<Controller.TopicResult> results = List.of(
                cluster.create("t"),
                cluster.create("compacted", "cleanup.policy=compact"),
                cluster.create("off", OFF),
                cluster.create(InternalTopic.CONSUMER_OFFSETS.topic(), "cleanup.policy=delete"));

        assertThat(results).extracting(Controller.TopicResult::error).containsOnly(ErrorCode.NONE);
        assertThat(cluster.topic("t").configs()).isEqualTo(Map.of(TierImage.ENABLE, "true"));
        assertThat(cluster.image().tier().generations())
                .isEqualTo(Map.of(cluster.topic("t").id(), 1));
    }
}
