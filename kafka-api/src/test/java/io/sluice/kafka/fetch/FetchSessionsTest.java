/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.kafka.testing.Batches;
import io.sluice.kafka.testing.RawClient;
import io.sluice.log.ErrorCode;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Fetches that wait, and the sessions that remember them. */
class FetchSessionsTest extends FetchRig {
    @Test
    void aWaitingFetchIsAnsweredWhenRecordsCome() throws Exception {
        // Given
        int id = client.send(request(BY_NAME, 0, -1, new long[] {0, 0}).setMaxWaitMs(30_000), BY_NAME);
        Awaitility.await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 1);

        // When
        append(partitions.get(0), Batches.of("late"));

        // Then
        PartitionData answer =
                all(client.receive(new FetchResponseData(), BY_NAME, id)).get(0);
        assertThat(values(answer)).containsExactly("late");
        assertThat(broker.metric("sluice.kafka.fetch.waiting")).isZero();
    }

    @Test
    void aListOffsetsBehindAWaitingFetchSeesWhatTheFetchHasGot() throws Exception {
        // Given both in one packet, and a request behind them
        short version = 2;
        ListOffsetsRequestData latest = new ListOffsetsRequestData()
                .setTopics(List.of(new ListOffsetsTopic()
                        .setName("orders")
                        .setPartitions(List.of(new ListOffsetsPartition().setTimestamp(-1)))));
        ByteBuffer frames = ByteBuffer.allocate(1000)
                .put(RawClient.frame(request(BY_NAME, 0, -1, new long[] {0, 0}).setMaxWaitMs(90_000), BY_NAME, 1, "c"))
                .put(RawClient.frame(latest, version, 2, "c"))
                .put(RawClient.frame(latest, version, 3, "c"));
        client.sendBytes(frames.flip());
        Awaitility.await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 1);

        // When
        append(partitions.get(0), Batches.of("late"));

        // Then
        client.receive(new FetchResponseData(), BY_NAME, 1);
        for (int id = 2; id <= 3; id++) {
            ListOffsetsResponseData end = client.receive(new ListOffsetsResponseData(), version, id);
            assertThat(end.topics().get(0).partitions().get(0).offset()).isEqualTo(1);
        }
    }

    @Test
    void aWaitEndsWithItsTime() throws Exception {
        long begin = System.nanoTime();
        FetchResponseData response =
                fetch(request(BY_NAME, 0, -1, new long[] {0, 0}).setMaxWaitMs(300), BY_NAME);
        assertThat(System.nanoTime() - begin).isGreaterThan(250_000_000L);
        assertThat(all(response).get(0).records().sizeInBytes()).isZero();
    }

    @Test
    void aWaitGoesOnUntilThereIsEnough() throws Exception {
        // Given a fetch that wants more than one record has
        int id = client.send(
                request(BY_NAME, 0, -1, new long[] {0, 0}, new long[] {1, 0})
                        .setMaxWaitMs(30_000)
                        .setMinBytes(150),
                BY_NAME);

        // When
        append(partitions.get(0), Batches.of("one"));
        append(partitions.get(1), Batches.of("two"));
        append(partitions.get(0), Batches.of("three"));

        // Then
        List<PartitionData> answers = all(client.receive(new FetchResponseData(), BY_NAME, id));
        int bytes = answers.stream()
                .mapToInt(answer -> answer.records().sizeInBytes())
                .sum();
        assertThat(bytes).isGreaterThanOrEqualTo(150);
    }

    @Test
    void anUnknownTopicIsAnsweredAtOnce() throws Exception {
        FetchRequestData request = request(BY_ID, 0, -1, new long[] {0, 0}).setMaxWaitMs(30_000);
        request.topics().get(0).setTopicId(Uuid.randomUuid());
        assertThat(all(fetch(request, BY_ID)).get(0).errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }

    @Test
    void anUnknownPartitionEndsNoWaitForOthers() throws Exception {
        // Given
        int id = client.send(
                request(BY_NAME, 0, -1, new long[] {9, 0}, new long[] {0, 0}).setMaxWaitMs(30_000), BY_NAME);
        Awaitility.await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 1);

        // When
        append(partitions.get(0), Batches.of("late"));

        // Then
        List<PartitionData> answers = all(client.receive(new FetchResponseData(), BY_NAME, id));
        assertThat(answers.get(0).errorCode()).isEqualTo(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION.code());
        assertThat(values(answers.get(1))).containsExactly("late");
    }

    // Sessions

    @ParameterizedTest
    @MethodSource("versions")
    void aSessionAnswersOnlyWhatChanged(short version) throws Exception {
        if (version < 7) {
            return;
        }
        // Given
        append(partitions.get(0), Batches.of("a"));
        FetchResponseData full = fetch(request(version, 0, 0, new long[] {0, 0}, new long[] {1, 0}), version);
        int session = full.sessionId();
        assertThat(session).isNotZero();
        assertThat(all(full)).hasSize(2);

        // When
        FetchResponseData moved = fetch(request(version, session, 1, new long[] {0, 1}), version);
        FetchResponseData idle = fetch(request(version, session, 2), version);
        append(partitions.get(1), Batches.of("b"));
        FetchResponseData news = fetch(request(version, session, 3), version);

        // Then
        assertThat(all(moved)).isEmpty();
        assertThat(all(idle)).isEmpty();
        assertThat(all(news)).hasSize(1);
        assertThat(all(news).get(0).partitionIndex()).isEqualTo(1);
        assertThat(values(all(news).get(0))).containsExactly("b");
    }

    @Test
    void aSessionForgetsPartitions() throws Exception {
        // Given
        int session = fetch(request(BY_ID, 0, 0, new long[] {0, 0}, new long[] {1, 0}), BY_ID)
                .sessionId();
        FetchRequestData forget = request(BY_ID, session, 1);
        forget.forgottenTopicsData()
                .add(new ForgottenTopic().setTopicId(topicId()).setPartitions(List.of(1)));
        fetch(forget, BY_ID);

        // When
        append(partitions.get(0), Batches.of("a"));
        append(partitions.get(1), Batches.of("b"));

        // Then
        assertThat(all(fetch(request(BY_ID, session, 2), BY_ID)))
                .extracting(PartitionData::partitionIndex)
                .containsExactly(0);
    }

    @Test
    void wrongSessionsAndEpochsAreRefused() throws Exception {
        int session = fetch(request(BY_NAME, 0, 0, new long[] {0, 0}), BY_NAME).sessionId();
        assertThat(fetch(request(BY_NAME, session + 1, 1), BY_NAME).errorCode())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code());
        assertThat(fetch(request(BY_NAME, session, 2), BY_NAME).errorCode())
                .isEqualTo(ErrorCode.INVALID_FETCH_SESSION_EPOCH.code());
        assertThat(fetch(request(BY_ID, session, 1), BY_ID).errorCode())
                .isEqualTo(ErrorCode.FETCH_SESSION_TOPIC_ID_ERROR.code());
        assertThat(fetch(request(BY_NAME, session, 1), BY_NAME).errorCode()).isZero();

        // When closed
        fetch(request(BY_NAME, session, -1), BY_NAME);

        // Then
        assertThat(fetch(request(BY_NAME, session, 2), BY_NAME).errorCode())
                .isEqualTo(ErrorCode.FETCH_SESSION_ID_NOT_FOUND.code());
        assertThat(broker.metric("sluice.kafka.fetch.sessions")).isZero();
    }

    @Test
    void idlePollsCostNoMessage() throws Exception {
        // Given a session that has waited once
        int session = fetch(
                        request(BY_NAME, 0, 0, new long[] {0, 0}, new long[] {1, 0})
                                .setMaxWaitMs(50),
                        BY_NAME)
                .sessionId();
        int before = partitions.get(0).messages.get();
        assertThat(before).isEqualTo(1);

        // When
        for (int epoch = 1; epoch <= 20; epoch++) {
            assertThat(all(fetch(request(BY_NAME, session, epoch).setMaxWaitMs(5), BY_NAME)))
                    .isEmpty();
        }

        // Then
        assertThat(partitions.get(0).messages).hasValue(before);

        // And records still wake it
        int id = client.send(request(BY_NAME, session, 21).setMaxWaitMs(30_000), BY_NAME);
        append(partitions.get(1), Batches.of("x"));
        assertThat(all(client.receive(new FetchResponseData(), BY_NAME, id)))
                .extracting(PartitionData::partitionIndex)
                .containsExactly(1);
    }

    @Test
    void partitionsThatWereServedGoBehindTheOthers() throws Exception {
        // Given two partitions of which only one fits into a response
        for (int i = 0; i < 4; i++) {
            append(partitions.get(0), Batches.ofSize(50_000));
            append(partitions.get(1), Batches.ofSize(50_000));
        }
        FetchRequestData first =
                request(BY_NAME, 0, 0, new long[] {0, 0}, new long[] {1, 0}).setMaxBytes(60_000);
        int session = fetch(first, BY_NAME).sessionId();

        // When
        FetchResponseData second =
                fetch(request(BY_NAME, session, 1, new long[] {0, 1}).setMaxBytes(60_000), BY_NAME);

        // Then
        assertThat(all(second).get(0).partitionIndex()).isEqualTo(1);
        assertThat(all(second).get(0).records().sizeInBytes()).isGreaterThan(50_000);
    }

    @Test
    void aNewerFetchOfTheSessionEndsTheOneThatWaits() throws Exception {
        // Given a fetch that waits, on a connection that the client has given up
        int session = fetch(request(BY_NAME, 0, 0, new long[] {0, 0}), BY_NAME).sessionId();
        try (RawClient given = broker.client()) {
            int id = given.send(request(BY_NAME, session, 1).setMaxWaitMs(30_000), BY_NAME);
            Awaitility.await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 1);

            // When
            fetch(request(BY_NAME, session, 2), BY_NAME);

            // Then
            assertThat(all(given.receive(new FetchResponseData(), BY_NAME, id))).isEmpty();
        }
    }

    @Test
    void theEndOfTheConnectionEndsTheWait() throws Exception {
        // Given fetches that wait for ever, in a session and without one
        int session = fetch(request(BY_NAME, 0, 0, new long[] {0, 0}), BY_NAME).sessionId();
        try (RawClient gone = broker.client();
                RawClient goneToo = broker.client()) {
            gone.send(request(BY_NAME, session, 1).setMaxWaitMs(Integer.MAX_VALUE), BY_NAME);
            goneToo.send(request(BY_NAME, 0, -1, new long[] {1, 0}).setMaxWaitMs(Integer.MAX_VALUE), BY_NAME);
            Awaitility.await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 2);
            assertThat(broker.metric("sluice.kafka.request.memory.used")).isPositive();
        }

        // When they are closed, then nothing is left of them
        Awaitility.await().untilAsserted(() -> {
            assertThat(broker.metric("sluice.kafka.fetch.waiting")).isZero();
            assertThat(broker.metric("sluice.kafka.request.memory.used")).isZero();
        });

        // And the session goes on
        append(partitions.get(0), Batches.of("later"));
        assertThat(values(all(fetch(request(BY_NAME, session, 2), BY_NAME)).get(0)))
                .containsExactly("later");
    }

    @Test
    void aTopicThatIsDeletedEndsTheWait() throws Exception {
        // Given
        int session = fetch(request(BY_ID, 0, 0, new long[] {0, 0}), BY_ID).sessionId();
        int id = client.send(request(BY_ID, session, 1).setMaxWaitMs(30_000), BY_ID);
        Awaitility.await().until(() -> broker.metric("sluice.kafka.fetch.waiting") == 1);

        // When
        broker.node.deleteTopic("orders");
        partitions.get(0).stopLeading();

        // Then
        assertThat(all(client.receive(new FetchResponseData(), BY_ID, id))
                        .get(0)
                        .errorCode())
                .isEqualTo(ErrorCode.UNKNOWN_TOPIC_ID.code());
    }
}
