/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.lookup.KeyCondition;
import io.sluice.sql.plan.Plan;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A wrong key would hide rows, and a missed one only costs a scan. */
class KeyConditionTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            a = 1 AND b = 'x'                           | [[1, x]]
            'x' = b AND v > 3 AND 1 = t.a               | [[1, x]]
            a IN (1, 2, 1) AND (b = 'x' OR b = 'y')     | [[1, x], [1, y], [2, x], [2, y]]
            a = 1                                       | scan
            a = 1 AND (b = 'x' OR v = 2)                | scan
            a = 1 AND NOT (b = 'x')                     | scan
            a NOT IN (1) AND b = 'x'                    | scan
            a = 1.0 AND b = 'x'                         | scan
            a IN ('1') AND b = 'x'                      | scan
            a = v AND b = 'x'                           | scan
            """)
    void findsTheKeysOfACondition(String condition, String expected) {
        Plan plan = new Planning(Limits.DEFAULT)
                .run("CREATE TABLE t (a BIGINT PRIMARY KEY, b STRING PRIMARY KEY, v INT) WITH (kafka_topic = 't1',"
                        + " format = 'JSON');SELECT * FROM t WHERE " + condition)
                .orElseThrow();

        Optional<List<List<Object>>> keys = KeyCondition.keys(plan);

        assertThat(keys.map(Object::toString).orElse("scan")).isEqualTo(expected);
        assertThat(keys.stream().flatMap(List::stream)).allMatch(key -> key.get(0) instanceof Long);
    }
}
