/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.ErrorCode;
import io.sluice.node.produce.ProducerLookup.Result;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Records may be repeats as long as a partition has not said what it has. */
class RestartCheckTest {
    private static Optional<ErrorCode> refusal(Map<Integer, Leaders.Leader> leaders) {
        ProducerRecord record = new ProducerRecord(0, ProducerRecord.NOW, null, new byte[1], List.of());
        return new RestartCheck(new IdempotentProducer("p", 0), List.of(record), leaders, Runnable::run, next -> {})
                .refusal(new int[] {0}, 1_000)
                .toCompletableFuture()
                .join()
                .map(ProduceException::error);
    }

    @Test
    void aPartitionWithoutALeaderRefusesTheRequest() {
        assertThat(refusal(Map.of())).contains(ErrorCode.NOT_LEADER_OR_FOLLOWER);
    }

    @Test
    void aFailedLookupIsNotTakenForANewProducer() {
        Result failed = Result.failed(ErrorCode.REQUEST_TIMED_OUT, "late");

        assertThat(refusal(Map.of(0, new Leaders.Leader(null, lookup -> completedFuture(failed)))))
                .contains(ErrorCode.REQUEST_TIMED_OUT);
    }
}
