/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.directory;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.partition.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskGuardTest {
    private static final TopicPartition ORDERS = new TopicPartition(new UUID(1, 1), "orders", 0);
    private static final TopicPartition OFFSETS = new TopicPartition(new UUID(1, 2), "offsets", 0);

    private DiskSpace space;
    private final DiskGuard guard =
            new DiskGuard(() -> Optional.ofNullable(space), 100, OFFSETS::equals, space -> false, check -> {});

    private void measure(long total, long free) {
        space = new DiskSpace(total, free);
        guard.check();
    }

    @ParameterizedTest
    @CsvSource({"10000, 101, true", "10000, 100, false", "1000, 51, true", "1000, 50, false"})
    void itKeepsItsMinimumFreeOrATwentiethOfASmallDisk(long total, long free, boolean admitted) {
        measure(total, free);

        assertThat(guard.admits(ORDERS, 1)).isEqualTo(admitted);
        assertThat(guard.admits(OFFSETS, 1)).isTrue();
    }

    @Test
    void itCountsWhatItAdmitsUntilTheNextCheck() {
        measure(10_000, 150);
        assertThat(Stream.generate(() -> guard.admits(ORDERS, 30)).limit(3)).containsExactly(true, true, false);

        guard.check();

        assertThat(guard.admits(ORDERS, 30)).isTrue();
    }

    @Test
    void admittedBytesCallForOneCheck() {
        List<Runnable> checks = new ArrayList<>();
        DiskGuard eager = new DiskGuard(
                () -> Optional.of(new DiskSpace(10_000, 10_000)), 100, OFFSETS::equals, disk -> false, checks::add);
        eager.check();
        eager.admits(ORDERS, 199);
        assertThat(checks).isEmpty();

        eager.admits(ORDERS, 1);
        eager.admits(ORDERS, 500);

        assertThat(checks).hasSize(1);
    }

    @Test
    void roomThatACheckMakesCountsAtOnce() {
        space = new DiskSpace(10_000, 0);
        Predicate<DiskSpace> relief = full -> {
            space = new DiskSpace(10_000, 3_000);
            return true;
        };
        DiskGuard relieved = new DiskGuard(() -> Optional.of(space), 100, OFFSETS::equals, relief, check -> {});

        relieved.check();

        assertThat(relieved.admits(ORDERS, 1)).isTrue();
    }

    @Test
    void aDiskOfUnknownSizeRefusesNothing() {
        measure(10_000, 0);

        space = null;
        guard.check();

        assertThat(guard.admits(ORDERS, 1)).isTrue();
    }

    @Test
    void aLimitNeverAddsSpace() {
        assertThat(new DiskSpace(1_000, 10).limitedTo(500, 100)).isEqualTo(new DiskSpace(500, 10));
        assertThat(new DiskSpace(1_000, 900).limitedTo(500, 600)).isEqualTo(new DiskSpace(500, 0));
    }

    @ParameterizedTest
    @CsvSource({"100, 5", "40, 2", "0, 0"})
    void onlyNeededCopiesGetHalfOfWhatWasLeft(long free, int copies) {
        measure(10_000, free);

        assertThat(guard.admitsCopy(ORDERS, 10, false)).isFalse();
        for (int copy = 1; copy <= copies; copy++) {
            assertThat(guard.admitsCopy(ORDERS, 10, true)).isTrue();
            measure(10_000, free - 10L * copy);
        }
        assertThat(guard.admitsCopy(ORDERS, 10, true)).isFalse();
        assertThat(guard.admitsCopy(OFFSETS, 10, false)).isTrue();
    }
}
