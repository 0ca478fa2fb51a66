/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.system.clients.Postgres;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("connect")
class PostgresDifferentialIT extends DifferentialCases {
    @Override
    Server startServer(Path folder) throws IOException {
        return new PostgresServer(new Postgres(folder));
    }

    @Override
    List<String> installations() {
        return List.of("jdbc postgres");
    }

    /** Asks {@code create}, so all other types must keep their large values without that remedy. */
    @Override
    Set<HardType> typesThatNeedFullIdentity() {
        var table = new Table("public", "all_types", Set.of(Route.CREATED));
        server.values().types().forEach(type -> table.columns.add(new Table.Column(type.name(), type, false)));
        table.columns.add(column("refcursor"));
        try (var pipeline = new Pipeline(table.name, node, server, List.of(table))) {
            List<String> lines = pipeline.createSources();
            assertThat(lines).anyMatch(line -> line.contains("all_types.item: a refcursor"));
            List<String> demands = lines.stream()
                    .filter(line -> line.endsWith("REPLICA IDENTITY FULL"))
                    .toList();
            return server.values().types().stream()
                    .filter(type ->
                            Announcements.naming(demands, type.name()).findAny().isPresent())
                    .collect(toSet());
        }
    }

    @Tag("soak")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "scale | numeric(3,-2) | 12300            | a negative scale stops a source",
                "hours | interval      | 2147483648:00:00 | 2^31 hours or more stops the source"
            })
    void aValueThatStopsASourceIsAnnounced(String name, String type, String value, String warning) {
        var table = new Table("public", name, Set.of(Route.CREATED));
        table.columns.add(column(type));
        try (var pipeline = new Pipeline(name, node, server, List.of(table))) {
            assertThat(pipeline.createSources()).isEmpty();

            pipeline.write(List.of(table.insert("1", Map.of("item", "'" + value + "'"))));
            pipeline.awaitMarker();

            assertThat(pipeline.stops()).containsKey(Route.CREATED);
            assertThat(pipeline.announcements(Route.CREATED).ofSource())
                    .anyMatch(line -> line.contains(name + ".item: ") && line.contains(warning));
        }
    }

    private static Table.Column column(String type) {
        return new Table.Column("item", new HardType(type, List.of(), Optional.empty()), true);
    }
}
