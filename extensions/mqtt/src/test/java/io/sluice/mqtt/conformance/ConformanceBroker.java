/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.conformance;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.sluice.kafka.testing.Cluster;
import io.sluice.mqtt.route.RefusedMessages;
import io.sluice.mqtt.server.MqttProtocol;
import io.sluice.mqtt.service.MqttService;
import io.sluice.queues.share.ShareGroups;
import io.sluice.settings.SecuritySettings;
import io.sluice.testing.node.TestNodes;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The broker of the conformance tests. With {@code -Dsluice.mqtt.test.port}, they talk to another one on this machine, to check the tests. */
final class ConformanceBroker implements AutoCloseable {
    /** The first level of MQTT topics, and the topic that it is routed to. This one refuses records above 1,000 bytes. */
    static final String SMALL = "small";
    /** Tests count its records. */
    static final String COUNTED = "counted";
    /** Has three partitions. */
    static final String SPREAD = "spread";
    /** For shared subscriptions. */
    static final String JOBS = "jobs";

    /** A first level under which nobody may publish or subscribe. */
    static final String DENIED = "denied";

    /** Nobody may publish to this topic either. */
    static final String DENIED_BRIDGE_STATE = "$SYS/broker/connection/denied/state";

    private static final Integer OTHER_PORT = Integer.getInteger("sluice.mqtt.test.port");

    private final Cluster broker;
    private final Admin admin;

    ConformanceBroker(Path data, Map<String, String> settings) throws IOException {
        if (OTHER_PORT != null) {
            broker = null;
            admin = null;
            return;
        }
        broker = start(data, settings);
        admin = broker.admin();
    }

    /** A node that serves Kafka's protocol and MQTT. */
    static Cluster start(Path data, Map<String, String> settings) throws IOException {
        return cluster(data, settings).start();
    }

    static Cluster cluster(Path data, Map<String, String> settings) {
        Map<String, String> all = new HashMap<>(settings);
        all.put("sluice.mqtt.listen", "127.0.0.1:0");
        return new Cluster(data, 1, id -> all)
                .withNodes(options -> options.withServices(List.of(ShareGroups.SERVICE, MqttService.SERVICE)))
                .with(nodes -> nodes.serving((node, meters) -> TestNodes.Servers.of(node, MqttProtocol.ports(meters))));
    }

    static ConformanceBroker withRoutes(Path data) throws Exception {
        ConformanceBroker started = new ConformanceBroker(
                data,
                Map.of(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                        "allow.everyone.if.no.acl.found",
                        "true",
                        "sluice.mqtt.routes",
                        Stream.of(SMALL, COUNTED, SPREAD, JOBS)
                                .map(name -> name + "/#=" + name)
                                .collect(Collectors.joining(","))));
        if (started.admin != null) {
            started.admin
                    .createTopics(List.of(
                            new NewTopic(SMALL, 1, (short) 1).configs(Map.of("max.message.bytes", "1000")),
                            new NewTopic(COUNTED, 1, (short) 1),
                            new NewTopic(SPREAD, 3, (short) 1)))
                    .all()
                    .get();
            started.admin
                    .createAcls(Stream.of(DENIED + "/#", DENIED_BRIDGE_STATE)
                            .map(name -> new AclBinding(
                                    new ResourcePattern(ResourceType.TOPIC, "mqtt:" + name, PatternType.LITERAL),
                                    new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY)))
                            .toList())
                    .all()
                    .get();
        }
        return started;
    }

    InetSocketAddress address() {
        int port = broker == null
                ? OTHER_PORT
                : broker.member(1).address(SecuritySettings.MQTT).getPort();
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), port);
    }

    /** The committed records of {@link #COUNTED}, as a Kafka client sees them. */
    long counted() throws Exception {
        assumeTrue(admin != null, "only Sluice has a log");
        TopicPartition partition = new TopicPartition(COUNTED, 0);
        return admin.listOffsets(Map.of(partition, OffsetSpec.latest()))
                .partitionResult(partition)
                .get()
                .offset();
    }

    /** Waits for the refused message of an MQTT topic. */
    ConsumerRecord<String, byte[]> refused(String mqttTopic) {
        assumeTrue(admin != null, "only Sluice keeps refused messages");
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                broker.bootstrap(),
                "auto.offset.reset",
                "earliest",
                "allow.auto.create.topics",
                false);
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition(RefusedMessages.TOPIC, 0)));
            return await().pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(
                            () -> StreamSupport.stream(
                                            consumer.poll(Duration.ofMillis(100))
                                                    .spliterator(),
                                            false)
                                    .filter(record -> record.key().equals(mqttTopic))
                                    .findFirst(),
                            Optional::isPresent)
                    .orElseThrow();
        }
    }

    @Override
    public void close() {
        if (broker != null) {
            admin.close();
            broker.close();
        }
    }
}
