/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.transaction.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.transaction.TransactionCoordinators;
import io.sluice.actors.transaction.TransactionRequest;
import io.sluice.actors.transaction.TransactionSettings;
import io.sluice.log.ErrorCode;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TransactionCoordinatorServiceTest {
    @ParameterizedTest
    @CsvSource({
        "0, 5, INVALID_REQUEST",
        "10001, 5, INVALID_REQUEST",
        "1, 0, COORDINATOR_NOT_AVAILABLE",
        "10000, 5, NOT_COORDINATOR"
    })
    void aRequestThatReachesNoCoordinatorIsRefused(int idLength, int partitions, ErrorCode expected) {
        TransactionCoordinators service = new TransactionCoordinatorService(
                TransactionSettings.DEFAULTS,
                () -> partitions,
                CompletableFuture::new,
                (markers, receipt) -> {},
                InstantSource.system());
        List<ErrorCode> errors = new ArrayList<>();

        service.submit(new TransactionRequest.Describe("x".repeat(idLength)), response -> errors.add(response.error()));

        assertThat(errors).containsExactly(expected);
    }

    /** The hash codes are positive, negative, and the smallest int. */
    @ParameterizedTest
    @ValueSource(strings = {"a", "orders", "polygenelubricants"})
    void anIdHasTheSamePartitionAsInKafka(String id) {
        assertThat(TransactionCoordinators.partitionOf(id, 50))
                .isEqualTo(org.apache.kafka.common.utils.Utils.abs(id.hashCode()) % 50);
    }
}
