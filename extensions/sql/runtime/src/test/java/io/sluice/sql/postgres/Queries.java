/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.sluice.sql.cases.Case;
import io.sluice.sql.cases.CaseRun;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Draws groups and joins over nulls, which run with their default settings. Records arrive up to 30 s out of order. */
record Queries(Random random) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final long DAY_MS = 86_400_000;
    private static final List<String> CONDITIONS =
            List.of("TRUE", "NOT (s.g = 1)", "s.g = 1 OR s.a > 0", "s.a NOT IN (7, s.g)");
    private static final String SUMS = "COUNT(*) AS n, SUM(s.a) AS total, MIN(s.a) AS least_a";

    private record Row(String source, int id, Integer g, Integer a, long time) {
        String values() {
            return "(" + id + ", " + g + "::int, " + a + "::int, " + time + ")";
        }
    }

    Trial next() {
        List<Row> rows = rows();
        String where = " WHERE " + pick(CONDITIONS);
        String kind = pick(List.of("INNER", "LEFT", "RIGHT", "FULL"));
        String[] text = switch (random.nextInt(6)) {
            case 0 -> same("TABLE", "SELECT s.g, " + SUMS + " FROM s" + where + " GROUP BY s.g");
            case 1 -> same("TABLE", "SELECT s.g, s.a, COUNT(*) AS n FROM t s" + where + " GROUP BY s.g, s.a");
            case 2 -> same("TABLE", "SELECT s.g, " + SUMS + " FROM t s" + where + " GROUP BY s.g");
            case 3 ->
                new String[] {
                    "TABLE",
                    "SELECT s.g, " + SUMS + " FROM s WINDOW TUMBLING (SIZE 1 DAY)" + where + " GROUP BY s.g",
                    "SELECT s.g, time / 86400000 * 86400000 AS start, (time / 86400000 + 1) * 86400000 AS stop, " + SUMS
                            + " FROM s" + where + " GROUP BY 1, 2, 3"
                };
            case 4 ->
                same(
                        "TABLE",
                        "SELECT s.id, s.a, u.a AS other FROM t s " + pick(List.of("INNER", "LEFT"))
                                + " JOIN u ON s.g = u.id" + where);
            default ->
                new String[] {
                    "STREAM",
                    "SELECT " + (kind.equals("FULL") ? "ROWKEY" : kind.equals("RIGHT") ? "r.g" : "s.g")
                            + ", s.a AS x, r.a AS y FROM s " + kind + " JOIN r WITHIN 10 SECONDS ON s.g = r.g",
                    "SELECT COALESCE(s.g, r.g), s.a AS x, r.a AS y FROM s " + kind
                            + " JOIN r ON s.g = r.g AND abs(s.time - r.time) <= 10000"
                };
        };
        String ours = "CREATE " + text[0] + " result AS " + text[1];
        return new Trial(
                tables(rows)
                        + " SELECT COALESCE(json_agg(ARRAY(SELECT value FROM json_each(row_to_json(q)))), '[]') FROM ("
                        + text[2] + ") AS q",
                answer -> failure(ours, rows, answer.get("value")).map(reason -> ours + " of " + rows + ": " + reason));
    }

    private static String[] same(String kind, String select) {
        return new String[] {kind, select, select};
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    /** The times lie around midnight. The last row of each stream closes the joins of all others. */
    private List<Row> rows() {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < 32; i++) {
            rows.add(new Row(
                    List.of("s", "r", "t", "u").get(i % 4),
                    random.nextInt(4),
                    random.nextInt(4) == 0 ? null : (Integer) random.nextInt(3),
                    random.nextInt(4) == 0 ? null : pick(List.of(-1, 0, 7, 1_500_000_000)),
                    DAY_MS - 15_000 + random.nextInt(30_000)));
        }
        Stream.of("s", "r").forEach(source -> rows.add(new Row(source, 9, 9, 9, DAY_MS + 3_600_000)));
        return rows;
    }

    private static String tables(List<Row> rows) {
        Map<String, Map<Integer, Row>> tables = new HashMap<>();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            tables.computeIfAbsent(row.source(), any -> new HashMap<>()).put(isTable(row.source()) ? row.id() : i, row);
        }
        return tables.entrySet().stream()
                .map(table -> table.getKey() + " (id, g, a, time) AS (VALUES "
                        + table.getValue().values().stream().map(Row::values).collect(Collectors.joining(", ")) + ")")
                .collect(Collectors.joining(", ", "WITH ", ""));
    }

    private static boolean isTable(String source) {
        return source.equals("t") || source.equals("u");
    }

    private static Optional<String> failure(String query, List<Row> rows, JsonNode expected) {
        Stream<String> sources = Stream.of("s", "r", "t", "u")
                .map(name -> (isTable(name)
                                ? "CREATE TABLE " + name + " (id INT PRIMARY"
                                : "CREATE STREAM " + name + " (id INT")
                        + " KEY, g INT, a INT) WITH (kafka_topic = '" + name + "', partitions = 1, format = 'JSON')");
        List<Case.Message> inputs = rows.stream()
                .map(row -> new Case.Message(
                        row.source(),
                        NODES.numberNode(row.id()),
                        NODES.objectNode().put("g", row.g()).put("a", row.a()),
                        row.time(),
                        null,
                        null))
                .toList();
        Case.Select result = new Case.Select(
                "SELECT * FROM result", null, expected.valueStream().toList(), null, null);
        try {
            return CaseRun.failure(new Case(
                    "postgres",
                    null,
                    null,
                    Stream.concat(sources, Stream.of(query)).toList(),
                    null,
                    null,
                    inputs,
                    null,
                    false,
                    List.of(result)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
