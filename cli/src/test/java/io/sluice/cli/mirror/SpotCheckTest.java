/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpotCheckTest {
    @ParameterizedTest
    @CsvSource({"CreateTime,0,true", "CreateTime,-1,false", "LogAppendTime,5,false"})
    void onlyARecordThatKeepsItsTimestampCanBeFound(String type, long timestamp, boolean isKept) {
        Topic copy = Topics.orders(1, 1, "message.timestamp.type=" + type);

        assertThat(copy.keepsTimestamp(timestamp)).isEqualTo(isKept);
    }

    @ParameterizedTest
    @CsvSource({"0,true", "1,false", "2,false", "3,true"})
    void compactionExcusesOnlyReplacedRecordsAndTombstones(long offset, boolean isExcused) {
        Log log = ListLog.of(1, 2, 1, -3);

        assertThat(SpotCheck.isObsolete(log.first(offset).orElseThrow(), log)).isEqualTo(isExcused);
    }

    @ParameterizedTest
    @CsvSource({
        "delete,retention.ms=999,true",
        "delete,retention.ms=1001,false",
        "delete,retention.ms=-1,false",
        "delete,retention.bytes=5,true",
        "compact,retention.ms=999,false"
    })
    void retentionExcusesOnlyWhatItMayDelete(String policy, String setting, boolean isExcused) {
        Topic copy = Topics.orders(1, 1, "cleanup.policy=" + policy, setting);

        assertThat(copy.mayHaveExpired(Duration.ofSeconds(1))).isEqualTo(isExcused);
    }
}
