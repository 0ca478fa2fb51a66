/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replacements that are refused, with their causes. {@code replacements.json} has those that are accepted. */
class ReplacementTest {
    private final Planning planning = new Planning(Limits.DEFAULT);

    private void define(String format, String columns) {
        planning.run("CREATE OR REPLACE %s s (%s) WITH (kafka_topic = 's1', format = '%s')"
                .formatted(columns.contains("PRIMARY") ? "TABLE" : "STREAM", columns, format));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            JSON | a BIGINT | a INT | the columns
            JSON | a ARRAY<STRUCT<x STRING>> | a ARRAY<STRUCT<x INT>> | the columns
            AVRO | a DECIMAL(4, 1) | a DECIMAL(4, 2) | the columns
            KAFKA | a INT | a BIGINT | the columns
            DELIMITED | a INT, b INT | b INT, a INT | the columns
            PROTOBUF_NOSR | a INT | a DOUBLE | the columns
            PROTOBUF_NOSR | a STRUCT<y INT> | a STRUCT<x INT, y INT> | the columns
            KAFKA | k INT KEY, a INT | k BIGINT KEY, a INT | the key
            JSON | a INT, h BYTES HEADER('x') | a INT, h BYTES HEADER('y') | headers
            """)
    void theRecordsSoFarMustStayReadable(String format, String old, String next, String cause) {
        define(format, old);

        assertThatThrownBy(() -> define(format, next)).hasMessageContaining(cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a INT, b INT | a INT, b BIGINT | TABLE o AS SELECT a, SUM(b) FROM s GROUP BY a | on which its state depends
            a INT, b STRUCT<x INT> | a INT, b STRUCT<x BIGINT> | TABLE o AS SELECT a, COUNT_DISTINCT(b->x) FROM s GROUP BY a | on which its state depends
            a INT, b INT | b INT, a INT | TABLE o AS SELECT a, SUM(b) FROM s GROUP BY a | a fixed place
            a INT, b INT | a INT, b DOUBLE | TABLE o AS SELECT a, COUNT(*) FROM s GROUP BY a | a fixed place
            a INT | a BIGINT | TABLE o AS SELECT a, COUNT(*) FROM s GROUP BY a | the key
            k INT PRIMARY KEY, a INT, b INT | k INT PRIMARY KEY, a INT, c INT | TABLE o AS SELECT k, a FROM s WHERE a > 0 | a fixed place
            k INT PRIMARY KEY, a INT | k INT PRIMARY KEY, a INT, b INT | TABLE o AS SELECT s.k, n FROM s JOIN t ON a = t.k | would move others
            a INT, c INT | a INT, b INT, c INT | STREAM o WITH (value_format = 'PROTOBUF') AS SELECT * FROM s | the columns
            """)
    void aQueryCannotFollowItsSourceIfWhatItHasWrittenDependsOnTheChange(
            String old, String next, String query, String cause) {
        define("JSON", old);
        planning.run("CREATE TABLE t (k INT PRIMARY KEY, n INT) WITH (kafka_topic = 't1', format = 'JSON')");
        planning.run("CREATE " + query);
        define("JSON", next);

        assertThatThrownBy(() -> planning.run("CREATE OR REPLACE " + query)).hasMessageContaining(cause);
    }

    @Test
    void onlyAStatementThatChangesSomethingRestartsItsQuery() {
        String statement = "CREATE OR REPLACE TABLE o AS SELECT a, COUNT(*) AS n FROM s WHERE a > %d GROUP BY a";
        define("JSON", "a INT");
        planning.run(statement.formatted(1));

        assertThat(planning.run("\n  " + statement.formatted(1))).isEmpty();
        assertThat(planning.run(statement.formatted(2))).isPresent();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            s (a INT) WITH (kafka_topic = 's1', format = 'JSON') |
            s (a BIGINT) WITH (kafka_topic = 's1', format = 'JSON') | other columns
            s (a INT) WITH (kafka_topic = 'r1', format = 'JSON') | another topic
            s (a INT) WITH (kafka_topic = 's1', format = 'DELIMITED') | other formats
            o AS SELECT a FROM s WHERE a > 0 |
            o AS SELECT a FROM s WHERE a > 1 | another query
            o AS SELECT b FROM s | could not define it
            """)
    void aSkippedStatementSaysWhatDiffers(String definition, String difference) {
        define("JSON", "a INT");
        planning.run("CREATE STREAM o AS SELECT a FROM s WHERE a > 0");

        assertThat(planning.run("CREATE STREAM IF NOT EXISTS " + definition)).isEmpty();

        assertThat(planning.warnings())
                .hasSize(difference == null ? 0 : 1)
                .allMatch(warning -> warning.contains(difference));
    }

    @Test
    void aResultLosesAColumnOnlyWhileItsReadersArePaused() {
        String narrower = "CREATE OR REPLACE STREAM o AS SELECT a FROM s";
        define("JSON", "a INT, b INT");
        planning.run("CREATE STREAM o AS SELECT a, b FROM s; CREATE STREAM p AS SELECT * FROM o");
        assertThatThrownBy(() -> planning.run(narrower)).hasMessageContaining("[CSAS_P_2] could no longer read");

        planning.run("PAUSE CSAS_P_2; " + narrower);

        assertThat(planning.warnings())
                .contains("The queries [CSAS_P_2] keep the old columns of O until you replace them");
    }
}
