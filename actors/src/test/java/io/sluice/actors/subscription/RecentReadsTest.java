/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecentReadsTest {
    private final AtomicLong bytes = new AtomicLong();
    private final RecentReads reads = new RecentReads(() -> 3_000, bytes);

    private static PartitionRead.Batches read(long from, long next, int size) {
        return new PartitionRead.Batches(List.of(new DecodedBatch(from, next, List.of(), size)), false);
    }

    @Test
    void theReadersOfALogFindEachOthersReads() {
        var read = read(10, 20, 1_000);

        reads.new Slot().keep("orders", read);

        assertThat(reads.find("orders", 10)).contains(read);
        assertThat(reads.find("orders", 19)).contains(read);
        assertThat(reads.find("orders", 9)).isEmpty();
        assertThat(reads.find("orders", 20)).isEmpty();
        assertThat(reads.find("invoices", 10)).isEmpty();
    }

    @Test
    void aReaderKeepsOnlyItsLatestReadAndNothingWhenItEnds() {
        var slot = reads.new Slot();

        slot.keep("orders", read(0, 10, 1_000));
        slot.keep("orders", read(10, 20, 500));

        assertThat(reads.find("orders", 0)).isEmpty();
        assertThat(bytes).hasValue(500);
        slot.clear();
        assertThat(bytes).hasValue(0);
    }

    @Test
    void stalledReadersGiveWayToOneThatGoesOn() {
        var healthy = read(0, 10, 1_000);
        reads.new Slot().keep("healthy", healthy);

        for (int stalled = 0; stalled < 100; stalled++) {
            reads.new Slot().keep(stalled, read(0, 10, 1_000));
            assertThat(reads.find("healthy", 5)).contains(healthy);
        }

        assertThat(bytes).hasValue(3_000);
        assertThat(reads.find(0, 5)).isEmpty();
    }

    @Test
    void aReadAboveTheLimitStaysAlone() {
        var large = read(10, 20, 9_000);
        reads.new Slot().keep("orders", read(0, 10, 1_000));

        reads.new Slot().keep("orders", large);

        assertThat(reads.find("orders", 10)).contains(large);
        assertThat(bytes).hasValue(9_000);
    }
}
