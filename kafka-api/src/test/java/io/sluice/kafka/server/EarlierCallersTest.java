/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.kafka.api.AdvertisedAddress.HostPort;
import io.sluice.kafka.api.ConnectionStates;
import io.sluice.kafka.api.RequestContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Overloads of internal classes that earlier versions had. They stay, and no new ones are added. */
class EarlierCallersTest {
    private final MeterRegistry meters = new SimpleMeterRegistry();

    @Test
    void optionsAreMadeForOneListenerOfTheSettings() {
        BrokerSettings settings = BrokerSettings.parse(Map.of(
                "listeners", "PLAINTEXT://127.0.0.1:1234", "advertised.listeners", "PLAINTEXT://localhost:4321"));

        ListenerOptions options =
                ListenerOptions.of(settings, settings.listeners().get(0), meters);

        assertThat(options.host()).isEqualTo("127.0.0.1");
        assertThat(options.port()).isEqualTo(1234);
        assertThat(options.advertised()).isEqualTo(Map.of("PLAINTEXT", new HostPort("localhost", 4321)));
    }

    @Test
    void optionsAreMadeOfAHostAndAPort() {
        ListenerOptions usual = ListenerOptions.of("127.0.0.1", 1234, meters);
        HostPort told = new HostPort("localhost", 4321);

        ListenerOptions options = new ListenerOptions(
                "127.0.0.1", 1234, Optional.of(told), 1, 2, usual.limits(), usual.transport(), usual.clock(), meters);

        assertThat(options)
                .isEqualTo(new ListenerOptions(
                        usual.listeners(),
                        Map.of("PLAINTEXT", told),
                        1,
                        2,
                        usual.limits(),
                        usual.transport(),
                        usual.clock(),
                        meters));
    }

    @Test
    void aConnectionWithGivenStatesBelongsToTheDefaultListener() {
        InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        ConnectionStates states = new ConnectionStates();

        RequestContext.ConnectionInfo connection =
                new RequestContext.ConnectionInfo("id", address, address, null, states);

        assertThat(connection.listener()).isEqualTo("PLAINTEXT");
        assertThat(connection.states()).isSameAs(states);
    }
}
