/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static io.sluice.kafka.server.SecuredBroker.assertNotServed;
import static io.sluice.kafka.server.SecuredBroker.assertServed;
import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.kafka.testing.FakeImage;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.kafka.testing.RawClient;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How many connections a broker with a listener for nodes and one for clients accepts, and how fast. */
@Tag("slow")
class ConnectionLimitsIT {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<RawClient> clients = new ArrayList<>();
    private final FakeNode node = new FakeNode();
    private KafkaListener listener;

    private void start(Map<String, String> more) throws IOException {
        Map<String, String> settings = new HashMap<>(more);
        settings.put("listeners", "NODES://127.0.0.1:0,CLIENTS://127.0.0.1:0,SASL://127.0.0.1:0");
        settings.put("listener.security.protocol.map", "NODES:PLAINTEXT,CLIENTS:PLAINTEXT,SASL:SASL_PLAINTEXT");
        settings.put("sasl.enabled.mechanisms", "PLAIN");
        node.settings = BrokerSettings.parse(settings);
        listener = KafkaListener.start(node, ListenerOptions.of(node.settings, meters));
    }

    @AfterEach
    void stop() throws IOException {
        for (RawClient client : clients) {
            client.close();
        }
        listener.close();
    }

    private RawClient connect(String name) throws IOException {
        RawClient client = new RawClient(listener.address(name));
        clients.add(client);
        return client;
    }

    private void changeAtRuntime(Map<String, String> ofBroker, Map<String, String> ofAll) {
        FakeImage next = new FakeImage();
        next.brokers.putAll(node.image.brokers);
        next.brokerConfigs.putAll(Map.of(FakeNode.ID, ofBroker, -1, ofAll));
        node.image = next;
    }

    @ParameterizedTest
    @CsvSource({
        "max.connections, 1",
        "max.connections.per.ip, 1",
        "max.connections.per.ip.overrides, 127.0.0.1:1",
        "listener.name.clients.max.connections, 1"
    })
    void aLimitThatIsSetAtRuntimeCountsOpenConnectionsAndKeepsThem(String key, String value) throws IOException {
        start(Map.of());
        List<RawClient> open = List.of(connect("CLIENTS"), connect("CLIENTS"));
        for (RawClient client : open) {
            assertServed(client);
        }

        changeAtRuntime(Map.of(), Map.of(key, value));

        assertNotServed(connect("CLIENTS"));
        for (RawClient client : open) {
            assertServed(client);
        }
    }

    @Test
    void aLimitForThisBrokerWinsOverThatForAllAndOverTheFile() throws IOException {
        start(Map.of("max.connections", "1"));
        assertServed(connect("CLIENTS"));

        changeAtRuntime(Map.of("max.connections", "2"), Map.of("max.connections", "3"));

        assertServed(connect("CLIENTS"));
        assertNotServed(connect("CLIENTS"));
    }

    @Test
    void aFullListenerDoesNotAffectTheOthers() throws IOException {
        start(Map.of("listener.name.clients.max.connections", "1"));
        assertServed(connect("CLIENTS"));

        assertNotServed(connect("CLIENTS"));

        assertServed(connect("NODES"));
        assertThat(meters.get("sluice.kafka.listener.connections")
                        .tag("listener", "CLIENTS")
                        .gauge()
                        .value())
                .isEqualTo(1);
    }

    @Test
    void anOverrideCountsOverAllListenersAndBadEntriesAreIgnored() throws IOException {
        start(Map.of(
                "max.connections.per.ip",
                "1",
                "max.connections.per.ip.overrides",
                "nonsense,host.invalid:5,[::1]:7,127.0.0.1:2"));
        assertServed(connect("CLIENTS"));
        assertServed(connect("NODES"));

        assertNotServed(connect("CLIENTS"));
    }

    @Test
    void aNodeDisplacesTheClientThatWasIdleLongest() throws IOException {
        start(Map.of("max.connections", "2"));
        RawClient active = connect("CLIENTS");
        RawClient idle = connect("CLIENTS");
        assertServed(idle);
        assertServed(active);

        assertServed(connect("NODES"));

        assertThat(idle.isClosedByBroker()).isTrue();
        assertServed(active);
    }

    @Test
    void aLimitOfZeroAdmitsNobody() throws IOException {
        start(Map.of("max.connections", "0"));

        assertNotServed(connect("CLIENTS"));
    }

    @Test
    void nodesDoNotDisplaceEachOther() throws IOException {
        start(Map.of("max.connections", "1"));
        assertServed(connect("NODES"));

        assertNotServed(connect("NODES"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "listener.name.clients."})
    void aboveTheRateClientsWaitAndNodesDoNot(String prefix) throws IOException {
        start(Map.of(prefix + "max.connection.creation.rate", "0"));
        assertServed(connect("NODES"));
        assertThat(meters.get("sluice.kafka.connections.accept.pauses")
                        .counter()
                        .count())
                .isZero();
        long startNanos = System.nanoTime();
        assertServed(connect("CLIENTS"));

        assertServed(connect("CLIENTS"));

        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
    }

    @Test
    void onlyAConnectionThatOwesALoginTimesOut() throws IOException {
        start(Map.of("sluice.authentication.timeout.ms", "100", "num.network.threads", "1"));
        RawClient plain = connect("CLIENTS");
        assertServed(plain);

        assertThat(connect("SASL").isClosedByBroker()).isTrue();

        assertThat(meters.get("sluice.kafka.authentication.timeouts").counter().count())
                .isEqualTo(1);
        assertServed(plain);
    }

    @Test
    void anIdleConnectionIsClosed() throws IOException {
        start(Map.of("connections.max.idle.ms", "1"));

        assertThat(connect("CLIENTS").isClosedByBroker()).isTrue();

        assertThat(meters.get("sluice.kafka.connections.idle.closed").counter().count())
                .isEqualTo(1);
    }
}
