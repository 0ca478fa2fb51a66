/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.registry.change;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.ErrorCode;
import io.sluice.registry.change.CoordinatorService.Chunk;
import io.sluice.registry.subject.RegistryError;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CoordinatorServiceTest {
    private final CoordinatorService service = new CoordinatorService(null);

    /** A node repeats a request after 50003, so a change that may have been written must get 50002. */
    @ParameterizedTest
    @CsvSource({
        "REQUEST_TIMED_OUT, 1, 50002",
        "NOT_COORDINATOR, 1, 50002",
        "COORDINATOR_NOT_AVAILABLE, 1, 50003",
        "REQUEST_TIMED_OUT, 0, 50003"
    })
    void theCodeTellsWhetherSomethingMayHaveBeenWritten(ErrorCode error, int size, int code) {
        Outcome outcome = service.failed(new Chunk(new UUID(0, 1), size, 0, new byte[size]), error);

        assertThat(outcome.error().code()).isEqualTo(code);
    }

    @Test
    void aRefusalReachesAnotherNode() {
        Outcome stale = Outcome.refused(RegistryError.STALE.because("Try again."));

        byte[] sent = service.encodeResponse(chunk(1, 0), stale);

        assertThat(service.decodeResponse(chunk(1, 0), sent)).isEqualTo(stale);
    }

    @Test
    void aNewLeaderRefusesTheRestOfAChange() {
        assertThat(submit(chunk(1, 1)).error()).isEqualTo(RegistryError.NO_LEADER);
    }

    @Test
    void theOldestOf17IncompleteChangesMustStartAgain() {
        for (int change = 1; change <= 17; change++) {
            submit(chunk(change, 0));
        }

        assertThat(submit(chunk(1, 1)).error()).isEqualTo(RegistryError.NO_LEADER);
        assertThat(submit(chunk(2, 1)).error()).isNull();
    }

    private static Chunk chunk(int change, int position) {
        return new Chunk(new UUID(0, change), 3, position, new byte[1]);
    }

    private Outcome submit(Chunk chunk) {
        var outcome = new CompletableFuture<Outcome>();
        service.submit(chunk, outcome::complete);
        return outcome.join();
    }
}
