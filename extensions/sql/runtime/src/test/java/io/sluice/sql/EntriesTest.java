/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.sql.catalog.Entries;
import io.sluice.sql.catalog.EntryFormat;
import io.sluice.sql.definition.Catalog;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The catalog through its stored form. Every query of {@link CasesTest} takes this way too. */
class EntriesTest {
    private final Entries entries = new Entries();
    private final Catalog catalog = defined();

    private static Catalog defined() {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("""
                CREATE TYPE `a/b` AS STRUCT<x INT>;
                CREATE STREAM s (k STRING KEY, v DOUBLE) WITH (kafka_topic = 's2', value_format = 'JSON');
                CREATE STREAM first AS SELECT k, v * -0E0 AS a, 1.50 AS b, 3000000000 AS c, 100. AS d FROM s WHERE k <> '';
                CREATE TABLE second AS SELECT k, COUNT(*) AS n FROM s WINDOW SESSION (1 MINUTE) GROUP BY k EMIT FINAL;
                """);
        return planning.catalog();
    }

    private void store(Catalog before, Catalog after) {
        Entries.difference(before, after)
                .forEach((key, entry) -> entries.apply(key, entry == null ? null : EntryFormat.write(entry)));
    }

    @Test
    void whatIsStoredIsReadEqual() {
        store(Catalog.EMPTY, catalog);

        assertThat(entries.snapshot().unreadable()).isEmpty();
        assertThat(Entries.difference(catalog, entries.snapshot().catalog())).isEmpty();
    }

    @Test
    void aChangedEntryCountsOnlyWithItsNewSize() {
        entries.apply("type/A", new byte[10]);
        entries.apply("type/B", new byte[20]);
        entries.apply("type/C", new byte[40]);
        entries.apply("type/C", null);

        assertThat(entries.bytesWith(Map.of("type/A", new byte[1], "type/D", new byte[100])))
                .isEqualTo(121);
    }

    @Test
    void aRemovedEntryIsGone() {
        store(Catalog.EMPTY, catalog);

        store(catalog, Catalog.EMPTY);

        assertThat(entries.snapshot().catalog()).isEqualTo(Catalog.EMPTY);
    }

    @Test
    void anEntryOfALaterVersionStopsOnlyItsOwnQuery() {
        store(Catalog.EMPTY, catalog);

        entries.apply("query/CSAS_FIRST_1", "{\"version\": 2, \"entry\": {}}".getBytes(UTF_8));

        assertThat(entries.snapshot().catalog().queries()).containsOnlyKeys("CTAS_SECOND_2");
        assertThat(entries.snapshot().unreadableQueries().get("CSAS_FIRST_1")).contains("it has the version 2");
    }
}
