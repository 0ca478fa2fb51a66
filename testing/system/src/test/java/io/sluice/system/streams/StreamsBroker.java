/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.system.broker.Broker;
import io.sluice.system.broker.JvmOptions;
import io.sluice.system.broker.SluiceProcess;
import io.sluice.testing.NodeSettings;
import io.sluice.testing.ReservedPorts;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringSerializer;

/** A broker with quick heartbeats, and the tests' own clients. Only those who use {@link #login()} need rights. */
final class StreamsBroker implements AutoCloseable {
    private static final long RESTORE_JUMP = 100_000_000_000_000L;

    final Admin admin;

    private final Path folder;
    private final String loginAddress = "127.0.0.1:" + ReservedPorts.next();
    private final Broker broker;
    private final KafkaProducer<String, String> producer;

    StreamsBroker(Path folder) throws IOException {
        this(folder, unchanged -> {});
    }

    StreamsBroker(Path folder, Consumer<SluiceProcess.Builder> changes) throws IOException {
        this.folder = Files.createDirectories(folder);
        Path config = Files.writeString(
                folder.resolve("broker.properties"), """
                listeners=PLAINTEXT://127.0.0.1:%d,SASL_PLAINTEXT://%s
                sasl.enabled.mechanisms=PLAIN
                sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_app="secret";
                authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
                super.users=User:ANONYMOUS
                sluice.http.listen=127.0.0.1:0
                sluice.http.authentication=none
                group.streams.initial.rebalance.delay.ms=0
                group.streams.heartbeat.interval.ms=200
                group.streams.min.heartbeat.interval.ms=200
                group.streams.min.session.timeout.ms=500
                group.streams.session.timeout.ms=600000
                group.streams.max.session.timeout.ms=600000
                """.formatted(ReservedPorts.next(), loginAddress));
        var sluice = SluiceProcess.in(folder.resolve("data")).config(config).javaOptions(JvmOptions.SLUICE);
        NodeSettings.of(Map.of()).forEach(sluice::set);
        changes.accept(sluice);
        broker = Broker.any(sluice);
        Map<String, Object> client = Map.of("bootstrap.servers", bootstrap(), "linger.ms", 0);
        admin = Admin.create(client);
        producer = new KafkaProducer<>(client, new StringSerializer(), new StringSerializer());
    }

    static <T> T get(KafkaFuture<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    String bootstrap() {
        return broker.bootstrap();
    }

    /** The settings of a client that has only the rights from {@link #allow}. */
    Map<String, String> login() {
        return Map.of(
                "bootstrap.servers",
                loginAddress,
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.plain.PlainLoginModule required username=app password=secret;");
    }

    void allow(ResourceType type, String prefix, AclOperation... operations) {
        var resources = new ResourcePattern(type, prefix, PatternType.PREFIXED);
        List<AclBinding> rights = Stream.of(operations)
                .map(operation -> new AccessControlEntry("User:app", "*", operation, AclPermissionType.ALLOW))
                .map(entry -> new AclBinding(resources, entry))
                .toList();
        get(admin.createAcls(rights).all());
    }

    /** The settings of a new instance, which has no local state. */
    Properties settings(String application, Map<String, String> changes) {
        var settings = new Properties();
        settings.put("bootstrap.servers", bootstrap());
        settings.put("application.id", application);
        settings.put("group.protocol", "streams");
        settings.put("state.dir", folder.resolve("state-" + UUID.randomUUID()).toString());
        settings.put("default.key.serde", Serdes.StringSerde.class.getName());
        settings.put("default.value.serde", Serdes.StringSerde.class.getName());
        settings.put("commit.interval.ms", "100");
        settings.put("fetch.max.wait.ms", "50");
        settings.put("poll.ms", "20");
        settings.putAll(changes);
        return settings;
    }

    /** Writes settings into a new file, and returns its path. */
    String save(Map<?, ?> settings) throws IOException {
        var properties = new Properties();
        properties.putAll(settings);
        Path file = Files.createTempFile(folder, "client", ".properties");
        try (Writer out = Files.newBufferedWriter(file)) {
            properties.store(out, null);
        }
        return file.toString();
    }

    void createTopic(String topic, int partitions) {
        get(admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all());
    }

    void write(ProducerRecord<String, String> record) throws Exception {
        producer.send(record).get();
    }

    List<String> internalTopics(String application) {
        return get(admin.listTopics().names()).stream()
                .filter(topic -> topic.startsWith(application + "-"))
                .toList();
    }

    void configure(String group, String key, int value) {
        var change = new AlterConfigOp(new ConfigEntry(key, Integer.toString(value)), AlterConfigOp.OpType.SET);
        var resource = new ConfigResource(ConfigResource.Type.GROUP, group);
        get(admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all());
    }

    StreamsGroupDescription describe(String group) {
        return get(admin.describeStreamsGroups(List.of(group)).all()).get(group);
    }

    void awaitGroup(String group, GroupType type, GroupState state) {
        await().untilAsserted(() -> assertThat(get(admin.listGroups().all()))
                .filteredOn(listed -> listed.groupId().equals(group))
                .singleElement()
                .returns(Optional.of(type), GroupListing::type)
                .returns(Optional.of(state), GroupListing::groupState));
    }

    /** The committed offsets in a topic, by partition, without the jump of a restore. */
    Map<Integer, Long> offsets(String group, String topic) {
        return get(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata()).entrySet().stream()
                .filter(entry -> entry.getKey().topic().equals(topic))
                .collect(Collectors.toMap(
                        entry -> entry.getKey().partition(),
                        entry -> entry.getValue().offset() % RESTORE_JUMP));
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        admin.close(Duration.ZERO);
        broker.close();
    }
}
