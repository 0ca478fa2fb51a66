/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.kafka.server.KafkaListener;
import io.sluice.kafka.server.ListenerOptions;
import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.kafka.testing.FakePartition;
import io.sluice.kafka.testing.RawClient;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import io.sluice.security.quota.QuotaRules;
import io.sluice.security.quota.QuotaSettings;
import io.sluice.security.quota.QuotaType;
import io.sluice.security.quota.Quotas;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the handlers answer to a client that is over a quota. The clock stands still, and each request has a new connection, because the last one may be paused. */
class ThrottledApisTest {
    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final QuotaRules rules = QuotaRules.EMPTY.with(
            List.of(quota(QuotaType.MUTATION, 0.001), quota(QuotaType.PRODUCE, 1), quota(QuotaType.FETCH, 1)));
    private final Quotas quotas = new Quotas(() -> rules, QuotaSettings.of(BrokerSettings.defaults()), () -> 0, meters);
    private final FakeNode node = new FakeNode() {
        @Override
        public Quotas quotas() {
            return ThrottledApisTest.this.quotas;
        }
    };
    private FakePartition orders;
    private KafkaListener listener;

    private static QuotaChange quota(QuotaType type, double rate) {
        return new QuotaChange(new QuotaEntity(QuotaEntity.DEFAULT, null, null), type.key(), rate);
    }

    @BeforeEach
    void start() throws IOException {
        orders = new FakePartition(new TopicPartition(node.topic("orders", 1).id(), "orders", 0));
        node.lead(orders);
        node.controller = new FakeController(node);
        listener = KafkaListener.start(node, ListenerOptions.of("127.0.0.1", 0, meters));
    }

    @AfterEach
    void stop() throws IOException {
        listener.close();
        orders.close();
    }

    private <R extends ApiMessage> R call(ApiMessage request, R response, int version) throws IOException {
        try (var client = new RawClient(listener.address())) {
            return client.call(request, response, (short) version);
        }
    }

    private static CreateTopicsRequestData creation(int replicas, String... names) {
        var request = new CreateTopicsRequestData();
        for (String name : names) {
            request.topics()
                    .add(new CreatableTopic().setName(name).setNumPartitions(-1).setReplicationFactor((short)
                            replicas));
        }
        return request;
    }

    private void useUpMutations() throws IOException {
        call(creation(1, "first"), new CreateTopicsResponseData(), 7);
        assertThat(node.image.topics).containsKey("first");
    }

    @ParameterizedTest
    @CsvSource({"5, 0", "6, 89"})
    void topicsBeyondTheBurstAreCreatedOnlyForOldClients(int version, int error) throws IOException {
        var response = call(creation(1, "a", "b"), new CreateTopicsResponseData(), version);

        assertThat(response.topics().valuesList())
                .extracting(topic -> (int) topic.errorCode())
                .containsExactly(0, error);
        assertThat(node.image.topics.containsKey("b")).isEqualTo(error == 0);
        assertThat(response.throttleTimeMs()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"2, 0, 2", "3, 89, 1"})
    void partitionsAreAddedOnlyForOldClients(int version, short error, int partitions) throws IOException {
        useUpMutations();
        var request = new CreatePartitionsRequestData();
        request.topics()
                .add(new CreatePartitionsTopic().setName("orders").setCount(2).setAssignments(null));

        var response = call(request, new CreatePartitionsResponseData(), version);

        assertThat(response.results().get(0).errorCode()).isEqualTo(error);
        assertThat(node.image.topics.get("orders").partitions()).hasSize(partitions);
        assertThat(response.throttleTimeMs()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"4, 0", "5, 89"})
    void topicsAreDeletedOnlyForOldClients(int version, short error) throws IOException {
        useUpMutations();

        var response = call(
                new DeleteTopicsRequestData().setTopicNames(List.of("orders")),
                new DeleteTopicsResponseData(),
                version);

        assertThat(response.responses().find("orders").errorCode()).isEqualTo(error);
        assertThat(node.image.topics.containsKey("orders")).isEqualTo(error != 0);
        assertThat(response.throttleTimeMs()).isPositive();
    }

    @Test
    void metadataCreatesNoTopicAndDoesNotPause() throws IOException {
        useUpMutations();

        var response = call(
                new MetadataRequestData().setTopics(List.of(new MetadataRequestTopic().setName("auto"))),
                new MetadataResponseData(),
                12);

        assertThat(node.image.topics).doesNotContainKey("auto");
        assertThat(response.throttleTimeMs()).isZero();
    }

    @Test
    void refusedAndValidatedTopicsCostNothing() throws IOException {
        call(creation(9, "refused"), new CreateTopicsResponseData(), 7);
        call(creation(1, "validated").setValidateOnly(true), new CreateTopicsResponseData(), 7);

        call(creation(1, "next"), new CreateTopicsResponseData(), 7);

        assertThat(node.image.topics).containsOnlyKeys("orders", "next");
    }

    @Test
    void aProducerIsServedAndPaused() throws IOException {
        var request = new ProduceRequestData().setAcks((short) 1);
        request.topicData()
                .add(new TopicProduceData()
                        .setName("orders")
                        .setPartitionData(List.of(new PartitionProduceData().setRecords(Batches.ofSize(1000)))));

        var response = call(request, new ProduceResponseData(), 9);

        assertThat(response.responses()
                        .iterator()
                        .next()
                        .partitionResponses()
                        .get(0)
                        .errorCode())
                .isZero();
        assertThat(response.throttleTimeMs()).isPositive();
    }

    @Test
    void aConsumerGetsOneBatchAndThenEmptyResponses() throws IOException {
        orders.appendNow(Batches.ofSize(1000));
        orders.appendNow(Batches.ofSize(1000));
        var partition = new FetchRequestData.FetchPartition().setPartitionMaxBytes(1 << 20);
        var request = new FetchRequestData()
                .setSessionEpoch(0)
                .setTopics(List.of(new FetchTopic().setTopic("orders").setPartitions(List.of(partition))));

        var first = call(request, new FetchResponseData(), 12);
        var full = call(request, new FetchResponseData(), 12);
        var incremental = call(request.setSessionId(first.sessionId()).setSessionEpoch(1), new FetchResponseData(), 12);

        assertThat(first.responses().get(0).partitions().get(0).records().sizeInBytes())
                .isEqualTo(Batches.ofSize(1000).sizeInBytes());
        assertThat(List.of(full, incremental))
                .allMatch(response ->
                        response.errorCode() == 0 && response.responses().isEmpty());
        assertThat(List.of(full, incremental))
                .extracting(FetchResponseData::sessionId)
                .containsExactly(0, first.sessionId());
        assertThat(List.of(first, full, incremental)).allMatch(response -> response.throttleTimeMs() > 0);
    }
}
