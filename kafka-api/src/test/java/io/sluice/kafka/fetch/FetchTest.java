/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.cluster.leadership.Leadership;
import io.sluice.cluster.metadata.MetadataImage.BrokerInfo;
import io.sluice.kafka.testing.Batches;
import io.sluice.log.ErrorCode;
import io.sluice.security.audit.RefusalLog;
import io.sluice.testing.LogLines;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class FetchTest extends FetchRig {
    @ParameterizedTest
    @MethodSource("versions")
    void everyVersionReadsRecordsSmallAndLarge(short version) throws Exception {
        // Given one batch that is copied into the response, and one that leaves by sendfile
        append(partitions.get(0), Batches.of("a", "b"));
        append(partitions.get(1), Batches.ofSize(300_000));

        // When
        FetchResponseData response = fetch(request(version, 0, -1, new long[] {0, 0}, new long[] {1, 0}), version);

        // Then
        List<PartitionData> answers = all(response);
        assertThat(values(answers.get(0))).containsExactly("a", "b");
        assertThat(answers.get(0).highWatermark()).isEqualTo(2);
        assertThat(answers.get(0).abortedTransactions()).isNull();
        assertThat(answers.get(0).preferredReadReplica()).isEqualTo(-1);
        assertThat(values(answers.get(1)).get(0)).hasSize(300_000);
    }

    @Test
    void anOffsetInTheMiddleOfABatchGivesTheWholeBatch() throws Exception {
        append(partitions.get(0), Batches.of("a", "b", "c"));
        FetchResponseData response = fetch(request(BY_NAME, 0, -1, new long[] {0, 2}), BY_NAME);
        assertThat(values(all(response).get(0))).containsExactly("a", "b", "c");
    }

    @Test
    void theFirstBatchComesWholeHoweverSmallTheLimits() throws Exception {
        // Given
        append(partitions.get(0), Batches.ofSize(100_000));
        append(partitions.get(1), Batches.ofSize(100_000));
        FetchRequestData request = request(BY_NAME, 0, -1, new long[] {2, 0}, new long[] {0, 0}, new long[] {1, 0})
                .setMaxBytes(1_000);
        request.topics().get(0).partitions().forEach(partition -> partition.setPartitionMaxBytes(10));

        // When
        List<PartitionData> answers = all(fetch(request, BY_NAME));

        // Then
        assertThat(values(answers.get(1))).hasSize(1);
        assertThat(answers.get(2).records().sizeInBytes()).isZero();
        assertThat(answers.get(2).highWatermark()).isEqualTo(1);
    }

    @Test
    void aBatchThatDoesNotFitKeepsNoSmallerOneOut() throws Exception {
        // Given
        append(partitions.get(0), Batches.ofSize(10_000));
        append(partitions.get(1), Batches.ofSize(10_000));
        append(partitions.get(2), Batches.of("a"));
        FetchRequestData request = request(BY_NAME, 0, -1, new long[] {0, 0}, new long[] {1, 0}, new long[] {2, 0});

        // When
        List<PartitionData> answers = all(fetch(request.setMaxBytes(12_000), BY_NAME));

        // Then
        assertThat(values(answers.get(0))).hasSize(1);
        assertThat(answers.get(1).records().sizeInBytes()).isZero();
        assertThat(answers.get(1).errorCode()).isZero();
        assertThat(values(answers.get(2))).containsExactly("a");
    }

    @Test
    void whatANewLeaderDoesNotKnowToBeCommittedIsWaitedFor() throws Exception {
        // Given a client that has read both records from the leader before
        append(partitions.get(0), Batches.of("a", "b"));
        partitions.get(0).committedMax = 0;

        PartitionData answer =
                all(fetch(request(BY_NAME, 0, -1, new long[] {0, 2}), BY_NAME)).get(0);

        assertThat(answer.errorCode()).isZero();
        assertThat(answer.records().sizeInBytes()).isZero();
    }

    @Test
    void offsetsOutOfRangeAreRefused() throws Exception {
        append(partitions.get(0), Batches.of("a"));
        for (long offset : new long[] {-5, 2}) {
            PartitionData answer = all(fetch(request(BY_NAME, 0, -1, new long[] {0, offset}), BY_NAME))
                    .get(0);
            assertThat(answer.errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
            assertThat(answer.highWatermark()).isEqualTo(-1);
        }
    }

    @Test
    void aRefusedOffsetIsLoggedWithItsTopic() throws Exception {
        try (LogLines log = new LogLines(RefusalLog.class.getName())) {
            fetch(request(BY_NAME, 0, -1, new long[] {0, 2}), BY_NAME);

            assertThat(log.containing("OFFSET_OUT_OF_RANGE"))
                    .singleElement()
                    .asString()
                    .startsWith("Refusing Fetch for \"");
        }
    }

    /** A position that the log does not have, and an epoch that it does not know. */
    private FetchRequestData doubtful(long offset, int lastFetchedEpoch) {
        FetchRequestData request = request(BY_NAME, 0, -1, new long[] {1, 0}, new long[] {0, offset});
        request.topics().get(0).partitions().get(1).setLastFetchedEpoch(lastFetchedEpoch);
        return request;
    }

    @ParameterizedTest
    @CsvSource({"2, -1", "1, 7"})
    void aLeaderThatCanNotAskItsReplicasDoesNotSayThatAPositionIsWrong(long offset, int epoch) throws Exception {
        // Given: the client may have been served by a later leader
        append(partitions.get(0), Batches.of("a"));
        append(partitions.get(1), Batches.of("b"));
        partitions.get(0).standing = null;

        // When
        List<PartitionData> answers = all(fetch(doubtful(offset, epoch), BY_NAME));

        // Then
        assertThat(answers.get(1).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(answers.get(1).divergingEpoch().endOffset()).isEqualTo(-1);
        assertThat(values(answers.get(0))).as("the other partition").containsExactly("b");
    }

    @ParameterizedTest
    @CsvSource({"2, -1", "1, 7"})
    void aLeaderThatLearnsThatItLeadsNoMoreSaysThat(long offset, int epoch) throws Exception {
        append(partitions.get(0), Batches.of("a"));
        partitions.get(0).standing = false;
        assertThat(all(fetch(doubtful(offset, epoch), BY_NAME)).get(1).errorCode())
                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    }

    @Test
    void inASessionADoubtfulPositionIsAskedForAgainAndAgain() throws Exception {
        // Given
        append(partitions.get(0), Batches.of("a"));
        partitions.get(0).standing = null;
        FetchResponseData first = fetch(request(BY_ID, 0, 0, new long[] {0, 2}), BY_ID);
        int session = first.sessionId();
        assertThat(all(first).get(0).errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(all(fetch(request(BY_ID, session, 1), BY_ID)).get(0).errorCode())
                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());

        // When
        partitions.get(0).standing = true;

        // Then
        assertThat(all(fetch(request(BY_ID, session, 2), BY_ID)).get(0).errorCode())
                .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    }

    @Test
    void leaderEpochsAreChecked() throws Exception {
        // Given
        partitions.get(0).leaderEpoch = 5;

        // Then
        assertThat(withEpoch(4)).isEqualTo(ErrorCode.FENCED_LEADER_EPOCH.code());
        assertThat(withEpoch(5)).isEqualTo(ErrorCode.NONE.code());
        assertThat(withEpoch(6)).isEqualTo(ErrorCode.UNKNOWN_LEADER_EPOCH.code());
    }

    private short withEpoch(int epoch) throws Exception {
        FetchRequestData request = request(BY_NAME, 0, -1, new long[] {0, 0});
        request.topics().get(0).partitions().get(0).setCurrentLeaderEpoch(epoch);
        return all(fetch(request, BY_NAME)).get(0).errorCode();
    }

    @Test
    void anEpochThatEndedEarlierDiverges() throws Exception {
        // Given
        partitions.get(0).leaderEpoch = 5;
        partitions.get(0).epochStart = 1;
        append(partitions.get(0), Batches.of("a", "b"));

        // When
        PartitionData answer = fetchedBefore(2, 4);

        // Then
        assertThat(answer.divergingEpoch().epoch()).isEqualTo(4);
        assertThat(answer.divergingEpoch().endOffset()).isEqualTo(1);
        assertThat(answer.records().sizeInBytes()).isZero();
    }

    private PartitionData fetchedBefore(long offset, int lastFetchedEpoch) throws Exception {
        FetchRequestData request = request(BY_NAME, 0, -1, new long[] {0, offset});
        request.topics().get(0).partitions().get(0).setLastFetchedEpoch(lastFetchedEpoch);
        return all(fetch(request, BY_NAME)).get(0);
    }

    @Test
    void whereNothingIsKnownOfAnEpochThePositionIsOutOfRange() throws Exception {
        // Given
        partitions.get(0).leaderEpoch = 5;
        partitions.get(0).epochStart = 1;
        append(partitions.get(0), Batches.of("a", "b", "c"));

        // Then
        assertThat(fetchedBefore(2, 7).errorCode())
                .as("later than all")
                .isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());

        // And
        partitions.get(0).deleteRecords(2, (error, start) -> {});
        Awaitility.await().until(() -> partitions.get(0).view().logStartOffset() == 2);
        assertThat(fetchedBefore(1, 4).errorCode()).as("deleted").isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    }

    @Test
    void readCommittedGetsAnEmptyListOfAbortedTransactions() throws Exception {
        append(partitions.get(0), Batches.of("a"));
        FetchRequestData request = request(BY_NAME, 0, -1, new long[] {0, 0}).setIsolationLevel((byte) 1);
        PartitionData answer = all(fetch(request, BY_NAME)).get(0);
        assertThat(answer.abortedTransactions()).isEmpty();
        assertThat(answer.lastStableOffset()).isEqualTo(1);
        assertThat(values(answer)).containsExactly("a");
    }

    @ParameterizedTest
    @ValueSource(shorts = {4, 11})
    void aLeaderInDoubtSendsAnErrorThatAllClientsKnow(short version) throws Exception {
        append(partitions.get(0), Batches.of("a"));
        partitions.get(0).standing = null;
        assertThat(all(fetch(request(version, 0, -1, new long[] {0, 2}), version))
                        .get(0)
                        .errorCode())
                .isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
    }

    @ParameterizedTest
    @CsvSource({"4, NOT_LEADER_OR_FOLLOWER", "5, NOT_LEADER_OR_FOLLOWER", "6, KAFKA_STORAGE_ERROR"})
    void aLogThatCanNotBeReadIsReportedWithAnErrorThatTheClientKnows(short version, ErrorCode told) throws Exception {
        append(partitions.get(0), Batches.of("a"));
        partitions.get(0).unreadable = true;
        assertThat(all(fetch(request(version, 0, -1, new long[] {0, 0}), version))
                        .get(0)
                        .errorCode())
                .isEqualTo(told.code());
    }

    @Test
    void aLeaderElsewhereIsNamed() throws Exception {
        // Given
        broker.node.image.brokers.put(2, new BrokerInfo(2, "other", 9094, null, 1));
        String key = partitions.get(0).partition().topicId() + "-0";
        broker.node.leaders.remove(key);
        broker.node.leaderships.put(key, new Leadership(2, 9));

        // When
        FetchResponseData response = fetch(request(BY_ID, 0, -1, new long[] {0, 0}), BY_ID);

        // Then
        PartitionData answer = all(response).get(0);
        assertThat(answer.errorCode()).isEqualTo(ErrorCode.NOT_LEADER_OR_FOLLOWER.code());
        assertThat(answer.currentLeader().leaderId()).isEqualTo(2);
        assertThat(answer.currentLeader().leaderEpoch()).isEqualTo(9);
        assertThat(response.nodeEndpoints().find(2).port()).isEqualTo(9094);
    }

    @Test
    void aFileThatWasCutEndsTheConnectionAndKeepsNoSlice() throws Exception {
        partitions.forEach(partition -> append(partition, Batches.of("a")));
        partitions.get(1).truncateFile(0);

        client.send(request(BY_NAME, 0, -1, new long[] {0, 0}, new long[] {1, 0}, new long[] {2, 0}), BY_NAME);

        assertThat(client.isClosedByBroker()).isTrue();
        assertThat(partitions).allMatch(partition -> partition.openSlices.get() == 0);
    }

    @Test
    void aPositionAtTheEndOfItsEpochDoesNotDiverge() throws Exception {
        append(partitions.get(0), Batches.of("a"));
        partitions.get(0).leaderEpoch = 1;
        partitions.get(0).epochStart = 1;
        append(partitions.get(0), Batches.of("b"));

        assertThat(values(fetchedBefore(1, 0))).containsExactly("b");
    }

    @Test
    void anEpochBeforeAllThatTheLogKnowsIsOutOfRange() throws Exception {
        partitions.get(0).leaderEpoch = 5;
        append(partitions.get(0), Batches.of("a", "b"));

        assertThat(fetchedBefore(1, 4).errorCode()).isEqualTo(ErrorCode.OFFSET_OUT_OF_RANGE.code());
    }

    @Test
    void aClientThatReadsLateIsPausedAndThenGetsEveryResponse() throws Exception {
        // Given more responses than the sockets hold, with records that are copied into them
        client.socket().setReceiveBufferSize(128 << 10);
        partitions.forEach(partition -> append(partition, Batches.ofSize(16_000)));
        FetchRequestData request = request(BY_NAME, 0, -1, new long[][] {{0, 0}, {1, 0}, {2, 0}, {3, 0}});
        for (int i = 0; i < 200; i++) {
            client.send(request, BY_NAME);
        }
        Awaitility.await().until(() -> broker.metric("sluice.kafka.responses.slow.stops") > 0);

        // When
        int last = client.send(request, BY_NAME);

        // Then
        for (int id = 1; id <= last; id++) {
            assertThat(all(client.receive(new FetchResponseData(), BY_NAME, id)))
                    .extracting(partition -> values(partition).size())
                    .containsExactly(1, 1, 1, 1);
        }
    }
}
