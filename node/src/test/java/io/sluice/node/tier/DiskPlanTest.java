/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.tier;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.log.SegmentSummary;
import io.sluice.node.directory.DiskSpace;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskPlanTest {
    private static final long MIB = 1 << 20;

    /** Segments of 10 bytes with these times. */
    private static DiskPlan.Replica uploaded(long... timesMs) {
        return new DiskPlan.Replica(
                IntStream.range(0, timesMs.length)
                        .mapToObj(i -> new SegmentSummary(i, i + 1, 10, timesMs[i]))
                        .toList(),
                0);
    }

    private static DiskPlan.Replica active(long bytes) {
        return new DiskPlan.Replica(List.of(), bytes);
    }

    @ParameterizedTest
    @CsvSource({"1000, 0, 0", "200, 0, 0", "199, 0, 101", "0, 0, 300", "500, 350, 150"})
    void aboveTheMarkTenPointsMoreAreFreed(long free, long bytesPerSecond, long excess) {
        assertThat(DiskPlan.excessBytes(new DiskSpace(1_000, free), 80, bytesPerSecond))
                .isEqualTo(excess);
    }

    @ParameterizedTest
    @CsvSource({"1000, 100, 400", "1000, 900, 64", "40, 900, 10"})
    void theCacheShrinksButReadersKeepSome(long free, long excess, long kept) {
        DiskSpace disk = new DiskSpace(10_000 * MIB, free * MIB);

        assertThat(DiskPlan.cacheBytes(disk, excess * MIB, 500 * MIB)).isEqualTo(kept * MIB);
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 0", "1, 0, 1", "30, 1, 2", "31, 2, 2", "999, 3, 3"})
    void theOldestSegmentsOfAllReplicasGoFirst(long excess, int ofFirst, int ofSecond) {
        List<DiskPlan.Action> plan = DiskPlan.of(List.of(uploaded(2, 4, 6), uploaded(1, 3, 5), active(1)), excess, 100);

        assertThat(plan).extracting(action -> action.evicted().size()).containsExactly(ofFirst, ofSecond, 0);
    }

    @Test
    void aLogLosesOnlyItsBeginningWhateverItsTimestamps() {
        DiskPlan.Replica unordered = uploaded(Long.MAX_VALUE, 1);

        List<DiskPlan.Action> plan = DiskPlan.of(List.of(unordered, uploaded(5)), 20, 100);

        assertThat(plan.get(0).evicted()).containsExactly(unordered.uploaded().get(0));
        assertThat(plan.get(1).evicted()).hasSize(1);
    }

    @Test
    void theLargestActiveSegmentsAreRolledBeforeTheMarkIsReached() {
        List<DiskPlan.Action> plan =
                DiskPlan.of(List.of(active(1), active(40), active(0), active(50), active(30)), 0, 400);

        assertThat(plan).extracting(DiskPlan.Action::roll).containsExactly(false, true, false, true, false);
    }

    @Test
    void nothingIsRolledWhileUploadedSegmentsCanMakeRoom() {
        List<DiskPlan.Action> plan = DiskPlan.of(List.of(active(5), uploaded(1, 2, 3)), 10, 10);

        assertThat(plan).noneMatch(DiskPlan.Action::roll);
    }

    @Test
    void aDiskThatOtherFilesFillGetsNoTinySegments() {
        List<DiskPlan.Action> plan = DiskPlan.of(List.of(active(MIB), active(MIB)), 20_000 * MIB, 10_000 * MIB);

        assertThat(plan).noneMatch(DiskPlan.Action::roll);
    }
}
