/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.LogConfig;
import io.sluice.log.TestConfig;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What compaction removes of transactions, and when. */
class TransactionCompactionTest {
    private static final long RETENTION_MS = LogConfig.DEFAULTS.deleteRetentionMs();

    private final TestConfig config =
            new TestConfig().compactEagerly().segmentBytes(4000).segmentMs(10);
    private TestReplica replica;

    @BeforeEach
    void open() throws IOException {
        replica = new TestReplica(config);
    }

    @Test
    void onlyTheNewestCommittedRecordsAndTheMarkersInUseRemain() throws IOException {
        // Given
        for (int i = 0; i < 1000; i++) {
            replica.send(7, i, 0, "k" + i / 2 % 3);
            replica.end(7, i + 1, i % 2 == 0);
        }
        compactAfter(0, true);
        compactAfter(0, true);
        compactAfter(RETENTION_MS / 2, true);
        assertThat(markers()).hasSize(1000);

        // When
        compactAfter(RETENTION_MS / 2, true);
        replica.restart();

        // Then
        assertThat(TestReplica.readCommitted(replica.replicated(), 1000)).startsWith(1988L, 1992L, 1996L);
        assertThat(markers()).containsExactly(1989L, 1993L, 1997L, 1999L);
        assertThat(replica.log.view().abortedTransactions(0, 2000)).isEmpty();
    }

    @Test
    void aReplicaThatWasAwayStillGetsTheMarkerOfItsOpenTransaction() throws IOException {
        // Given
        TestReplica follower = new TestReplica(config);
        replica.send(7, 0, 0, "aborted");
        follower.follow(replica.replicated());
        replica.end(7, 0, false);
        replica.send(7, 0, 1, "committed");
        replica.end(7, 0, true);
        for (int i = 0; i < 4; i++) {
            compactAfter(RETENTION_MS, false);
        }

        // When
        follower.follow(replica.replicated());

        // Then
        assertThat(TestReplica.readCommitted(follower.replicated(), 1000)).startsWith(2L);
    }

    @Test
    void aTombstoneExpiresOnlyWhenNoReplicaIsAway() throws IOException {
        // Given
        replica.append(replica.batch("k").build());
        replica.append(
                BatchBuilder.create().add(replica.nowMs, new byte[] {'k'}, null).build());
        for (int i = 0; i < 4; i++) {
            compactAfter(RETENTION_MS, false);
        }
        assertThat(TestReplica.readCommitted(replica.replicated(), 1000)).startsWith(1L);

        // When
        compactAfter(0, true);

        // Then
        assertThat(TestReplica.readCommitted(replica.replicated(), 1000)).doesNotContain(0L, 1L);
    }

    @Test
    void aRecordOfAnOpenTransactionReplacesNothing() throws IOException {
        // Given
        replica.append(replica.batch("a").build());
        replica.send(7, 0, 0, "a");

        // When
        compactAfter(0, true);

        // Then
        assertThat(TestReplica.readCommitted(replica.replicated(), 1000)).containsExactly(0L);
    }

    /** A plain record starts a new segment, so that all earlier ones can be compacted. */
    private void compactAfter(long ms, boolean allReplicasInSync) throws IOException {
        replica.nowMs += ms + 11;
        replica.append(replica.batch("plain").build());
        replica.replicated();
        replica.compact(allReplicasInSync);
    }

    private List<Long> markers() throws IOException {
        return replica.batches().stream()
                .filter(Batch::isControl)
                .map(Batch::baseOffset)
                .toList();
    }
}
