/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.stored;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.deploy.testing.SluiceBroker;
import java.nio.file.Path;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.IterativePollInterval;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compaction removes the offsets and markers that exactly-once applications write to {@code __consumer_offsets}. */
class TransactionalOffsetsIT {
    private static final int TRANSACTIONS = 200;

    /** Less than half of what the markers alone take, at 78 bytes each. */
    private static final int BOUND_BYTES = 7000;

    @Test
    void theOffsetsTopicStaysBoundedAndKeepsTheLastCommittedOffset(@TempDir Path data) throws Exception {
        // Given
        try (SluiceBroker broker = start(data);
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            transactions.createTopic();

            // When
            for (int offset = 1; offset <= TRANSACTIONS; offset++) {
                transactions.commit("committed", offset);
            }

            // Then: it shrinks while more transactions arrive, ever more slowly so that any disk catches up
            Awaitility.await()
                    .pollInSameThread()
                    .pollInterval(IterativePollInterval.iterative(pause -> pause.plusMillis(50)))
                    .untilAsserted(() -> {
                        transactions.abort("aborted", 0);
                        assertThat(transactions.offsetsTopicBytes()).isBetween(1L, (long) BOUND_BYTES);
                    });
        }
        try (SluiceBroker broker = start(data);
                SampleTransactions transactions = new SampleTransactions(broker.bootstrap())) {
            assertThat(transactions.committedOffset()).isEqualTo(TRANSACTIONS);
        }
    }

    private static SluiceBroker start(Path data) throws Exception {
        return SluiceBroker.builder()
                .dataDirectory(data)
                .config("offsets.topic.num.partitions", "1")
                .config("transaction.state.log.num.partitions", "1")
                .config("log.roll.ms", "100")
                .config("log.cleaner.delete.retention.ms", "0")
                .config("log.cleaner.min.cleanable.ratio", "0")
                .config("log.cleaner.backoff.ms", "10")
                .start();
    }
}
