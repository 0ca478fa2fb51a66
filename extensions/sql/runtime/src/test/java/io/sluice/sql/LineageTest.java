/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.definition.Catalog;
import io.sluice.sql.definition.Lineage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A reader may judge lateness by a partition only if the queries that write it keep the order of times. */
class LineageTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "CREATE STREAM o AS SELECT * FROM l PARTITION BY a|true",
                "CREATE STREAM o AS SELECT * FROM l JOIN t ON l.k = t.k|true",
                "CREATE STREAM o AS SELECT * FROM l JOIN r WITHIN 1 HOUR ON l.k = r.k|true",
                "CREATE STREAM o WITH (timestamp = 'a') AS SELECT * FROM l|false",
                "CREATE STREAM m AS SELECT * FROM l; INSERT INTO m SELECT * FROM r; CREATE STREAM o AS SELECT * FROM m|false",
                "CREATE STREAM o AS SELECT * FROM l LEFT JOIN r WITHIN 1 HOUR GRACE PERIOD 1 HOUR ON l.k = r.k|false",
                "CREATE TABLE o AS SELECT * FROM t|false",
            })
    void aResultIsOrdered(String statements, boolean ordered) {
        Catalog catalog = after(statements);

        assertThat(new Lineage(catalog).isOrdered(catalog.source(Name.unquoted("o"))))
                .isEqualTo(ordered);
    }

    @Test
    void onlyAJoinWithAStreamTurnsTheCacheOfItsTableOff() {
        String copy = "CREATE TABLE u AS SELECT * FROM t;";

        assertThat(new Lineage(after(copy)).uncached()).isEmpty();
        assertThat(new Lineage(after(copy + "CREATE STREAM o AS SELECT * FROM l JOIN u ON l.k = u.k")).uncached())
                .containsExactly(1L);
    }

    private static Catalog after(String statements) {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE STREAM l (k STRING KEY, a BIGINT) WITH (kafka_topic = 'l2', value_format = 'JSON');
                CREATE STREAM r (k STRING KEY, a BIGINT) WITH (kafka_topic = 'r2', value_format = 'JSON');
                CREATE TABLE t AS SELECT k, COUNT(*) AS n FROM r GROUP BY k;
                """ + statements);
        return planning.catalog();
    }
}
