/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.EndMarker;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TieredFullDiskTest {
    @ParameterizedTest
    @ValueSource(longs = {0, 40})
    void aLogClosesAndOpensWithAllItsSegments(long evictedBefore) throws IOException {
        TieredRig rig = new TieredRig();
        rig.append(40);
        rig.tiered.roll();
        rig.upload();
        rig.faults.freeBytes(0);
        rig.tiered.evictBefore(evictedBefore);
        rig.log.maintain();

        rig.log.close();
        openOnAFullDisk(rig);

        assertThat(rig.log.view().localStartOffset()).isZero();
        assertThat(rig.readCommitted()).hasSize(40);
    }

    @Test
    void abortedRecordsStayHiddenIfTheirFileCannotBeWritten() throws IOException {
        TieredRig rig = new TieredRig();
        rig.faults.failOn(operation -> operation.startsWith("append") && operation.contains(".aborted"));
        rig.append(BatchBuilder.create()
                .add(TieredRig.START_MS, null, new byte[1])
                .producer(7, (short) 0, 0)
                .transactional());
        rig.log.prepareMarker(new EndMarker(7, (short) 0, false, 1), 1, 1);
        rig.log.write();

        rig.append(40);

        assertThat(rig.readCommitted()).hasSize(40).doesNotContain(0L);
        openOnAFullDisk(rig);
        assertThat(rig.readCommitted()).hasSize(40).doesNotContain(0L);
    }

    private static void openOnAFullDisk(TieredRig rig) throws IOException {
        rig.freeBytesAtOpening = 0;
        rig.open(rig.files);
        rig.log.advanceHighWatermark(Long.MAX_VALUE);
    }
}
