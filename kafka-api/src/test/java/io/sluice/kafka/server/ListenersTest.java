/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.cluster.metadata.MetadataImage.BrokerInfo;
import io.sluice.cluster.metadata.MetadataImage.Endpoint;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.kafka.testing.RawClient;
import io.sluice.settings.BrokerSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A broker with two listeners, as most compose files have it: one for containers, one for the host. */
class ListenersTest {
    private final FakeNode node = new FakeNode();
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final List<RawClient> clients = new ArrayList<>();
    private KafkaListener listener;

    @BeforeEach
    void start() throws Exception {
        node.settings = BrokerSettings.parse(Map.of(
                "listeners", "INSIDE://127.0.0.1:0,OUTSIDE://127.0.0.1:0",
                "advertised.listeners", "OUTSIDE://broker1.example:19092",
                "listener.security.protocol.map", "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT",
                "max.connections", "3"));
        listener = KafkaListener.start(node, ListenerOptions.of(node.settings, meters));
    }

    @AfterEach
    void stop() throws Exception {
        for (RawClient client : clients) {
            client.close();
        }
        listener.close();
    }

    private RawClient through(String name) throws Exception {
        RawClient client = new RawClient(listener.address(name));
        clients.add(client);
        return client;
    }

    @Test
    void connectionsOfBothCountTogether() throws Exception {
        // Given
        for (String name : List.of("INSIDE", "OUTSIDE", "OUTSIDE")) {
            through(name).call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 0);
        }

        // When
        boolean refused = through("OUTSIDE").isClosedByBroker();

        // Then
        assertThat(refused).as("max.connections=3, and it is the fourth").isTrue();
        await().untilAsserted(() -> assertThat(
                        meters.get("sluice.kafka.connections").gauge().value())
                .isEqualTo(3));
    }

    @Test
    void clientsAreToldTheAddressesOfTheListenerThatTheyCameThrough() throws Exception {
        // Given
        node.image.brokers.put(
                2,
                new BrokerInfo(
                        2,
                        "inside2",
                        9092,
                        null,
                        1,
                        List.of(
                                new Endpoint("INSIDE", "inside2", 9092),
                                new Endpoint("OUTSIDE", "broker2.example", 19092))));
        node.image.brokers.put(3, new BrokerInfo(3, "only3", 9092, null, 1));

        // When
        MetadataResponseData inside = metadata("INSIDE");
        MetadataResponseData outside = metadata("OUTSIDE");

        // Then
        assertThat(addresses(inside))
                .containsExactly("127.0.0.1:" + listener.address("INSIDE").getPort(), "inside2:9092", "only3:9092");
        assertThat(addresses(outside)).containsExactly("broker1.example:19092", "broker2.example:19092", "only3:9092");
    }

    private MetadataResponseData metadata(String name) throws Exception {
        return through(name).call(new MetadataRequestData(), new MetadataResponseData(), (short) 9);
    }

    private static List<String> addresses(MetadataResponseData metadata) {
        return metadata.brokers().stream()
                .map(broker -> broker.host() + ":" + broker.port())
                .toList();
    }
}
