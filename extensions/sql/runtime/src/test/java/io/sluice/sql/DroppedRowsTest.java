/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.evaluation.Counts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each row that a query leaves out is counted with its reason, and state that nobody needs goes away. */
class DroppedRowsTest {
    private static final String WINDOWS =
            "SELECT k, COUNT(*) FROM l WINDOW TUMBLING (SIZE 10 MILLISECONDS, GRACE PERIOD 5 MILLISECONDS) GROUP BY k";
    private static final String SESSIONS =
            "SELECT k, COUNT(*) FROM l WINDOW SESSION (10 MILLISECONDS, GRACE PERIOD 5 MILLISECONDS) GROUP BY k";
    private static final String STREAMS =
            "SELECT a, b FROM l LEFT JOIN r WITHIN 10 MILLISECONDS GRACE PERIOD 5 MILLISECONDS ON l.k = r.k";
    private static final String TABLE = "SELECT a, c FROM l JOIN t ON l.k = t.k";
    private static final long YEAR_2206 = 7_450_000_000_000L;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                WINDOWS + "|l|x|{}|89|late",
                WINDOWS + "|l|x|{}|90|",
                SESSIONS + "|l|y|{}|84|late",
                SESSIONS + "|l|y|{}|85|",
                STREAMS + "|l|x|{}|74|late",
                STREAMS + "|l|x|{}|75|",
                WINDOWS + "|l||{}|100|",
                TABLE + "|l||{}|100|no_key",
                TABLE + "|t||{}|100|no_key",
                STREAMS + "|r||{}|100|no_key",
                STREAMS + "|l||{}|100|",
                "SELECT c, COUNT(*) FROM t GROUP BY c|t|x|{}|100|",
                WINDOWS + "|l|x||100|no_value",
                "SELECT * FROM l WHERE a > 0|l|x||100|no_value",
                WINDOWS + "|l|x|{|100|unreadable",
                WINDOWS + "|l|x|{}|" + YEAR_2206 + "|future",
                "SELECT * FROM l|l|x|{}|" + YEAR_2206 + "|",
            })
    void oneRowBetweenTwoGoodOnes(String select, String source, String key, String value, long time, String reason) {
        try (DrivenQuery query = new DrivenQuery(select + " EMIT CHANGES", 0, folder)) {
            query.write(source, "x", "{\"c\": 1}", 100);

            query.write(source, key, value, time);
            query.write(source, "x", "{\"c\": 1}", 101);

            assertThat(query.counts().dropped()).isEqualTo(reason == null ? Map.of() : Map.of(reason, 1L));
        }
    }

    @Test
    void theTimestampOfANullValueMakesNoRowWithATimeColumnLate() {
        String timed =
                "CREATE STREAM e (k STRING KEY, ts BIGINT) WITH (kafka_topic = 'e1', value_format = 'JSON', timestamp = 'ts');";
        try (DrivenQuery query =
                new DrivenQuery(timed + WINDOWS.replace("FROM l", "FROM e") + " EMIT CHANGES", 0, folder)) {
            query.write("e", "x", null, 1_000_000);
            query.write("e", "x", "{\"ts\": 1}", 1_000_000);

            assertThat(query.rows()).containsExactly("[x, 1]");
        }
    }

    @Test
    void aFractionInAnIntegerIsUnreadable() {
        try (DrivenQuery query = new DrivenQuery("SELECT a FROM l EMIT CHANGES", 0, folder)) {
            query.write("l", "x", "{\"a\": 1.5}", 0);
            query.write("l", "x", "{\"a\": 2}", 0);

            assertThat(query.rows()).containsExactly("[2]");
            assertThat(query.counts()).isEqualTo(new Counts(1, 0, 0, Map.of("unreadable", 1L)));
        }
    }

    @Test
    void aRowJoinsTheVersionOfItsTimeOrCountsAWarning() {
        try (DrivenQuery query = new DrivenQuery(TABLE + " EMIT CHANGES", 0, folder)) {
            query.write("t", "x", "{\"c\": 1}", 10);
            query.write("t", "x", "{\"c\": 2}", 20);
            query.write("t", "x", null, 30);
            query.write("t", "x", "{\"c\": 3}", 40);

            List.of(9, 10, 19, 20, 30, 39, 40).forEach(time -> query.write("l", "x", "{\"a\": " + time + "}", time));

            assertThat(query.rows()).containsExactly("[9, 3]", "[10, 1]", "[19, 1]", "[20, 2]", "[40, 3]");
            assertThat(query.counts().warnings()).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                WINDOWS + " EMIT CHANGES|l",
                WINDOWS + " EMIT FINAL|l",
                SESSIONS + " EMIT FINAL|l",
                STREAMS + " EMIT CHANGES|r",
                TABLE + " EMIT CHANGES|t"
            })
    void stateDoesNotGrowWithHistory(String select, String other) {
        try (DrivenQuery query = new DrivenQuery(select, 0, folder)) {
            for (int i = 0; i < 300; i++) {
                query.write(other, "k" + i / 3, i % 3 == 2 ? null : "{}", i * 100_000L);
                query.write("l", "k" + i / 3, "{}", i * 100_000L);
            }

            assertThat(query.storedEntries()).isBetween(1L, 10L);
        }
    }

    @Test
    void moreWindowsCloseAtOnceThanOneTurnEmits() {
        try (DrivenQuery query = new DrivenQuery(WINDOWS + " EMIT FINAL", 0, folder)) {
            IntStream.range(0, 2_500).forEach(i -> query.write("l", "k" + i, "{}", 0));

            query.write("l", "x", "{}", 15);

            assertThat(query.rows()).hasSize(2_500).doesNotHaveDuplicates();
        }
    }
}
