/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.clients.Installed;
import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL 18 refuses to update a published table whose replica identity has a generated column. */
class Postgres18DifferentialIT extends PostgresDifferentialIT {
    @Override
    Server startServer(Path folder) throws IOException {
        return new PostgresServer(
                new Postgres(folder, "127.0.0.1", Installed.folder("postgres18").resolve("bin")));
    }

    @Tag("soak")
    @Test
    @Override
    @SuppressWarnings("JUnitMethodInvoked") // The override only adds the tag.
    void hardValuesRandomChangesAndKillsLeaveOnlyAnnouncedDifferences() throws IOException {
        super.hardValuesRandomChangesAndKillsLeaveOnlyAnnouncedDifferences();
    }

    private static Table withGeneratedColumns(String name, String type) {
        var table = new Table("public", name, Set.of(Route.CREATED));
        Map.of(
                        "item", type,
                        "twice", "int GENERATED ALWAYS AS (2 * id) STORED",
                        "thrice", "int GENERATED ALWAYS AS (3 * id) VIRTUAL")
                .forEach((column, sql) -> table.columns.add(
                        new Table.Column(column, new HardType(sql, List.of(), Optional.empty()), false)));
        return table;
    }

    @Test
    void aTableWithGeneratedColumnsIsCopiedAndStaysWritable() {
        Table table = withGeneratedColumns("computed", "text");
        try (var pipeline = new Pipeline(table.name, node, server, List.of(table))) {
            List<String> rows = List.of("1", "2", "3", "4");
            pipeline.write(rows.stream()
                    .map(key -> table.insert(key, Map.of("item", "'a'")))
                    .toList());
            assertThat(pipeline.createSources()).isEmpty();
            pipeline.createSinks();

            pipeline.write(List.of(table.update("1", Map.of("item", "'b'")), table.delete("2")));

            var comparison = new Comparison();
            pipeline.compare(List.of(table), comparison);
            assertThat(comparison.failures()).isEmpty();
            assertThat(server.sql(Route.CREATED.target(), "SELECT id, item FROM computed ORDER BY id"))
                    .containsExactly("1|b", "3|a", "4|a");
        }
    }

    @Test
    void aFullIdentityIsNeitherAdvisedNorPublished() {
        Table table = withGeneratedColumns("embedded", "real[]");
        try (var pipeline = new Pipeline(table.name, node, server, List.of(table))) {
            pipeline.write(List.of(table.insert("1", Map.of("item", "'{1}'"))));
            assertThat(pipeline.createSources())
                    .anyMatch(line -> line.contains("a generated column rules out a full replica identity"))
                    .noneMatch(line -> line.contains("REPLICA IDENTITY FULL"));

            pipeline.write(List.of("ALTER TABLE embedded REPLICA IDENTITY FULL;"));

            assertThat(pipeline.createSources()).anyMatch(line -> line.contains("REPLICA IDENTITY DEFAULT"));
            assertThat(server.sql(Server.SOURCE, "UPDATE embedded SET item = '{2}' RETURNING item"))
                    .containsExactly("{2}");
        }
    }
}
