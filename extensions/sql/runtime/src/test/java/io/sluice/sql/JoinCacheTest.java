/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.testing.Seed;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A join gives the same rows without a cache, with one that is always full, and with one that holds everything. */
class JoinCacheTest {
    private static final int ROWS = 600;
    private static final int WITHIN_MS = 300;

    @TempDir
    Path folder;

    private final Random random = new Random(Seed.get());

    private record Row(boolean isLeft, String key, int time) {}

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000, 1_000_000})
    void streamsMatchAllRowsWithinTheirReach(int cacheBytes) {
        String join = "SELECT a, b FROM l JOIN r WITHIN %d MILLISECONDS ON l.k = r.k EMIT CHANGES".formatted(WITHIN_MS);
        List<Row> earlier = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        try (DrivenQuery query = new DrivenQuery(join, cacheBytes, folder)) {
            for (int time = 0; time < 2 * ROWS; time += 2) {
                // One key has more rows in a period than are cached.
                Row row = new Row(random.nextBoolean(), random.nextBoolean() ? "busy" : "k" + random.nextInt(20), time);
                query.write(row.isLeft() ? "l" : "r", row.key(), "{\"a\":%d,\"b\":%d}".formatted(time, time), time);
                earlier.stream()
                        .filter(other ->
                                other.isLeft() != row.isLeft() && other.key().equals(row.key()))
                        .filter(other -> row.time() - other.time() <= WITHIN_MS)
                        .map(other ->
                                row.isLeft() ? List.of(row.time(), other.time()) : List.of(other.time(), row.time()))
                        .forEach(pair -> expected.add(pair.toString()));
                earlier.add(row);
            }

            assertThat(query.rows()).isNotEmpty().isEqualTo(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_000, 1_000_000})
    void aStreamSeesEachChangeOfItsTable(int cacheBytes) {
        Map<String, Integer> table = new HashMap<>();
        List<String> expected = new ArrayList<>();
        try (DrivenQuery query =
                new DrivenQuery("SELECT a, c FROM l LEFT JOIN t ON l.k = t.k EMIT CHANGES", cacheBytes, folder)) {
            for (int time = 0; time < ROWS; time++) {
                String key = "k" + random.nextInt(20);
                switch (random.nextInt(6)) {
                    case 0 -> {
                        query.write("t", key, null, time);
                        table.remove(key);
                    }
                    case 1, 2 -> {
                        query.write("t", key, "{\"c\":" + time + "}", time);
                        table.put(key, time);
                    }
                    default -> {
                        query.write("l", key, "{\"a\":" + time + "}", time);
                        expected.add("[" + time + ", " + table.get(key) + "]");
                    }
                }
            }

            assertThat(query.rows()).isEqualTo(expected);
        }
    }
}
