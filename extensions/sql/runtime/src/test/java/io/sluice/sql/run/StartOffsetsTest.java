/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.Limits;
import io.sluice.sql.Planning;
import io.sluice.sql.plan.Plan;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartOffsetsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            CREATE TABLE o AS SELECT k, SUM(a) AS total FROM s GROUP BY k | true
            SELECT COUNT(*) FROM s EMIT CHANGES | true
            CREATE STREAM o AS SELECT * FROM s WHERE a > 0 | false
            """)
    void onlyAnAggregateReadsAStreamFromItsStart(String statement, boolean earliest) {
        Plan plan = new Planning(Limits.DEFAULT)
                .run("CREATE STREAM s (k STRING KEY, a INT) WITH (kafka_topic = 's1', value_format = 'JSON');"
                        + statement)
                .orElseThrow();

        assertThat(StartOffsets.of(plan)).containsEntry("s1", earliest);
    }
}
