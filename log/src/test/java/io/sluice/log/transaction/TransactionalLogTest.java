/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.AppendOrigin;
import io.sluice.log.AppendResult;
import io.sluice.log.LogConfig;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.file.NioLogFiles;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.partition.PartitionLog;
import io.sluice.log.producer.BatchMetadata;
import io.sluice.log.producer.ProducerSnapshot;
import io.sluice.log.producer.ProducerState;
import io.sluice.log.producer.ProducerStates;
import io.sluice.log.segment.LogContext;
import io.sluice.log.segment.LogLimits;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules for transactional batches and markers, one at a time. */
class TransactionalLogTest {
    private TestReplica replica;

    @BeforeEach
    void open() throws IOException {
        replica = new TestReplica(new TestConfig().segmentBytes(200).retentionMs(-1));
    }

    @ParameterizedTest
    @CsvSource({"COMMIT", "ABORT"})
    void aMarkerHasTheSameBytesAsKafkas(ControlRecordType type) throws IOException {
        // Given
        EndMarker marker = new EndMarker(7, (short) 3, type == ControlRecordType.COMMIT, 12);

        // When
        ByteBuffer kafkas = MemoryRecords.withEndTransactionMarker(
                        0, 1000, -1, 7, (short) 3, new EndTransactionMarker(type, 12))
                .buffer();

        // Then
        assertThat(marker.toBatch(1000)).isEqualTo(kafkas);
        assertThat(EndMarker.read(new Batch(kafkas, 0))).isEqualTo(marker);
    }

    @ParameterizedTest
    @CsvSource({
        "true,1,3,5,Appended",
        "false,1,3,5,Appended",
        "true,1,2,5,INVALID_PRODUCER_EPOCH",
        "true,1,-1,5,INVALID_PRODUCER_EPOCH",
        "true,2,4,4,TRANSACTION_COORDINATOR_FENCED",
        "true,2,4,5,Appended",
        "false,2,4,5,Appended",
        "true,2,3,5,INVALID_PRODUCER_EPOCH",
        "false,2,3,6,Duplicate"
    })
    void aMarkerIsCheckedAgainstItsProducer(
            boolean open, int version, short epoch, int coordinatorEpoch, String expected) throws IOException {
        // Given
        replica.end(7, 3, true);
        if (open) {
            replica.send(7, 3, 0, "a");
        }

        // When
        AppendResult result = replica.log.prepareMarker(new EndMarker(7, epoch, true, coordinatorEpoch), version, 1);

        // Then
        assertThat(outcome(result)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "true,7,3,1,Appended",
        "true,7,4,0,INVALID_TXN_STATE",
        "true,8,0,0,INVALID_TXN_STATE",
        "true,8,0,9,INVALID_TXN_STATE",
        "false,7,3,1,INVALID_TXN_STATE",
        "false,7,3,0,Duplicate",
        "false,7,2,1,INVALID_PRODUCER_EPOCH",
        "false,7,3,5,OUT_OF_ORDER_SEQUENCE_NUMBER"
    })
    void onlyABatchThatWouldOpenATransactionNeedsEnrolment(
            boolean open, long producerId, int epoch, int sequence, String withoutEnrolment) throws IOException {
        // Given
        replica.send(7, 3, 0, "a");
        if (!open) {
            replica.end(7, 3, true);
        }
        ByteBuffer batch = replica.transactional(producerId, epoch, sequence, "b");

        // When
        boolean needed = replica.log.needsEnrolment(batch);

        // Then
        assertThat(needed).isEqualTo(withoutEnrolment.equals("INVALID_TXN_STATE"));
        assertThat(outcome(replica.log.prepare(batch, AppendOrigin.CLIENT, 1))).isEqualTo(withoutEnrolment);
    }

    @Test
    void anOpenTransactionIsNotJoinedByPlainBatchesOtherEpochsOrOtherProducers() throws IOException {
        // Given
        replica.send(7, 3, 0, "a");
        ByteBuffer plain = replica.batch("b").producer(7, (short) 3, 1).build();
        ByteBuffer mixed = ByteBuffer.allocate(200)
                .put(replica.transactional(7, 3, 1, "b"))
                .put(replica.transactional(8, 0, 0, "b"))
                .flip();

        // When
        List<String> outcomes = new ArrayList<>();
        for (ByteBuffer batch : List.of(plain, replica.transactional(7, 4, 0, "b"), mixed)) {
            outcomes.add(outcome(replica.log.prepareEnrolled(batch, 1)));
        }

        // Then
        assertThat(outcomes).containsExactly("INVALID_TXN_STATE", "INVALID_TXN_STATE", "INVALID_RECORD");
    }

    @Test
    void aMarkerAboveTheHighWatermarkStillHoldsReadersBackAfterARestart() throws IOException {
        // Given
        replica.send(7, 0, 0, "a");
        replica.end(7, 0, true);

        // When
        replica.restart();
        replica.log.advanceHighWatermark(1);

        // Then
        assertThat(replica.log.view().lastStableOffset()).isZero();
        assertThat(replica.replicated().lastStableOffset()).isEqualTo(2);
    }

    @Test
    void anOpenTransactionOutlivesItsRecordsAndTheProducerExpiration() throws IOException {
        // Given
        long startMs = replica.nowMs;
        replica.send(7, 0, 0, "a");
        for (int i = 0; i < 9; i++) {
            replica.append(replica.batch("b").build());
        }
        replica.replicated();

        // When
        replica.log.deleteRecordsBefore(6);
        replica.nowMs += 5 * LogLimits.DEFAULTS.producerIdExpirationMs().getAsLong();
        replica.log.maintain();
        replica.restart();

        // Then
        assertThat(replica.replicated().lastStableOffset()).isEqualTo(6);
        assertThat(replica.log.view().oldestTransactionStartMs()).isEqualTo(startMs);
        replica.end(7, 0, false);
        assertThat(replica.replicated().lastStableOffset()).isEqualTo(11);
        assertThat(replica.log.view().oldestTransactionStartMs()).isEqualTo(-1);
    }

    @Test
    void aFetchListsOnlyTheAbortedTransactionsNearItsRecords() throws IOException {
        // Given
        replica = new TestReplica(new TestConfig().indexIntervalBytes(1));
        for (int i = 0; i < 100; i++) {
            replica.send(7, 0, i, "a");
            replica.end(7, 0, false);
        }
        LogView view = replica.replicated();

        // When
        LogSlice slice = view.read(50, 1, true, LogView.Bound.LAST_STABLE_OFFSET);

        // Then
        assertThat(view.abortedTransactions(50, slice)).containsExactly(new AbortedTransaction(7, 50, 51));
        slice.release();
    }

    @Test
    void aSnapshotOfFormatVersion1IsRead() throws IOException {
        // Given
        CheckedFormat version1 = new CheckedFormat("snapshot", 0x534C5053, (short) 1);
        ByteBuffer file = version1.begin(76).putLong(10).putLong(-1).putInt(1);
        file.putLong(7).putLong(1000).putLong(-1).putInt(-1).putShort((short) 3).putShort((short) 1);
        file.putLong(9).putLong(-1).putInt(0).putInt(9);

        // When
        ProducerSnapshot snapshot = ProducerSnapshot.decode(version1.seal(file), "10.snapshot");

        // Then
        ProducerState state = new ProducerState((short) 3, 1000, -1, -1, -1, List.of(new BatchMetadata(0, 9, 9, -1)));
        assertThat(snapshot)
                .isEqualTo(new ProducerSnapshot(10, ProducerSnapshot.NO_ABORT, Map.of(7L, state), List.of()));
    }

    @Test
    void aHundredThousandTransactionsCanBeOpenInOnePartition(@TempDir Path folder) throws IOException {
        // Given
        int count = 100_000;
        LogContext context =
                LogContext.of(new NioLogFiles(), InstantSource.system(), Runnable::run, LogLimits.DEFAULTS);
        try (PartitionLog log = PartitionLog.open(context, folder, LogConfig.DEFAULTS)) {
            for (int id = 0; id < count; id++) {
                log.prepareEnrolled(replica.transactional(id, 0, 0, "a"), 1);
            }
            log.write();
        }

        // When
        try (PartitionLog log = PartitionLog.open(context, folder, LogConfig.DEFAULTS)) {
            for (int id = 0; id < count; id++) {
                log.prepareMarker(new EndMarker(id, (short) 1, false, 0), 2, 1);
            }
            log.write();

            // Then
            log.advanceHighWatermark(count);
            assertThat(log.view().lastStableOffset()).isZero();
            log.advanceHighWatermark(2L * count - 1);
            assertThat(log.view().lastStableOffset()).isEqualTo(count - 1);
            assertThat(log.view().abortedTransactions(0, count - 1)).hasSize(count - 1);
            assertThat(log.producers()).hasSize(ProducerStates.DEFAULT_MAX_PRODUCERS);
        }
    }

    @ParameterizedTest
    @CsvSource({"9", "20"})
    void aPowerLossBringsBackNoDeletedRecordsWithoutTheirMarker(long start) throws IOException {
        // Given: each marker is in the segment after its record
        replica.append(replica.batch("a").build());
        for (int id = 0; id < 9; id++) {
            replica.send(id, 0, 0, "a");
            replica.end(id, 0, false);
        }
        replica.append(replica.batch("a").build());
        replica.log.force();
        replica.replicated();
        replica.log.deleteRecordsBefore(start);
        MemoryFiles before = replica.files;
        Random random = new Random(1);

        for (int i = 0; i < 20; i++) {
            // When
            replica.open(before.afterPowerLoss(random));

            // Then
            assertThat(replica.replicated().logStartOffset()).isEqualTo(start);
            assertThat(replica.replicated().lastStableOffset()).isEqualTo(20);
        }
    }

    @Test
    void aPowerLossDoesNotUndoATruncationToAnEmptyLog() throws IOException {
        // Given
        replica.send(7, 0, 0, "a");
        replica.log.force();
        replica.log.truncateTo(0);
        MemoryFiles before = replica.files;
        Random random = new Random(1);

        for (int i = 0; i < 20; i++) {
            // When
            replica.open(before.afterPowerLoss(random));

            // Then
            assertThat(replica.log.view().logEndOffset()).isZero();
        }
    }

    @Test
    void mergingManyUnconfirmedTransactionsNeverRaisesTheStableOffset() {
        // Given
        OpenTransactions transactions = new OpenTransactions();

        // When
        for (long first = 0; first <= 2L * OpenTransactions.UNCONFIRMED_MAX; first += 2) {
            transactions.begin(first, 0);
            transactions.end(first, first + 1);
        }

        // Then
        assertThat(transactions.unconfirmed()).hasSize(OpenTransactions.UNCONFIRMED_MAX);
        assertThat(transactions.lastStableOffset(3)).isZero();
        assertThat(transactions.lastStableOffset(5)).isEqualTo(4);
    }

    @ParameterizedTest
    @CsvSource({"0,Appended", "5,NOT_LEADER_OR_FOLLOWER"})
    void aBatchDoesNotOvertakeOneWhoseEnrolmentFailed(int first, String firstRetry) throws IOException {
        // Given
        assertThat(replica.log.needsEnrolment(replica.transactional(7, 0, first, "a")))
                .isTrue();

        // When
        List<String> overtaking = List.of(enrol(first + 1), enrol(first + 1));

        // Then
        assertThat(overtaking).containsOnly("NOT_LEADER_OR_FOLLOWER");
        assertThat(enrol(first)).isEqualTo(firstRetry);
        enrol(first);
        assertThat(enrol(first + 1)).isEqualTo("Appended");
    }

    @Test
    void aSnapshotDoesNotReopenATransactionWhoseMarkerWasDeleted() throws IOException {
        // Given: one write fills several segments, so the newest snapshot is older than the marker
        replica.send(7, 0, 0, "a");
        replica.log.prepareMarker(new EndMarker(7, (short) 0, true, 0), 1, 1);
        for (int i = 0; i < 4; i++) {
            replica.log.prepare(replica.batch("b").build(), AppendOrigin.CLIENT, 1);
        }
        replica.log.write();
        replica.replicated();
        replica.log.deleteRecordsBefore(4);

        // When
        replica.open(replica.files.afterProcessDeath());

        // Then
        assertThat(replica.replicated().lastStableOffset()).isEqualTo(6);
    }

    private String enrol(int sequence) throws IOException {
        ByteBuffer batch = replica.transactional(7, 0, sequence, "a");
        return outcome(
                replica.log.needsEnrolment(batch)
                        ? replica.log.prepareEnrolled(batch, 1)
                        : replica.log.prepare(batch, AppendOrigin.CLIENT, 1));
    }

    private static String outcome(AppendResult result) {
        return result instanceof AppendResult.Rejected rejected
                ? rejected.error().name()
                : result.getClass().getSimpleName();
    }
}
