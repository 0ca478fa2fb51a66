/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cluster.StartupException;
import io.sluice.node.Exposure;
import io.sluice.settings.BrokerSettings;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The table of open ports in docs/reference/security-nodes.md. Nothing is bound. */
class OpenPortsTest {
    private static final String LOGIN = "sasl.enabled.mechanisms=PLAIN listeners=SASL_PLAINTEXT://:9092";
    private static final String CONSENT = "listeners=PLAINTEXT://:9092 sluice.security.open=kafka";
    private static final String ACLS = " authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "node.id=1 | 203.0.113.7 | NONE | ''",
                "sluice.http.listen=https://0.0.0.0:443 listener.name.http.ssl.client.auth=required | 10.0.0.7 | NONE"
                        + " | ''",
                "listeners=PLAINTEXT://:9092 | 10.0.0.7 | NETWORK | kafka=0.0.0.0:9092",
                CONSENT + " sluice.http.listen=0.0.0.0:80 | 100.64.0.7 | NETWORK | http=0.0.0.0:80",
                CONSENT + " sluice.http.listen=0.0.0.0:80 | 2001:db8::7 | NETWORK | http=0.0.0.0:80",
                CONSENT + " sluice.cluster.listen=10.0.0.7:2551 | 203.0.113.7 | NETWORK | cluster=10.0.0.7:2551",
                "listeners=PLAINTEXT://:9092 | 203.0.113.7 | PUBLIC | kafka=0.0.0.0:9092 (203.0.113.7)",
                "listeners=PLAINTEXT://:9092 sluice.security.open=kafka | 203.0.113.7 | NONE | ''",
                "sluice.mqtt.listen=127.0.0.1:1883 | 203.0.113.7 | NONE | ''",
                CONSENT + " sluice.mqtt.listen=0.0.0.0:1883 | 203.0.113.7 | PUBLIC | mqtt=0.0.0.0:1883 (203.0.113.7)",
                "sluice.mqtt.listen=0.0.0.0:1883 sluice.security.open=mqtt | 10.0.0.7 | NONE | ''",
                "sluice.mqtt.listen=0.0.0.0:1883 sluice.mqtt.authentication=required | 10.0.0.7 | NONE | ''",
                CONSENT + " sluice.mqtts.listen=0.0.0.0:8883 | 10.0.0.7 | NETWORK | mqtts=0.0.0.0:8883",
                "sluice.mqtts.listen=0.0.0.0:8883 listener.name.mqtts.ssl.client.auth=required | 10.0.0.7 | NONE | ''",
                LOGIN + " sluice.mqtt.listen=0.0.0.0:1883 | 203.0.113.7 | NONE | ''",
                LOGIN + " sluice.http.listen=0.0.0.0:80 | 203.0.113.7 | NONE | ''",
                LOGIN + " sluice.cluster.listen=10.0.0.7:2551 sluice.security.open=cluster | 10.0.0.7 | NONE | ''",
                LOGIN + ",PLAINTEXT://:9093 | 10.0.0.7 | NETWORK | kafka=0.0.0.0:9093",
                LOGIN + ",PLAINTEXT://:9093" + ACLS + " | 10.0.0.7 | NONE | ''",
                LOGIN + ",PLAINTEXT://:9093 allow.everyone.if.no.acl.found=true" + ACLS
                        + " | 10.0.0.7 | NETWORK | kafka=0.0.0.0:9093",
                LOGIN + ",PLAINTEXT://:9093 super.users=User:ANONYMOUS" + ACLS
                        + " | 10.0.0.7 | NETWORK | kafka=0.0.0.0:9093"
            })
    void openPortsAreReported(String settings, String ownAddress, Exposure.Level level, String open) {
        Exposure exposure = check(settings, ownAddress);

        assertThat(exposure.level()).isEqualTo(level);
        assertThat(String.join(",", exposure.addresses())).isEqualTo(open);
    }

    @ParameterizedTest
    @CsvSource({
        "sluice.cluster.listen=10.0.0.7:2551, sluice.cluster.tls=true",
        "sluice.http.listen=0.0.0.0:80 sluice.http.authentication=none, http=0.0.0.0:80",
        "sluice.mqtt.listen=0.0.0.0:1883 sluice.mqtt.authentication=none, mqtt=0.0.0.0:1883",
        "sluice.http.listen=0.0.0.0:80 sluice.http.authentication=none sluice.cluster.listen=10.0.0.7:2551,"
                + " cluster=10.0.0.7"
    })
    void aPortThatBypassesTheLoginStopsTheStart(String settings, String message) {
        assertThatThrownBy(() -> check(LOGIN + " " + settings, "10.0.0.7"))
                .isInstanceOf(StartupException.class)
                .hasMessageContainingAll(message, "sluice.security.open");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sluice.http.listen=0.0.0.0:80 | http=0.0.0.0:80 | http",
                "sluice.http.listen=0.0.0.0:80 listeners=PLAINTEXT://127.0.0.1:9092 | http=0.0.0.0:80 | http",
                "sluice.mqtt.listen=0.0.0.0:1883 sluice.cluster.listen=10.0.0.7:2551"
                        + " | mqtt=0.0.0.0:1883, cluster=10.0.0.7:2551 | mqtt,cluster",
                "sluice.mqtt.listen=0.0.0.0:1883 sluice.cluster.listen=10.0.0.7:2551 sluice.security.open=mqtt"
                        + " | cluster=10.0.0.7:2551 | cluster"
            })
    void withoutConsentOneLineNamesThePortsAndBothWaysOut(String settings, String ports, String kinds) {
        assertThatThrownBy(() -> check(settings, "10.0.0.7"))
                .isInstanceOf(StartupException.class)
                .hasMessage("other machines could use " + ports + " without a login: secure the node with"
                        + " `sluice security init`, or add " + kinds + " to sluice.security.open if this is intended");
    }

    private static Exposure check(String text, String ownAddress) {
        BrokerSettings settings = BrokerSettings.parse(Stream.of(text.split(" "))
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1])));
        return OpenPorts.check(
                settings,
                settings.cluster().listen(),
                host -> OpenPorts.ofThisMachine(host.equals("0.0.0.0") ? ownAddress : host));
    }
}
