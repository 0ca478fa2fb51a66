/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.backup.job;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.backup.catalog.BackupInfo;
import io.sluice.node.notice.Notice;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {
    private static final long HOUR = 3_600_000;
    private static final long NOW = 1_000 * HOUR;

    private final Schedule schedule = new Schedule(HOUR, 5 * HOUR);

    @Test
    void aNewControllerContinuesFromTheLastScheduledBackup() {
        schedule.load(List.of(backup(NOW, true), backup(NOW + 5_000, false)));

        assertThat(schedule.isDue(NOW + HOUR - 1)).isFalse();
        assertThat(schedule.isDue(NOW + HOUR)).isTrue();
        assertThat(schedule.isDue(NOW - HOUR))
                .as("after the clock was set back")
                .isTrue();
        assertThat(schedule.ageSeconds(NOW + 7_000)).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"1, 10000", "2, 20000", "100, 900000"})
    void aFailedBackupIsRepeatedSoonerThanTheInterval(int failures, long waitMs) {
        schedule.load(List.of());

        IntStream.range(0, failures).forEach(i -> schedule.failed(NOW, "no key"));

        assertThat(schedule.isDue(NOW + waitMs - 1)).isFalse();
        assertThat(schedule.isDue(NOW + waitMs)).isTrue();
    }

    @Test
    void aCatalogThatCannotBeReadMakesBackupsOverdue() {
        schedule.activate(NOW);

        assertThat(schedule.isOverdue(NOW + 2 * HOUR)).isFalse();
        assertThat(schedule.isOverdue(NOW + 3 * HOUR)).isTrue();
    }

    @Test
    void aDeposedControllerReportsNothing() {
        schedule.activate(NOW);
        schedule.load(List.of(backup(NOW, true)));

        schedule.deactivate();

        assertThat(schedule.isOverdue(NOW + 3 * HOUR)).isFalse();
        assertThat(schedule.ageSeconds(NOW)).isEqualTo(-1);
        assertThat(schedule.needsCatalog(NOW)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"5, true, 0", "6, true, 1", "100, true, 1", "100, false, 0"})
    void theLastGoodBackupBeforeTheRetentionStays(int hours, boolean scheduled, int expired) {
        BackupInfo oldest = backup(NOW, true);
        BackupInfo damaged = new BackupInfo("b", NOW + 2 * HOUR, 0, NOW + 2 * HOUR, true, false, 0, 0, 0, 0, true);
        List<BackupInfo> listed = List.of(backup(NOW - HOUR, false), oldest, backup(NOW + HOUR, true), damaged);

        assertThat(listed)
                .filteredOn(schedule.expired(listed, backup(NOW + hours * HOUR, scheduled)))
                .hasSize(expired)
                .allMatch(oldest::equals);
    }

    private static BackupInfo backup(long timeMs, boolean scheduled) {
        return new BackupInfo("b", timeMs, 0, timeMs, scheduled, false, 0, 0, 0, 0, false);
    }

    @Test
    void aFailureIsInTheVerdictUntilABackupSucceeds() {
        Schedule hourly = new Schedule(3_600_000, -1);
        hourly.activate(0);

        hourly.failed(1, "the key\nis missing");

        assertThat(hourly.notices(2, true))
                .extracting(Notice::text)
                .containsExactly("scheduled backups fail: the key is missing");
        assertThat(hourly.notices(2, false)).extracting(Notice::text).containsExactly("scheduled backups fail");
        hourly.succeeded();
        assertThat(hourly.notices(2, true)).isEmpty();
        assertThat(hourly.notices(3 * 3_600_000, true)).singleElement().matches(Notice::severe);
    }
}
