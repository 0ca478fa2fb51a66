/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import io.sluice.kafka.testing.RawClient;
import io.sluice.security.audit.RefusalLog;
import io.sluice.testing.LogLines;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Broker settings that are changed on a running node count at once. Each test changes other settings. */
@Timeout(180)
class ChangedBrokerSettingsIT {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final ConfigResource BROKER = new ConfigResource(ConfigResource.Type.BROKER, "1");

    @TempDir
    private static Path folder;

    private static Cluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() throws Exception {
        Map<String, String> settings = Map.of(
                "producer.id.expiration.check.interval.ms", "50", "log.cleaner.max.compaction.lag.ms", "1000000");
        cluster = Cluster.start(folder, 1, id -> settings);
        admin = cluster.admin();
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    private static void alter(ConfigResource resource, OpType operation, String key, String value) throws Exception {
        admin.incrementalAlterConfigs(
                        Map.of(resource, List.of(new AlterConfigOp(new ConfigEntry(key, value), operation))))
                .all()
                .get();
    }

    private static String value(ConfigResource resource, String key) throws Exception {
        return admin.describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(key)
                .value();
    }

    private static ConfigResource create(String name, Map<String, String> configs) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 1).configs(configs)))
                .all()
                .get();
        return new ConfigResource(ConfigResource.Type.TOPIC, name);
    }

    @Test
    void settingsThatCannotTakeEffectAreAcceptedAndLoggedOnce() throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            create("in-vain-too", Map.of("preallocate", "false"));
            ConfigResource topic = create("in-vain", Map.of("min.insync.replicas", "2"));
            alter(topic, OpType.SET, "min.insync.replicas", "3");
            alter(topic, OpType.SET, "preallocate", "true");
            alter(BROKER, OpType.SET, "num.io.threads", "9");

            assertThat(log.containing("Accepting a setting"))
                    .containsExactly(
                            "Accepting a setting of the topic in-vain: min.insync.replicas: a value above the number of replicas, 1, has no effect",
                            "Accepting a setting of the topic in-vain: preallocate: has no effect in Sluice",
                            "Accepting a setting of the brokers: num.io.threads: has no effect in Sluice");
        }
    }

    private static List<ProducerState> producers(TopicPartition partition) throws Exception {
        return admin.describeProducers(List.of(partition))
                .partitionResult(partition)
                .get()
                .activeProducers();
    }

    private static void writeWithANewProducer(String topic) throws Exception {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "key", "value")).get();
        }
    }

    @Test
    void aShorterExpirationMakesPartitionsForgetSilentProducers() throws Exception {
        // Given
        create("silent", Map.of());
        TopicPartition partition = new TopicPartition("silent", 0);
        writeWithANewProducer("silent");
        assertThat(producers(partition)).hasSize(1);

        // When
        alter(ALL_BROKERS, OpType.SET, "producer.id.expiration.ms", "1");

        // Then
        await().untilAsserted(() -> assertThat(producers(partition)).isEmpty());

        // The change itself made the partition look. Only the periodic check finds a later producer.
        writeWithANewProducer("silent");
        await().untilAsserted(() -> assertThat(producers(partition)).isEmpty());
    }

    @Test
    void theCompactionLagsOfATopicAreComparedWithTheChangedDefault() throws Exception {
        // When
        alter(ALL_BROKERS, OpType.SET, "log.cleaner.max.compaction.lag.ms", "3000000");

        // Then
        ConfigResource topic = create("lagging", Map.of("min.compaction.lag.ms", "2000000"));
        alter(topic, OpType.SET, "min.compaction.lag.ms", "2500000");
        assertThatThrownBy(() -> alter(topic, OpType.SET, "min.compaction.lag.ms", "4000000"))
                .hasMessageContaining("must not be larger than max.compaction.lag.ms=3000000");
    }

    private static boolean admitsANewConnection() {
        try (RawClient client = new RawClient(cluster.member(1).listener().address())) {
            client.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 0);
            return true;
        } catch (IOException closed) {
            return false;
        }
    }

    @Test
    void aLimitOfConnectionsAppliesUntilItIsDeleted() throws Exception {
        alter(BROKER, OpType.SET, "max.connections.per.ip", "1");
        try {
            await().until(() -> !admitsANewConnection());
        } finally {
            alter(BROKER, OpType.DELETE, "max.connections.per.ip", null);
        }
        await().until(ChangedBrokerSettingsIT::admitsANewConnection);
    }

    @ParameterizedTest
    @CsvSource({
        "max.connections, '', false",
        "listener.name.plaintext.max.connections, '', false",
        "max.connections.per.ip, '', false",
        "max.connections.per.ip, 'host.invalid:5,127.0.0.1:0', false",
        "max.connections.per.ip, 127.0.0.1:5, true"
    })
    void aLimitOfZeroIsAcceptedOnlyIfSomebodyCanStillConnect(String key, String overrides, boolean accepted) {
        List<AlterConfigOp> ops = List.of(
                new AlterConfigOp(new ConfigEntry(key, "0"), OpType.SET),
                new AlterConfigOp(new ConfigEntry("max.connections.per.ip.overrides", overrides), OpType.SET));

        Throwable refusal = catchThrowable(() -> admin.incrementalAlterConfigs(
                        Map.of(ALL_BROKERS, ops), new AlterConfigsOptions().validateOnly(true))
                .all()
                .get());

        if (accepted) {
            assertThat(refusal).isNull();
        } else {
            assertThat(refusal).hasMessageContaining("would admit no connection");
        }
    }

    @Test
    void listsAreChangedFromTheChangedDefault() throws Exception {
        // Given
        ConfigResource topic = create("listed", Map.of());
        alter(ALL_BROKERS, OpType.SET, "log.cleanup.policy", "compact");

        // When
        alter(topic, OpType.SUBTRACT, "cleanup.policy", "delete");
        alter(BROKER, OpType.APPEND, "log.cleanup.policy", "delete");

        // Then
        assertThat(value(topic, "cleanup.policy")).isEqualTo("compact");
        assertThat(value(BROKER, "log.cleanup.policy")).isEqualTo("compact,delete");
    }
}
