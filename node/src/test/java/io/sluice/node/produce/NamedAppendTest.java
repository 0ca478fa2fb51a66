/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.node.produce.ProducerLookup.Result;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

/** Two records are sent with used numbers, and the partition refuses the next append. */
class NamedAppendTest {
    private static AppendOutcome write(List<AppendOutcome.Batch> repeated) {
        Queue<ErrorCode> errors =
                new ArrayDeque<>(List.of(ErrorCode.DUPLICATE_SEQUENCE_NUMBER, ErrorCode.NOT_ENOUGH_REPLICAS));
        Leaders.Leader leader = new Leaders.Leader(
                append -> completedFuture(new AppendResult.Rejected(errors.remove(), "refused")),
                lookup -> completedFuture(new Result(0, true, repeated, null)));
        IdempotentProducer producer = new IdempotentProducer("p", 0);
        ProducerRecord record = new ProducerRecord(0, ProducerRecord.NOW, null, new byte[1], List.of());
        PartitionRecords records = new PartitionRecords(List.of(record, record), List.of(0, 1), producer, 1_000, 1);
        return new NamedAppend(leader, producer, true, Runnable::run)
                .write(records, Acks.ALL, 1_000)
                .toCompletableFuture()
                .join();
    }

    @Test
    void usedNumbersWithoutRecordsInTheLogMustBeRetried() {
        assertThat(write(List.of()).failure().error()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    }

    @Test
    void aRepeatDoesNotHideThatTheRestWasRefused() {
        AppendOutcome outcome = write(List.of(new AppendOutcome.Batch(1, 10, true)));

        assertThat(outcome.failure().error()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    }
}
