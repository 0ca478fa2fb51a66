/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import static io.sluice.kafka.server.SecuredBroker.assertNotServed;
import static io.sluice.kafka.server.SecuredBroker.assertServed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.RawClient;
import io.sluice.security.quota.QuotaChange;
import io.sluice.security.quota.QuotaEntity;
import io.sluice.security.quota.QuotaType;
import io.sluice.testing.Requirement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What happens to the connection of a client that is over a quota. The quotas are so low that one request exceeds them. */
@Tag("slow")
class ThrottleIT {
    private static SecuredBroker broker;

    @BeforeAll
    static void start(@TempDir Path data) throws IOException {
        broker = new SecuredBroker(data, "CLIENTS:PLAINTEXT", Map.of());
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    private static void setQuota(QuotaEntity entity, QuotaType type, double value) {
        broker.node
                .controller()
                .alterQuotas(List.of(new QuotaChange(entity, type.key(), value)), 90_000)
                .toCompletableFuture()
                .join();
        assertThat(broker.node.quotas().limits(type)).isEqualTo(value != QuotaChange.REMOVED);
    }

    @Test
    void requestTimeIsReportedAndDelaysOnlyThisClient() throws IOException {
        setQuota(new QuotaEntity(null, "busy", null), QuotaType.REQUEST, 1e-9);
        try (RawClient busy = broker.client("CLIENTS");
                RawClient other = broker.client("CLIENTS")) {
            long startNanos = System.nanoTime();

            busy.sendBytes(RawClient.frame(new ApiVersionsRequestData(), (short) 2, 1, "busy"));
            busy.sendBytes(RawClient.frame(new ApiVersionsRequestData(), (short) 0, 2, "busy"));

            assertThat(busy.receive(new ApiVersionsResponseData(), (short) 2, 1).throttleTimeMs())
                    .isBetween(1, 1_000);
            assertThat(other.call(new ApiVersionsRequestData(), new ApiVersionsResponseData(), (short) 2)
                            .throttleTimeMs())
                    .isZero();
            assertThat(busy.receive(new ApiVersionsResponseData(), (short) 0, 2).errorCode())
                    .isZero();
            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
        }
    }

    @Test
    void recordsWithoutAcksAreNotLostIfTheClientLeavesDuringAPause() throws Exception {
        Requirement.LINUX.check(); // only epoll reports the end of a connection that is not being read
        TopicPartition partition = broker.topic("leaving");
        setQuota(new QuotaEntity(null, "raw", null), QuotaType.PRODUCE, 1);

        try (RawClient client = broker.client("CLIENTS")) {
            assertThat(client.call(produce(1, 10_000), new ProduceResponseData(), (short) 9)
                            .throttleTimeMs())
                    .isGreaterThan(3_600_000);
            ByteBuffer backlog = ByteBuffer.allocate(32 << 10);
            for (int i = 0; i < 200; i++) {
                backlog.put(RawClient.frame(produce(0, 1), (short) 9, i, "raw"));
            }
            client.sendBytes(backlog.flip());
            assertThat(broker.endOffset(partition)).isLessThanOrEqualTo(1);
        }

        await().untilAsserted(() -> assertThat(broker.endOffset(partition)).isEqualTo(201));
    }

    private static ProduceRequestData produce(int acks, int bytes) {
        ProduceRequestData request =
                new ProduceRequestData().setAcks((short) acks).setTimeoutMs(90_000);
        request.topicData()
                .add(new ProduceRequestData.TopicProduceData()
                        .setName("leaving")
                        .setPartitionData(List.of(
                                new ProduceRequestData.PartitionProduceData().setRecords(Batches.ofSize(bytes)))));
        return request;
    }

    @Test
    void aConnectionAboveTheRateOfItsAddressIsHeldAndClosed() throws IOException {
        QuotaEntity address = QuotaEntity.address(broker.address("CLIENTS").getAddress());
        try (RawClient earlier = broker.client("CLIENTS")) {
            assertServed(earlier);
            setQuota(address, QuotaType.CONNECTION, 0.001);
            long startNanos = System.nanoTime();

            try (RawClient refused = broker.client("CLIENTS")) {
                assertNotServed(refused);
            }

            assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
            assertServed(earlier);
        } finally {
            setQuota(address, QuotaType.CONNECTION, QuotaChange.REMOVED);
        }
    }
}
