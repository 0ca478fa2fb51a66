/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static io.sluice.log.OffsetJumps.SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.LogConfig;
import io.sluice.log.LogView;
import io.sluice.log.TierConfig;
import io.sluice.log.backup.SavedLog;
import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.EndMarker;
import io.sluice.log.compaction.MemoryFiles;
import io.sluice.log.partition.LogRestore;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A tiered log after its restore from a whole backup. */
class RestoredTierTest {
    private static final long RESTORE_MS = TieredRig.START_MS + 1_000;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTransactionThatBeginsInTheHistoryKeepsItsOutcome(boolean commit) throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(transactional(0));
        rig.append(30);
        rig.append(transactional(1));
        rig.log.prepareMarker(new EndMarker(7, (short) 0, commit, 0), 1, 1);
        rig.append(1);
        rig.uploadAndEvict();
        List<Long> committed = rig.readCommitted();
        rig.append(transactional(2));

        restore(rig, 1);

        assertThat(rig.log.view().localStartOffset()).isBetween(1L, 31L);
        assertThat(rig.readCommitted())
                .hasSize(committed.size() + 2)
                .containsAll(committed)
                .endsWith(36L, SIZE + 35);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 30, 35})
    void theJumpIsUploadedAndRestoredAgain(long start) throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(30);
        rig.tiered.roll();
        rig.uploadAndEvict();
        restore(rig, 1);
        rig.log.deleteRecordsBefore(start);
        PartitionObjects.Stored stored = rig.objects().load();
        rig.objects().replace(stored, stored.manifest().startingAt(start));
        rig.append(BatchBuilder.create().add(RESTORE_MS + 1, null, null));
        rig.tiered.roll();
        rig.uploadAndEvict();

        restore(rig, 2);

        assertThat(rig.log.view().logStartOffset()).isEqualTo(start);
        assertThat(rig.log.view().localStartOffset()).isEqualTo(SIZE + 31);
        assertThat(rig.log.view().logEndOffset()).isEqualTo(2 * SIZE + 31);
        assertThat(rig.batchesAt(40)).map(Batch::baseOffset).containsExactly(SIZE + 29, SIZE + 30);
        assertThat(rig.ask(view -> view.offsetForTimestamp(RESTORE_MS, LogView.Bound.HIGH_WATERMARK))
                        .offset())
                .isEqualTo(SIZE + 30);
        assertThat(rig.<Long>ask(view -> view.estimatedTimeAt(40))).isEqualTo(RESTORE_MS);
    }

    private static BatchBuilder transactional(int sequence) {
        return BatchBuilder.create()
                .producer(7, (short) 0, sequence)
                .transactional()
                .add(TieredRig.START_MS, null, null);
    }

    private static void restore(TieredRig rig, int restores) throws IOException {
        rig.generation++;
        LogConfig config =
                rig.tiered.config().withTier(new TierConfig(rig.generation, true, false, -1, -1, Long.MAX_VALUE));
        rig.open(SavedLog.of(rig.log, rig.store)
                .restore(new LogRestore(restores, RESTORE_MS, id -> false), config, new MemoryFiles()));
        rig.log.advanceHighWatermark(Long.MAX_VALUE);
    }
}
