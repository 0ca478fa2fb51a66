/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchBuilder;
import io.sluice.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;

class FetchCheckTest {
    @Test
    void aFollowerStopsBeforeAGapThatNobodyHasVerified() {
        assertThat(accepted(5, 6, 9)).containsExactly(5L, 6L);
    }

    @Test
    void batchesThatBeginWithAGapWereVerifiedByTheirSource() {
        assertThat(accepted(6, 7, 9)).containsExactly(6L, 7L, 9L);
    }

    /** By a log that ends at offset 5. */
    private static List<Long> accepted(long... offsets) {
        ByteBuffer batches = ByteBuffer.allocate(1_000);
        for (long offset : offsets) {
            int at = batches.position();
            batches.put(BatchBuilder.create().add(0, null, new byte[1]).build());
            BatchHeader.stampPlace(batches, at, offset, 0);
        }
        FetchCheck.cutAtGap(batches.flip(), 5);
        return Batch.in(batches).stream().map(Batch::baseOffset).toList();
    }
}
