/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.oracle;

import io.sluice.schemas.Json;
import io.sluice.sql.cases.Case;
import io.sluice.sql.cases.CaseRun;
import io.sluice.testing.Seed;
import io.sluice.testing.oracle.Batch;
import io.sluice.testing.oracle.Data;
import io.sluice.testing.oracle.Queries;
import io.sluice.testing.oracle.Text;
import io.sluice.testing.oracle.Timing;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** One random query on random data, for both engines. */
record Comparison(long seed, Text query, Data data) {
    /** Near seeds would give the same first choices. */
    static Stream<Comparison> all() {
        return new Random(Seed.get()).longs().mapToObj(seed -> {
            Random random = new Random(seed);
            Text query = new Queries(random, Timing.SHUFFLED).next().text();
            // an outer join writes a late record at once, and again when its match comes
            return new Comparison(
                    seed, query, Data.random(random, query.ours().matches(".*(LEFT|RIGHT|FULL) JOIN r .*")));
        });
    }

    /** Runs every second query with the cache of Kafka Streams. */
    Optional<String> disagreement(UnaryOperator<String> change) {
        try {
            List<String> statements = new ArrayList<>(Data.definitions());
            statements.add(change.apply(query.ours()));
            Case.Select result =
                    new Case.Select("SELECT * FROM result", null, Batch.rows(query.standard(), data), null, null);
            Map<String, String> settings = Map.of("cache.max.bytes.buffering", seed % 2 == 0 ? "0" : "1000000");
            List<Case.Message> inputs =
                    data.rows().stream().map(Comparison::message).toList();
            return CaseRun.failure(new Case(
                            "oracle", settings, null, statements, null, null, inputs, null, false, List.of(result)))
                    .map(reason -> this + reason);
        } catch (SQLException | IOException failure) {
            throw new IllegalStateException(toString(), failure);
        }
    }

    private static Case.Message message(Data.Row row) {
        return new Case.Message(row.topic(), Json.MAPPER.valueToTree(row.id()), row.value(), row.ts(), null, null);
    }

    @Override
    public String toString() {
        return "seed " + seed + "\n" + query.ours() + "\n" + query.standard() + "\n";
    }
}
