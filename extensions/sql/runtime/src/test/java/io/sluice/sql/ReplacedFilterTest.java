/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplacedFilterTest {
    @Test
    void aTableCanGainAColumnButNotComputeOneAnew() {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE TABLE t (k STRING PRIMARY KEY, n INT) WITH (kafka_topic = 't1', value_format = 'JSON');
                CREATE TABLE o AS SELECT k, n * 2 AS m FROM t;
                CREATE OR REPLACE TABLE o AS SELECT k, n * 2 AS m, n FROM t;
                """);

        Throwable refusal =
                catchThrowable(() -> planning.run("CREATE OR REPLACE TABLE o AS SELECT k, n * 3 AS m, n FROM t;"));

        assertThat(refusal).hasMessageContaining("the expression of M");
    }

    @ParameterizedTest
    @CsvSource({
        "'', WHERE n > 1, true",
        "WHERE n > 1, '', true",
        "WHERE n > 1, WHERE n > 2, true",
        "WHERE n > 1, WHERE n>1, false"
    })
    void aNewFilterOfATableIsRefused(String before, String after, boolean isRefused) {
        Planning planning = new Planning(Limits.DEFAULT);

        Throwable refusal = catchThrowable(() -> planning.run("""
                CREATE TABLE t (k STRING PRIMARY KEY, n INT) WITH (kafka_topic = 't1', value_format = 'JSON');
                CREATE TABLE o AS SELECT * FROM t %s;
                CREATE OR REPLACE TABLE o AS SELECT * FROM t %s;
                """.formatted(before, after)));

        assertThat(refusal != null && refusal.getMessage().contains("WHERE or HAVING over a table"))
                .as("%s", refusal)
                .isEqualTo(isRefused);
    }
}
