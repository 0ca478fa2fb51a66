/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.channel.epoll.Epoll;
import io.sluice.actors.partition.TopicPartition;
import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.FakeImage;
import io.sluice.kafka.testing.FakeNode;
import io.sluice.kafka.testing.FakePartition;
import io.sluice.kafka.testing.RawClient;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.ErrorCode;
import io.sluice.settings.BrokerSettings;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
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
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which thread handles a request, and what a connection does while a worker has its request. */
class WorkersTest {
    private static final String NETWORK = "sluice-kafka-io";
    private static final String WORKER = "sluice-kafka-worker";
    private static final short VERSION = 12;
    private static final int MANY = 20_000;

    /** The pools whose threads have read the metadata. */
    private final Set<String> pools = ConcurrentHashMap.newKeySet();

    /** Workers that read the metadata wait for it. */
    private volatile CompletableFuture<Void> gate = CompletableFuture.completedFuture(null);

    private volatile boolean broken;

    private final SimpleMeterRegistry meters = new SimpleMeterRegistry();
    private final FakeNode node = new FakeNode() {
        @Override
        public FakeImage metadata() {
            String pool = Thread.currentThread().getName().replaceAll("-\\d+", "");
            pools.add(pool);
            if (broken) {
                throw new LinkageError("planned");
            }
            if (pool.equals(WORKER)) {
                gate.join();
            }
            return super.metadata();
        }
    };

    private FakePartition orders;
    private KafkaListener listener;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        orders = new FakePartition(new TopicPartition(node.topic("orders", 1).id(), "orders", 0));
        node.lead(orders);
        node.settings =
                BrokerSettings.parse(Map.of("num.network.threads", "1", "listeners", "PLAINTEXT://127.0.0.1:0"));
        listener = KafkaListener.start(node, ListenerOptions.of(node.settings, meters));
        client = new RawClient(listener.address());
        // Admitting the connection reads the metadata too.
        client.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 0);
        pools.clear();
    }

    @AfterEach
    void stop() throws IOException {
        gate.complete(null);
        client.close();
        listener.close();
        assertThat(orders.openSlices).hasValue(0);
        assertThat(metric("request.memory.used")).isZero();
        orders.close();
    }

    private double metric(String name) {
        return meters.get("sluice.kafka." + name)
                .meter()
                .measure()
                .iterator()
                .next()
                .getValue();
    }

    private static <T> List<T> list(int count, IntFunction<T> element) {
        return IntStream.range(0, count).mapToObj(element).toList();
    }

    private static MetadataRequestData metadata(int topics) {
        return new MetadataRequestData()
                .setAllowAutoTopicCreation(false)
                .setTopics(list(topics, i -> new MetadataRequestTopic().setName("t" + i)));
    }

    private static ListOffsetsRequestData listOffsets(int partitions) {
        var topic = new ListOffsetsTopic()
                .setName("orders")
                .setPartitions(list(partitions, i -> new ListOffsetsPartition().setPartitionIndex(i)));
        return new ListOffsetsRequestData().setTopics(List.of(topic));
    }

    /** Only the last of the partitions exists, and has a record. */
    private static ProduceRequestData produce(int partitions, int bytes) {
        var topic = new TopicProduceData().setName("orders");
        for (int i = partitions - 1; i >= 0; i--) {
            topic.partitionData()
                    .add(new PartitionProduceData().setIndex(i).setRecords(i == 0 ? Batches.ofSize(bytes) : null));
        }
        var request = new ProduceRequestData().setAcks((short) 1).setTimeoutMs(90_000);
        request.topicData().add(topic);
        return request;
    }

    private static FetchRequestData fetch(int partitions) {
        var topic = new FetchTopic()
                .setTopic("orders")
                .setPartitions(list(
                        partitions, i -> new FetchPartition().setPartition(i).setPartitionMaxBytes(1 << 20)));
        return new FetchRequestData().setSessionEpoch(0).setMinBytes(1).setTopics(List.of(topic));
    }

    private static Arguments on(String pool, String name, ApiMessage request, int version) {
        return Arguments.of(Named.of(name, request), (short) version, pool);
    }

    static Stream<Arguments> requests() {
        return Stream.of(
                on(WORKER, "Metadata of many topics", metadata(MANY), 4),
                on(WORKER, "Metadata of all topics", new MetadataRequestData().setTopics(null), 4),
                on(WORKER, "ListOffsets of many partitions", listOffsets(MANY), 7),
                on(NETWORK, "ListOffsets of a few", listOffsets(10), 7),
                on(WORKER, "Produce to many partitions", produce(MANY, 10), 7),
                on(WORKER, "flexible Produce to many partitions", produce(MANY, 10), 13),
                on(NETWORK, "Produce of many bytes", produce(100, 500_000), 7),
                on(NETWORK, "flexible Produce of many bytes", produce(100, 500_000), 13),
                on(WORKER, "Fetch of many partitions", fetch(MANY), VERSION),
                on(NETWORK, "Fetch of some", fetch(1_000), VERSION));
    }

    @ParameterizedTest
    @MethodSource("requests")
    void onlyQuickRequestsStayOnTheNetworkThread(ApiMessage request, short version, String pool) throws IOException {
        client.call(request, ApiMessageType.fromApiKey(request.apiKey()).newResponse(), version);

        assertThat(pools).containsExactly(pool);
    }

    @ParameterizedTest
    @ValueSource(shorts = {7, 12, 17})
    void aSmallFetchOfALargeSessionGoesToAWorker(short version) throws IOException {
        int session = client.call(fetch(MANY), new FetchResponseData(), version).sessionId();
        pools.clear();

        var response = client.call(fetch(0).setSessionId(session).setSessionEpoch(1), new FetchResponseData(), version);

        assertThat(response.errorCode()).isZero();
        assertThat(pools).containsExactly(WORKER);
    }

    @Test
    void aLargeFetchWaitsForRecordsOnItsWorker() throws IOException {
        int id = client.send(fetch(MANY).setMaxWaitMs(600_000), VERSION);
        await().until(() -> metric("fetch.waiting") == 1);

        orders.appendNow(Batches.ofSize(100_000));

        var response = client.receive(new FetchResponseData(), VERSION, id);
        assertThat(response.responses().get(0).partitions().get(0).records().sizeInBytes())
                .isGreaterThan(100_000);
        assertThat(pools).containsExactly(WORKER);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, MANY})
    void anErrorInAWaitingFetchClosesItsConnection(int partitions) throws IOException {
        int id = client.send(fetch(partitions).setMaxWaitMs(600_000), VERSION);
        await().until(() -> metric("fetch.waiting") == 1);
        broken = true;

        orders.appendNow(Batches.ofSize(10));

        assertThatThrownBy(() -> client.receive(new FetchResponseData(), VERSION, id))
                .isInstanceOf(EOFException.class);
        await().until(() -> metric("fetch.waiting") == 0);
    }

    @Test
    void aLargeFetchStopsWaitingWhenItsClientHasGone() throws IOException {
        client.send(fetch(MANY).setMaxWaitMs(600_000), VERSION);
        await().until(() -> metric("fetch.waiting") == 1);

        client.close();

        await().until(() -> metric("fetch.waiting") == 0 && metric("request.memory.used") == 0);
    }

    @Test
    void aLargeFetchMayNotEnlargeASessionThatWaitsOnANetworkThread() throws IOException {
        int session = client.call(fetch(1), new FetchResponseData(), VERSION).sessionId();
        client.send(fetch(0).setSessionId(session).setSessionEpoch(1).setMaxWaitMs(600_000), VERSION);
        await().until(() -> metric("fetch.waiting") == 1);

        try (RawClient other = new RawClient(listener.address())) {
            var request = fetch(MANY).setSessionId(session).setSessionEpoch(2);

            assertThat(other.call(request, new FetchResponseData(), VERSION).errorCode())
                    .isEqualTo(ErrorCode.INVALID_FETCH_SESSION_EPOCH.code());
        }
    }

    @Test
    void aSlowRequestHoldsUpOnlyTheRequestsBehindIt() throws IOException {
        gate = new CompletableFuture<>();
        int slow = client.send(metadata(1), VERSION);
        int behind = client.send(produce(1, 10), VERSION);
        await().until(() -> pools.contains(WORKER));

        try (RawClient other = new RawClient(listener.address())) {
            assertThat(offset(other, other.send(produce(1, 10), VERSION))).isZero();
        }

        gate.complete(null);
        client.receive(new MetadataResponseData(), VERSION, slow);
        assertThat(offset(client, behind)).isOne();
    }

    private static long offset(RawClient from, int id) throws IOException {
        var response = from.receive(new ProduceResponseData(), VERSION, id);
        return response.responses()
                .iterator()
                .next()
                .partitionResponses()
                .get(0)
                .baseOffset();
    }

    @Test
    void recordsWithoutAcksAreWrittenAlthoughTheirClientLeavesWhileAWorkerIsBusy() throws IOException {
        sendThreeRecordsBehindBusyWorkers();
        client.socket().shutdownOutput();
        if (Epoll.isAvailable()) {
            // Only epoll notices the end of a connection that is not read.
            assertThat(client.isClosedByBroker()).isTrue();
        }

        gate.complete(null);

        await().until(() -> orders.view().logEndOffset() == 3);
    }

    @Test
    void recordsWithoutAcksAreWrittenAlthoughTheirConnectionIsResetWhileAWorkerIsBusy() throws IOException {
        sendThreeRecordsBehindBusyWorkers();
        await().until(() -> pools.contains(WORKER));
        client.socket().setSoLinger(true, 0);
        client.close();

        gate.complete(null);

        await().until(() -> orders.view().logEndOffset() == 3);
    }

    private void sendThreeRecordsBehindBusyWorkers() throws IOException {
        gate = new CompletableFuture<>();
        ByteBuffer requests = ByteBuffer.allocate(1_000);
        for (int i = 0; i < 3; i++) {
            requests.put(RawClient.frame(metadata(1), VERSION, 1, "c"));
            requests.put(RawClient.frame(produce(1, 10).setAcks((short) 0), VERSION, 2, "c"));
        }
        client.sendBytes(requests.flip());
    }

    @Test
    void aRequestBeyondTheElementLimitClosesItsConnection() throws IOException {
        var groups = Collections.nCopies(WireReader.ELEMENTS_MAX + 1, "g");

        client.send(new DescribeGroupsRequestData().setGroups(groups), (short) 5);

        assertThat(client.isClosedByBroker()).isTrue();
        assertThat(metric("requests.malformed")).isOne();
    }
}
