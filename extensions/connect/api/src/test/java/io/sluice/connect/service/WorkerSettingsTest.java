/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.settings.BrokerSettings;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.SettingsSource;
import java.net.InetSocketAddress;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WorkerSettingsTest {
    private static final String ALLOWLIST = "connector.client.config.override.allowlist";

    private static Map<String, String> with(String key, String value) {
        return new WorkerSettings(BrokerSettings.parse(Map.of("sluice.connect.worker." + key, value)))
                .with(Map.of("bootstrap.servers", "a:1"), InetSocketAddress.createUnresolved("::1", 80), false);
    }

    @Test
    void theOperatorsSettingWinsOverADefault() {
        assertThat(with("offset.flush.interval.ms", "7"))
                .containsEntry("offset.flush.interval.ms", "7")
                .containsEntry("exactly.once.source.support", "enabled")
                .containsEntry("consumer.bootstrap.servers", "a:1")
                .containsEntry("rest.advertised.host.name", "[::1]");
    }

    @Test
    void aSinkGetsThePartitionsOfACrashedWorkerAfterTenSeconds() {
        assertThat(with("consumer.group.protocol", "classic")).containsEntry("consumer.session.timeout.ms", "10000");
        assertThat(with("consumer.group.protocol", "consumer")).doesNotContainKey("consumer.session.timeout.ms");
    }

    @Test
    void theOperatorsAllowlistIsAddedToTheOwn() {
        assertThat(ConfigKey.elements(with(ALLOWLIST, "interceptor.classes").get(ALLOWLIST)))
                .contains("interceptor.classes", "linger.ms", "sasl.jaas.config")
                .doesNotContain("bootstrap.servers", "security.protocol", "transactional.id");
    }

    @ParameterizedTest
    @ValueSource(strings = {"group.id", "listeners", "admin.listeners", "producer.sasl.mechanism", "plugin.path"})
    void whatTheNodeSetsIsRefused(String key) {
        assertThatThrownBy(() -> with(key, "x"))
                .hasMessage("sluice.connect.worker." + key + ": the node sets this for its Connect worker; remove it");
    }

    @Test
    void aSettingWithTheNameOfASecretIsNeverShown() {
        SettingsSource source = new SettingsSource(
                "",
                Map.of(
                        "sluice.connect.worker.config.providers.vault.param.token", "x",
                        "sluice.connect.worker.key.converter", "y"));

        assertThat(source.secretKeys()).containsExactly("sluice.connect.worker.config.providers.vault.param.token");
    }
}
