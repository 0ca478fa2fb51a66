/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.metadata.Controller.ConfigOp;
import io.sluice.cluster.metadata.Controller.Operation;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Overloads of internal classes that earlier versions had. They stay, and no new ones are added. */
class EarlierCallersTest {
    @Test
    void theExpirationOfProducersHasAnAccessor() {
        BrokerSettings settings = BrokerSettings.parse(Map.of("producer.id.expiration.ms", "1234"));

        assertThat(settings.producerIdExpirationMs()).isEqualTo(1234);
    }

    @Test
    void clusterSettingsNeedNoStartPause() {
        ClusterSettings.HostPort listen = new ClusterSettings.HostPort("localhost", 1);

        assertThat(new ClusterSettings(listen, List.of(), Optional.empty(), List.of(1), 2, 3, 4))
                .isEqualTo(new ClusterSettings(listen, List.of(), Optional.empty(), List.of(1), 2, 3, 0, 4));
    }

    @Test
    void changesOfAGroupNeedNoCurrentSettings() {
        ConfigOp change = new ConfigOp("consumer.session.timeout.ms", Operation.SET, "50000");

        ConfigChanges.Outcome outcome = new ConfigChanges(BrokerSettings.defaults()).group(List.of(change));

        assertThat(outcome.configs()).containsOnly(Map.entry("consumer.session.timeout.ms", "50000"));
    }

    @Test
    void aGroupWithoutANameHasTheValuesOfTheBroker() {
        ConfigResolver resolver =
                new ConfigResolver(BrokerSettings.parse(Map.of("group.consumer.session.timeout.ms", "50000")));

        assertThat(resolver.group(FakeImage.EMPTY))
                .filteredOn(config -> config.key().name().equals("consumer.session.timeout.ms"))
                .extracting(ResolvedConfig::value)
                .containsExactly("50000");
    }
}
