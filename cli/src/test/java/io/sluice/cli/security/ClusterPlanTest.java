/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.settings.BrokerSettings;
import io.sluice.testing.TestCertificate;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterPlanTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "a.example | a.example:9092 | 1",
                "10.0.0.1,10.0.0.2 | 10.0.0.2:9092 | 1",
                "a,b,b | b:9093 | 3",
                "a,b,c,fd00::4 | [fd00::4]:9092 | 3"
            })
    void aNodeOnAnotherMachineAdvertisesTheNameInItsCertificate(String hosts, String lastAddress, int voters) {
        ClusterPlan plan =
                new ClusterPlan(Stream.of(hosts.split(",")).map(HostName::new).toList());
        Map<String, String> file =
                new HashMap<>(TestCertificate.authority("CN=ca").settings());
        file.put("sasl.enabled.mechanisms", "PLAIN");
        plan.addresses(plan.size()).stream()
                .map(line -> line.split("=", 2))
                .forEach(pair -> file.put(pair[0], pair[1]));

        BrokerSettings settings = BrokerSettings.parse(file);

        assertThat(settings.advertised("SASL_SSL").orElseThrow()).hasToString("SASL_SSL://" + lastAddress);
        assertThat(settings.nodeId()).isEqualTo(plan.size());
        assertThat(settings.cluster().voters()).hasSize(voters);
        assertThat(settings.cluster().seeds()).hasSize(plan.size() == 1 ? 0 : plan.size());
    }
}
