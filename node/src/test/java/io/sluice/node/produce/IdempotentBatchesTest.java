/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.Batch;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Three batches of one record each come again after a failover. */
class IdempotentBatchesTest {
    private final List<Integer> sentSequences = new ArrayList<>();

    private AppendOutcome append(AppendResult... results) {
        PartitionBatches batches = new PartitionBatches(1, 1_000, new IdempotentProducer("p", 0));
        for (int place = 0; place < 3; place++) {
            batches.add(place, new ProducerRecord(0, ProducerRecord.NOW, null, new byte[1], List.of()));
        }
        return IdempotentBatches.append(
                        sent -> {
                            sentSequences.add(new Batch(sent, 0).baseSequence());
                            return completedFuture(results[sentSequences.size() - 1]);
                        },
                        batches.build())
                .toCompletableFuture()
                .join();
    }

    private static AppendResult duplicate(long first, long last) {
        return new AppendResult.Duplicate(first, last, -1, 0);
    }

    private static AppendResult rejected(ErrorCode error) {
        return new AppendResult.Rejected(error, "refused");
    }

    @Test
    void batchesThatAreAllThereAreNotSentAgain() {
        assertThat(append(duplicate(10, 12))).isEqualTo(new AppendOutcome(10, true, null));
    }

    @Test
    void aBatchThatTheFailoverLostIsWrittenAfterTheDuplicates() {
        AppendResult longAgo = rejected(ErrorCode.DUPLICATE_SEQUENCE_NUMBER);

        AppendOutcome outcome = append(longAgo, longAgo, duplicate(11, 11), new AppendResult.Appended(20, 20, -1, 0));

        assertThat(sentSequences).containsExactly(0, 0, 1, 2);
        assertThat(outcome.batches())
                .containsExactly(
                        new AppendOutcome.Batch(1, -1, true),
                        new AppendOutcome.Batch(1, 11, true),
                        new AppendOutcome.Batch(1, 20, false));
    }

    @Test
    void noBatchOvertakesOneThatWasRefused() {
        AppendOutcome outcome = append(duplicate(10, 10), duplicate(10, 10), rejected(ErrorCode.NOT_ENOUGH_REPLICAS));

        assertThat(sentSequences).containsExactly(0, 0, 1);
        assertThat(outcome.failure().error()).isEqualTo(ErrorCode.NOT_ENOUGH_REPLICAS);
    }

    @Test
    void aRefusalAfterAWrittenBatchDoesNotSayThatNothingWasWritten() {
        AppendOutcome outcome = append(
                duplicate(10, 10),
                duplicate(10, 10),
                new AppendResult.Appended(20, 20, -1, 0),
                rejected(ErrorCode.NOT_ENOUGH_REPLICAS));

        assertThat(outcome.failure().error()).isEqualTo(ErrorCode.REQUEST_TIMED_OUT);
    }
}
