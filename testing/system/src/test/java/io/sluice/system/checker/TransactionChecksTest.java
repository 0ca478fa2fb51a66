/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.checker;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.checker.TransactionModel.Mistake;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The checker accepts random histories of correct transactions, and reports exactly the mistake that is planted in one. */
class TransactionChecksTest {
    private static final int SEEDS = 50;

    @Test
    void correctTransactionsAreAccepted() {
        assertReported(Mistake.NONE);
    }

    @ParameterizedTest
    @CsvSource({
        "LOSES_A_COMMIT, LOST_WRITE COMMIT_FORGOTTEN",
        "COMMITS_AN_ABORT, ABORTED_READ",
        "COMMITS_ONE_PARTITION, TORN_TRANSACTION",
        "SHOWS_OPEN_RECORDS, DIRTY_READ",
        "SHOWS_ABORTED_RECORDS, ABORTED_READ",
        "KEEPS_ABORTED_OFFSETS, OFFSET_WITHOUT_OUTPUT",
        "DROPS_OFFSETS, PROCESSED_TWICE",
        "DROPS_THE_LAST_OFFSETS, OUTPUT_WITHOUT_OFFSET"
    })
    void aPlantedMistakeIsFound(Mistake mistake, String anomalies) {
        assertReported(mistake, anomalies.split(" "));
    }

    private static void assertReported(Mistake mistake, String... anomalies) {
        for (long seed = 0; seed < SEEDS; seed++) {
            Verdict verdict = HistoryChecker.check(TransactionModel.history(seed, mistake));
            assertThat(verdict.counts().keySet())
                    .as("seed %d: %s", seed, verdict)
                    .map(AnomalyKind::name)
                    .containsExactlyInAnyOrder(anomalies);
        }
    }
}
