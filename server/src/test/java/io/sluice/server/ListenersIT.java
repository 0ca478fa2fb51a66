/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.settings.BrokerSettings;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import io.sluice.testing.TestCertificate;
import io.sluice.testing.node.Readiness;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two brokers with three listeners each: whoever comes through one of them is told no address of another. */
@Tag("slow")
class ListenersIT {
    private static final TestCertificate CERTIFICATE =
            TestCertificate.authority("CN=authority").localhost();
    private static final String LOGIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    Path data;

    private Broker first;
    private Broker second;

    @BeforeEach
    void start() throws Exception {
        List<Integer> ports = ReservedPorts.next(2);
        first = broker(1, ports);
        second = broker(2, ports);
        Readiness.awaitCluster(List.of(first.node(), second.node()));
    }

    private Broker broker(int id, List<Integer> ports) {
        Map<String, String> settings = CERTIFICATE.settings();
        settings.putAll(Map.of(
                "log.dirs",
                data.resolve("node-" + id).toString(),
                "listeners",
                "INSIDE://127.0.0.1:0,OUTSIDE://127.0.0.1:0,SECURED://127.0.0.1:0",
                "advertised.listeners",
                "SECURED://localhost:0",
                "listener.security.protocol.map",
                "INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,SECURED:SASL_SSL",
                "sasl.enabled.mechanisms",
                "PLAIN",
                "listener.name.secured.plain.sasl.jaas.config",
                LOGIN + "user_app=secret;",
                "sluice.http.listen",
                "none",
                "sluice.cluster.seeds",
                "127.0.0.1:" + ports.get(0),
                "sluice.cluster.voters",
                "1",
                "offsets.topic.num.partitions",
                "4"));
        settings.put("sluice.authentication.timeout.ms", "90000");
        return Broker.start(BrokerSettings.parse(NodeSettings.ofMember(id, ports, settings)));
    }

    @AfterEach
    void stop() {
        if (second != null) {
            second.close();
        }
        if (first != null) {
            first.close();
        }
    }

    private List<Integer> ports(String listener) {
        return List.of(
                first.kafkaAddress(listener).getPort(),
                second.kafkaAddress(listener).getPort());
    }

    private Map<String, Object> client(String listener) {
        Map<String, Object> client = new HashMap<>();
        client.put(
                "bootstrap.servers", "127.0.0.1:" + first.kafkaAddress(listener).getPort());
        if (listener.equals("SECURED")) {
            client.putAll(CERTIFICATE.trustSettings());
            client.put("security.protocol", "SASL_SSL");
            client.put("sasl.mechanism", "PLAIN");
            client.put("sasl.jaas.config", LOGIN + "username=app password=secret;");
        }
        return client;
    }

    @Test
    void everyNodeIsNamedByTheListenerThatTheClientCameThrough() throws Exception {
        for (String listener : List.of("INSIDE", "OUTSIDE", "SECURED")) {
            // Given
            try (Admin admin = Admin.create(client(listener))) {
                admin.createTopics(List.of(new NewTopic(listener, 2, (short) 1)))
                        .all()
                        .get(30, TimeUnit.SECONDS);
                admin.alterConsumerGroupOffsets("g", Map.of(new TopicPartition(listener, 0), new OffsetAndMetadata(0)))
                        .all()
                        .get(30, TimeUnit.SECONDS);

                // When
                List<Node> nodes = List.copyOf(admin.describeCluster().nodes().get(30, TimeUnit.SECONDS));
                TopicDescription topic = admin.describeTopics(List.of(listener))
                        .allTopicNames()
                        .get(30, TimeUnit.SECONDS)
                        .get(listener);
                Node coordinator = admin.describeConsumerGroups(List.of("g"))
                        .all()
                        .get(30, TimeUnit.SECONDS)
                        .get("g")
                        .coordinator();

                // Then
                assertThat(nodes)
                        .extracting(Node::host)
                        .containsOnly(listener.equals("SECURED") ? "localhost" : "127.0.0.1");
                assertThat(nodes).extracting(Node::port).containsExactlyInAnyOrderElementsOf(ports(listener));
                assertThat(topic.partitions())
                        .extracting(partition -> partition.leader().port())
                        .containsExactlyInAnyOrderElementsOf(ports(listener));
                assertThat(coordinator.port()).isIn(ports(listener));
            }
        }
    }
}
