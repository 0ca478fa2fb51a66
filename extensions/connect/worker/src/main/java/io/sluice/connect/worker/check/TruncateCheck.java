/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check;

import static io.sluice.connect.worker.check.SourceDatabase.rows;

import io.sluice.connect.worker.check.Table.Trait;
import io.sluice.connect.worker.truncate.TruncateSettings;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds the ways in which a source's table can be emptied without a record. */
record TruncateCheck(DebeziumSettings settings, Connection connection) {
    /** The remedy keeps the other operations, because a published update needs a replica identity. */
    private static final String PUBLISH = """
            SELECT format('ALTER PUBLICATION %I SET (publish = %L)', pubname, concat_ws(',',
                CASE WHEN pubinsert THEN 'insert' END, CASE WHEN pubupdate THEN 'update' END,
                CASE WHEN pubdelete THEN 'delete' END, 'truncate'))
            FROM pg_publication p WHERE pubname = ? AND to_jsonb(p) ->> 'pubtruncate' IS DISTINCT FROM 'true'""";

    private static final String MYSQL_PARTITIONED = """
            SELECT CONCAT(table_schema, '.', table_name) FROM information_schema.tables
            WHERE create_options LIKE '%partitioned%'""";

    List<String> warnings(List<Table> copied) throws SQLException {
        var truncates = new TruncateSettings(settings.all());
        if (!settings.streams() || truncates.acceptsLoss()) {
            return List.of();
        }
        List<String> lines = new ArrayList<>();
        truncates.sourceWarning().ifPresent(lines::add);
        if (settings.isPostgres()) {
            ofPostgres().forEach(line -> lines.add(line + truncates.howToAccept()));
        }
        List<Table> partitioned = partitioned(copied);
        if (!partitioned.isEmpty()) {
            lines.add("no record is sent when a partition of " + Finding.names(partitioned)
                    + " is truncated, dropped, attached or detached; do the same in each copy");
        }
        return lines;
    }

    private List<String> ofPostgres() throws SQLException {
        String loss = " leaves out TRUNCATE, so a copy keeps the old rows; ";
        if (!settings.choice("plugin.name", "").equals("pgoutput")) {
            return List.of("decoderbufs" + loss + "create a source with plugin.name=pgoutput");
        }
        return rows(connection, PUBLISH, settings.choice("publication.name", "dbz_publication")).stream()
                .map(row -> "the publication" + loss + "run " + row.get(0))
                .toList();
    }

    private List<Table> partitioned(List<Table> copied) throws SQLException {
        Set<String> ofMySql = new HashSet<>();
        if (!settings.isPostgres()) {
            rows(connection, MYSQL_PARTITIONED).forEach(row -> ofMySql.add(row.get(0)));
        }
        return copied.stream()
                .filter(table -> table.is(Trait.PARTITIONED) || ofMySql.contains(table.name()))
                .toList();
    }
}
