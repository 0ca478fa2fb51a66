/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.Broker;
import io.sluice.kafka.testing.FakePartition;
import io.sluice.kafka.testing.RawClient;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;

/** A broker whose partitions hold what the test gives them, and a client that fetches from it. */
@Timeout(value = 300, unit = TimeUnit.SECONDS)
abstract class FetchRig {
    static final short BY_NAME = 12;
    static final short BY_ID = 17;

    Broker broker;
    RawClient client;
    List<FakePartition> partitions;

    BrokerSettings settings() {
        return BrokerSettings.defaults();
    }

    Broker newBroker() throws IOException {
        return new Broker(settings());
    }

    @BeforeEach
    void start() throws Exception {
        broker = newBroker();
        partitions = broker.topic("orders", 4);
        client = broker.client();
    }

    @AfterEach
    void stop() throws Exception {
        client.close();
        for (FakePartition partition : partitions) {
            Awaitility.await()
                    .untilAsserted(() -> assertThat(partition.openSlices)
                            .as("slices not released")
                            .hasValue(0));
        }
        broker.close();
    }

    static Stream<Short> versions() {
        return IntStream.rangeClosed(4, 18).mapToObj(version -> (short) version);
    }

    static void append(FakePartition partition, MemoryRecords records) {
        partition.appendNow(records);
    }

    FetchRequestData request(short version, int sessionId, int epoch, long[]... partitionsAndOffsets) {
        FetchRequestData request = new FetchRequestData()
                .setMaxWaitMs(0)
                .setMinBytes(1)
                .setMaxBytes(50 << 20)
                .setSessionId(sessionId)
                .setSessionEpoch(epoch);
        FetchTopic topic = new FetchTopic();
        name(topic, version);
        for (long[] asked : partitionsAndOffsets) {
            topic.partitions()
                    .add(new FetchRequestData.FetchPartition()
                            .setPartition((int) asked[0])
                            .setFetchOffset(asked[1])
                            .setPartitionMaxBytes(1 << 20));
        }
        if (partitionsAndOffsets.length > 0) {
            request.topics().add(topic);
        }
        return request;
    }

    void name(FetchTopic topic, short version) {
        if (version >= 13) {
            topic.setTopicId(topicId());
        } else {
            topic.setTopic("orders");
        }
    }

    Uuid topicId() {
        UUID id = partitions.get(0).partition().topicId();
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    FetchResponseData fetch(FetchRequestData request, short version) throws Exception {
        return client.call(request, new FetchResponseData(), version);
    }

    static List<PartitionData> all(FetchResponseData response) {
        List<PartitionData> all = new ArrayList<>();
        response.responses().forEach(topic -> all.addAll(topic.partitions()));
        return all;
    }

    static List<String> values(PartitionData partition) {
        List<String> values = new ArrayList<>();
        for (Record record : ((MemoryRecords) partition.records()).records()) {
            byte[] bytes = new byte[record.valueSize()];
            record.value().get(bytes);
            values.add(new String(bytes, StandardCharsets.UTF_8));
        }
        return values;
    }
}
