/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Json;
import io.sluice.sql.cases.Case;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Random records: for the streams {@code s} and {@code r}, and for the tables {@code t} and {@code u}. All four have
 * the same columns. The tables' records come first, so that a stream meets their final rows.
 */
record Data(List<Row> rows) {
    /** Far enough from the last row to close every window of a join. */
    static final long END = 1_000;

    static final int LAST_TIME = 60;

    /** @param seq its place among all rows; null for a record that deletes a row */
    record Row(String topic, int id, Integer seq, String g, Integer a, Integer b, long ts) {
        Case.Message message() {
            JsonNode value = seq == null
                    ? null
                    : Json.MAPPER
                            .createObjectNode()
                            .put("seq", seq)
                            .put("g", g)
                            .put("a", a)
                            .put("b", b)
                            .put("ts", ts);
            return new Case.Message(topic, Json.MAPPER.getNodeFactory().numberNode(id), value, ts, null, null);
        }
    }

    static Data random(Random random, boolean inOrder) {
        List<Row> rows = new ArrayList<>();
        for (int i = 0; i < 44; i++) {
            boolean isTable = i < 20;
            String topic = (isTable ? List.of("t", "u") : List.of("s", "r")).get(random.nextInt(2));
            Integer seq = isTable && random.nextInt(6) == 0 ? null : (Integer) i;
            rows.add(new Row(
                    topic,
                    random.nextInt(isTable ? 6 : 4),
                    seq,
                    orNull(random, "xyz".substring(random.nextInt(3))),
                    orNull(random, random.nextInt(6)),
                    orNull(random, random.nextInt(21) - 10),
                    isTable ? 0 : random.nextInt(LAST_TIME)));
        }
        if (inOrder) {
            rows.sort(Comparator.comparingLong(Row::ts));
        }
        rows.add(new Row("s", 9, rows.size(), "end", 9, 0, END));
        rows.add(new Row("r", 9, rows.size(), "end", 9, 0, END));
        return new Data(rows);
    }

    private static <T> T orNull(Random random, T value) {
        return random.nextInt(6) == 0 ? null : value;
    }

    static List<String> definitions() {
        return Stream.of("s", "r", "t", "u")
                .map(name -> (isTable(name)
                                ? "CREATE TABLE " + name + " (id INT PRIMARY"
                                : "CREATE STREAM " + name + " (id INT")
                        + " KEY, seq INT, g STRING, a INT, b INT, ts BIGINT) WITH (kafka_topic = '" + name
                        + "', partitions = 1, format = 'JSON')")
                .toList();
    }

    static boolean isTable(String name) {
        return name.equals("t") || name.equals("u");
    }

    /** What a database would hold in the end. */
    List<Object[]> batch(String name) {
        Map<Integer, Row> last = new LinkedHashMap<>();
        rows.stream()
                .filter(row -> row.topic.equals(name))
                .forEach(row -> last.put(isTable(name) ? row.id : row.seq, row));
        return last.values().stream()
                .filter(row -> row.seq != null)
                .map(row -> new Object[] {row.id, row.seq, row.g, row.a, row.b, row.ts})
                .toList();
    }
}
