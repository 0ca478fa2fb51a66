/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupConfigsTest {
    private final BrokerSettings settings = BrokerSettings.parse(Map.of(
            "group.share.delivery.count.limit",
            "7",
            "group.share.min.session.timeout.ms",
            "1",
            "group.streams.min.session.timeout.ms",
            "1"));

    private ConfigChanges.Outcome set(Map<String, String> current, String key, String value) {
        return new ConfigChanges(settings)
                .group(current, false, List.of(new Controller.ConfigOp(key, Controller.Operation.SET, value)));
    }

    @Test
    void ownValuesAreClampedAndOthersComeFromTheBroker() {
        GroupConfig config = new GroupConfigs(settings)
                .of(Map.of(
                        "consumer.session.timeout.ms",
                        "50000",
                        "share.record.lock.duration.ms",
                        "1000",
                        "share.partition.max.record.locks",
                        "9999",
                        "streams.num.standby.replicas",
                        "9"));
        assertThat(config.values())
                .containsEntry("consumer.session.timeout.ms", "50000")
                .containsEntry("share.record.lock.duration.ms", "15000")
                .containsEntry("share.partition.max.record.locks", "4000")
                .containsEntry("streams.num.standby.replicas", "2")
                .containsEntry("share.delivery.count.limit", "7")
                .containsEntry("share.auto.offset.reset", "creation");
    }

    @ParameterizedTest
    @CsvSource({
        "consumer.session.timeout.ms, 44999, group.consumer.min.session.timeout.ms=45000",
        "share.delivery.count.limit, 11, group.share.max.delivery.count.limit=10",
        "share.session.timeout.ms, 5000, must be less than",
        "share.retry.backoff.ms, 3600001, must not be larger than share.retry.backoff.max.ms=3600000",
        "share.retry.backoff.max.ms, 604800001, sluice.share.delay.max.ms=604800000",
        "streams.num.standby.replicas, 3, group.streams.max.standby.replicas=2",
        "streams.heartbeat.interval.ms, 15001, group.streams.max.heartbeat.interval.ms=15000",
        "streams.session.timeout.ms, 5000, must be less than",
        "errors.deadletterqueue.topic.name, __x, must not begin"
    })
    void anInvalidValueIsRefused(String key, String value, String message) {
        ConfigChanges.Outcome outcome = set(Map.of(), key, value);
        assertThat(outcome.error()).isEqualTo(ErrorCode.INVALID_CONFIG);
        assertThat(outcome.message()).contains(message);
    }

    @Test
    void anOldValueOutsideTheBoundsDoesNotBlockOtherChanges() {
        assertThat(set(Map.of("share.delivery.count.limit", "20"), "share.auto.offset.reset", "earliest")
                        .configs())
                .hasSize(2);
    }

    @Test
    void streamsSettingsThatAnEarlierVersionDidNotCheckBlockNoOtherChange() {
        var stored = Map.of("streams.num.standby.replicas", "9", "streams.session.timeout.ms", "5");

        assertThat(set(stored, "share.auto.offset.reset", "earliest").configs()).hasSize(3);
    }

    @Test
    void aVariableFromAClientStaysText() {
        assertThat(set(Map.of(), "errors.deadletterqueue.topic.name", "dlq.${env:PATH}")
                        .message())
                .contains("${env:PATH}");
    }
}
