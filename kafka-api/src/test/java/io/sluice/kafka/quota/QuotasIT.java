/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Cluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterClientQuotasOptions;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ThrottlingQuotaExceededException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaAlteration.Op;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kafka's own clients set quotas on a real node and run into them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 2, unit = TimeUnit.MINUTES)
class QuotasIT {
    private static final String PRODUCE = "producer_byte_rate";
    private static final String CONNECT = "connection_creation_rate";
    private Cluster cluster;
    private Admin admin;

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        cluster = Cluster.start(directory, 1, id -> Map.of("log.dirs", directory.toString()));
        admin = Admin.create(client("admin"));
    }

    @AfterEach
    void removeQuotas() throws Exception {
        for (var entry : describe(ClientQuotaFilter.all()).entrySet()) {
            for (String key : entry.getValue().keySet()) {
                alter(change(entry.getKey(), key, null));
            }
        }
        assertThat(describe(ClientQuotaFilter.all())).isEmpty();
    }

    @AfterAll
    void stop() throws Exception {
        admin.close();
        cluster.close();
    }

    @Test
    void filtersSelectByNameByDefaultAndByType() throws Exception {
        var ann = entity("user", "ann");
        var anyone = entity("user", null);
        var app = new ClientQuotaEntity(Map.of("user", "ann", "client-id", "app"));
        alter(
                change(ann, PRODUCE, 1.0),
                change(anyone, PRODUCE, 2.0),
                change(app, PRODUCE, 3.0),
                change(entity("ip", "::1"), CONNECT, 4.0));

        var named = List.of(ClientQuotaFilterComponent.ofEntity("user", "ann"));
        assertThat(describe(ClientQuotaFilter.contains(named))).containsOnlyKeys(ann, app);
        assertThat(describe(ClientQuotaFilter.containsOnly(named))).isEqualTo(Map.of(ann, Map.of(PRODUCE, 1.0)));
        assertThat(describe(ClientQuotaFilterComponent.ofDefaultEntity("user"))).containsOnlyKeys(anyone);
        assertThat(describe(ClientQuotaFilterComponent.ofEntityType("user"))).containsOnlyKeys(ann, anyone, app);
        assertThat(describe(ClientQuotaFilterComponent.ofEntity("ip", "0::1")))
                .containsOnlyKeys(entity("ip", "0:0:0:0:0:0:0:1"));
        assertThatThrownBy(() -> describe(ClientQuotaFilterComponent.ofEntityType("team")))
                .hasCauseInstanceOf(UnsupportedVersionException.class);
    }

    @Test
    void invalidEntitiesAreRefusedAndTheOthersAreChanged() throws Exception {
        var good = change(entity("user", "good"), PRODUCE, 1.0);
        var bad = List.of(
                change(entity("user", "zero"), PRODUCE, 0.0),
                change(entity("user", "nan"), PRODUCE, Double.NaN),
                change(entity("user", "half"), PRODUCE, 1.5),
                change(entity("user", "key"), CONNECT, 1.0),
                change(entity("user", ""), PRODUCE, 1.0),
                change(entity("team", "a"), PRODUCE, 1.0),
                change(entity("ip", "localhost"), CONNECT, 1.0),
                change(new ClientQuotaEntity(Map.of("ip", "::1", "user", "a")), CONNECT, 1.0),
                change(entity("user", "twice"), PRODUCE, 1.0),
                change(entity("user", "twice"), PRODUCE, 2.0),
                new ClientQuotaAlteration(entity("user", "ops"), List.of(new Op(PRODUCE, 1.0), new Op(PRODUCE, 2.0))));

        var results = admin.alterClientQuotas(
                        Stream.concat(bad.stream(), Stream.of(good)).toList())
                .values();

        assertThat(bad)
                .allSatisfy(change -> assertThatThrownBy(
                                () -> results.get(change.entity()).get())
                        .hasCauseInstanceOf(InvalidRequestException.class));
        assertThat(describe(ClientQuotaFilter.all())).containsOnlyKeys(good.entity());
    }

    @Test
    void validatingChangesNothing() throws Exception {
        admin.alterClientQuotas(
                        List.of(change(entity("user", "ann"), PRODUCE, 1.0)),
                        new AlterClientQuotasOptions().validateOnly(true))
                .all()
                .get();

        assertThat(describe(ClientQuotaFilter.all())).isEmpty();
    }

    @Test
    void onlyTheProducerOverItsRateIsThrottled() throws Exception {
        cluster.topic("written", 1, 1);
        // The response tells what is left of the pause, so the pause must outlast a slow append.
        alter(change(entity("client-id", "writer"), PRODUCE, 100.0));

        assertThat(produce("writer", "written")).isPositive();
        assertThat(produce("other", "written")).isZero();
    }

    @Test
    void aConsumerOverItsRateIsThrottledAndStillGetsALargeRecord() throws Exception {
        produce("other", "read");
        alter(change(entity("client-id", "reader"), "consumer_byte_rate", 1000.0));
        try (var consumer =
                new KafkaConsumer<>(client("reader"), new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(List.of(new TopicPartition("read", 0)));
            consumer.seekToBeginning(List.of());

            await().pollInSameThread()
                    .until(() -> consumer.poll(Duration.ofMillis(100)).count() == 1);

            assertThat(metric(consumer.metrics(), "fetch-throttle-time-max")).isPositive();
        }
    }

    @Test
    void topicsBeyondTheBurstAreRefused() throws Exception {
        alter(change(entity("client-id", "creator"), "controller_mutation_rate", 0.01));
        try (Admin creator = Admin.create(client("creator"))) {
            var options = new CreateTopicsOptions().retryOnQuotaViolation(false);
            creator.createTopics(List.of(new NewTopic("first", 3, (short) 1)), options)
                    .all()
                    .get();

            var second = creator.createTopics(List.of(new NewTopic("second", 1, (short) 1)), options);

            assertThatThrownBy(() -> second.all().get()).hasCauseInstanceOf(ThrottlingQuotaExceededException.class);
            assertThat(admin.listTopics().names().get()).contains("first").doesNotContain("second");
        }
    }

    /** Writes 12,000 bytes, and returns the longest pause that the client was told. */
    private double produce(String clientId, String topic) throws Exception {
        try (var producer =
                new KafkaProducer<>(client(clientId), new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(topic, 0, null, new byte[12_000]))
                    .get();
            return metric(producer.metrics(), "produce-throttle-time-max");
        }
    }

    private static double metric(Map<MetricName, ? extends Metric> metrics, String name) {
        return (double) metrics.values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .findFirst()
                .orElseThrow()
                .metricValue();
    }

    private Map<String, Object> client(String id) {
        return Map.of("bootstrap.servers", cluster.bootstrap(), "client.id", id);
    }

    private static ClientQuotaEntity entity(String type, String name) {
        return new ClientQuotaEntity(Collections.singletonMap(type, name));
    }

    private static ClientQuotaAlteration change(ClientQuotaEntity entity, String key, Double value) {
        return new ClientQuotaAlteration(entity, List.of(new Op(key, value)));
    }

    private void alter(ClientQuotaAlteration... changes) throws Exception {
        admin.alterClientQuotas(List.of(changes)).all().get();
    }

    private Map<ClientQuotaEntity, Map<String, Double>> describe(ClientQuotaFilterComponent component)
            throws Exception {
        return describe(ClientQuotaFilter.contains(List.of(component)));
    }

    private Map<ClientQuotaEntity, Map<String, Double>> describe(ClientQuotaFilter filter) throws Exception {
        return admin.describeClientQuotas(filter).entities().get();
    }
}
