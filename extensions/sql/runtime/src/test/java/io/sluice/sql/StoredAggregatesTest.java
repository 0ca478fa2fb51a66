/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.sql.catalog.EntryFormat;
import io.sluice.sql.definition.PersistentQuery;
import io.sluice.sql.plan.Plan;
import io.sluice.sql.plan.Step;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stored plan keeps the types of its columns, its grace period and the layout of its state. */
class StoredAggregatesTest {
    private static final String SUMS = "CREATE OR REPLACE TABLE o AS SELECT k, SUM(c) AS total FROM t GROUP BY k";
    private static final String WINDOWS =
            "CREATE OR REPLACE TABLE o AS SELECT k, SUM(a) AS total FROM l WINDOW TUMBLING (SIZE 1 HOUR) GROUP BY k";

    private final Planning planning = DrivenQuery.sources();

    @TempDir
    Path folder;

    /** As releases with narrow sums have stored it. Only its sums have the type BIGINT in a column that is no pseudo column. */
    private Plan stored(String statement) throws IOException {
        planning.run(statement);
        String entry = new String(EntryFormat.write(planning.catalog().query("CTAS_O_1")), UTF_8)
                .replace("\"exact\":true,", "")
                .replace("86400000", "82800000")
                .replaceAll("((TOTAL|aggregate 1)[^}]*},\"type\":\\{\"kind\":)\"BIGINT\"", "$1\"INTEGER\"");
        PersistentQuery query = EntryFormat.read(entry.getBytes(UTF_8), PersistentQuery.class);
        planning.store(query);
        return query.plan();
    }

    @Test
    void aSumThatOutgrowsItsColumnStopsTheQuery() throws IOException {
        try (DrivenQuery query = new DrivenQuery(stored(WINDOWS), 0, folder)) {
            query.write("l", "x", "{\"a\": 1500000000}", 0);
            assertThat(query.rows()).containsExactly("[x, 1500000000]");

            assertThatThrownBy(() -> query.write("l", "x", "{\"a\": 1500000000}", 0))
                    .rootCause()
                    .hasMessageContainingAll("3000000000", "CREATE OR REPLACE");
        }
    }

    @Test
    void rowsWithoutAGroupStayOutAndAreCounted() throws IOException {
        try (DrivenQuery query = new DrivenQuery(stored(WINDOWS), 0, folder)) {
            query.write("l", null, "{\"a\": 1}", 0);

            assertThat(query.rows()).isEmpty();
            assertThat(query.counts().dropped()).containsEntry("no_key", 1L);
        }
    }

    @Test
    void itsOwnStatementWidensTheColumnAndKeepsTheGracePeriod() throws IOException {
        stored(WINDOWS);

        Plan replacement = planning.run(WINDOWS).orElseThrow();

        assertThat(replacement.columns().getLast().type()).hasToString("BIGINT");
        assertThat(replacement
                        .aggregate()
                        .flatMap(Step.Aggregate::window)
                        .orElseThrow()
                        .grace())
                .hasValue(82_800_000);
    }

    @Test
    void aReplacementKeepsTheLayoutOfTheSumsOfATable() throws IOException {
        stored(SUMS);

        assertThat(planning.run(SUMS).flatMap(Plan::aggregate).orElseThrow().exact())
                .isFalse();
    }
}
