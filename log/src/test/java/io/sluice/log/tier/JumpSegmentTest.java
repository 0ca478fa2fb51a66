/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static io.sluice.log.OffsetJumps.SIZE;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.LogView;
import io.sluice.log.OffsetJumps;
import io.sluice.log.TierMark;
import io.sluice.log.batch.BatchBuilder;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class JumpSegmentTest {
    @Test
    void aLogContinuesBehindTheJumpAndReadersCrossIt() throws IOException {
        TieredRig rig = uploaded(2);

        Manifest manifest = jump(rig, 1);
        rig.tiered.restartAt(
                0, new TierMark(1, SIZE + 2, manifest.bytes()), rig.objects().trailerAt(manifest, SIZE + 2));
        assertThat(rig.batchesAt(150).get(0).recordCount()).isZero();
        assertThat(rig.batchesAt(150).get(0).lastOffset()).isEqualTo(SIZE + 1);
        rig.append(BatchBuilder.create().add(TieredRig.START_MS + 2, null, new byte[1]));
        assertThat(rig.batchesAt(150).get(0).baseOffset()).isEqualTo(SIZE + 2);
        rig.tiered.roll();
        rig.uploadAndEvict();

        assertThat(rig.readCommitted()).containsExactly(0L, 1L, SIZE + 2);
        assertThat(rig.ask(view -> view.offsetForTimestamp(TieredRig.START_MS + 2, LogView.Bound.LOG_END))
                        .offset())
                .isEqualTo(SIZE + 2);
    }

    @Test
    void eachRestoreJumpsOnce() throws IOException {
        TieredRig rig = uploaded(2);
        Manifest first = jump(rig, 1);

        assertThat(jump(rig, 1)).isEqualTo(first);
        assertThat(JumpSegment.startIn(first)).isEqualTo(2);
        assertThat(jump(rig, 2).endOffset()).isEqualTo(2 * SIZE + 2);
    }

    @Test
    void aPartitionWithoutUploadsPassesTheOffsetsOfAllEarlierRestores() throws IOException {
        assertThat(jump(new TieredRig(), 3).endOffset()).isEqualTo(3 * SIZE);
    }

    @Test
    void aMissingObjectDoesNotPreventTheJump() throws IOException {
        TieredRig rig = uploaded(2);
        rig.store.delete(rig.keyOfSegment(0));

        assertThat(jump(rig, 1).endOffset()).isEqualTo(SIZE + 2);
    }

    @Test
    void countsLeaveOutTheJumps() {
        assertThat(OffsetJumps.between(40, 100)).isEqualTo(60);
        assertThat(OffsetJumps.between(40, 2 * SIZE + 100)).isEqualTo(60);
        assertThat(OffsetJumps.between(150, SIZE + 100)).isZero();
        assertThat(OffsetJumps.between(Long.MAX_VALUE, 100)).isZero();
        assertThat(OffsetJumps.target(SIZE - 1, OffsetJumps.EXACT_RESTORES_MAX)).isLessThan(1L << 53);
    }

    private static TieredRig uploaded(int records) throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(records);
        rig.tiered.roll();
        rig.uploadAndEvict();
        return rig;
    }

    private static Manifest jump(TieredRig rig, int restores) throws IOException {
        JumpSegment.append(rig.objects(), restores);
        return rig.objects().load().manifest();
    }
}
