/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

/**
 * Records for the streams {@code s} and {@code r}, and for the tables {@code t} and {@code u}. All four have
 * the same columns.
 */
public record Data(List<Row> rows) {
    /** Far enough from the last row to close every window of a join. */
    private static final long END = 1_000;

    private static final int LAST_TIME = 60;

    /** @param seq its place among all rows; null for a record that deletes a row */
    public record Row(String topic, Integer id, Integer seq, String g, Integer a, Integer b, long ts) {
        /** Each stream ends with such a row, which closes the windows of all others. */
        public static Row last(String topic, int seq, long ts) {
            return new Row(topic, 9, seq, "end", 9, 0, ts);
        }

        public JsonNode value() {
            return seq == null
                    ? null
                    : JsonNodeFactory.instance
                            .objectNode()
                            .put("seq", seq)
                            .put("g", g)
                            .put("a", a)
                            .put("b", b)
                            .put("ts", ts);
        }
    }

    /** The tables' records come first, so that a stream meets their final rows. */
    public static Data random(Random random, boolean inOrder) {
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
        rows.add(Row.last("s", rows.size(), END));
        rows.add(Row.last("r", rows.size(), END));
        return new Data(rows);
    }

    public static <T> T orNull(Random random, T value) {
        return random.nextInt(6) == 0 ? null : value;
    }

    public static List<String> definitions() {
        return Stream.of("s", "r", "t", "u")
                .map(name -> (isTable(name)
                                ? "CREATE TABLE " + name + " (id INT PRIMARY"
                                : "CREATE STREAM " + name + " (id INT")
                        + " KEY, seq INT, g STRING, a INT, b INT, ts BIGINT) WITH (kafka_topic = '" + name
                        + "', partitions = 1, format = 'JSON')")
                .toList();
    }

    public static boolean isTable(String name) {
        return name.equals("t") || name.equals("u");
    }

    /** What a database would hold in the end. */
    List<Object[]> batch(String name) {
        return versions(name).stream()
                .filter(row -> row[row.length - 1].equals(Long.MAX_VALUE))
                .toList();
    }

    /** Every row that there ever was, followed by the time at which it was replaced or deleted. */
    List<Object[]> versions(String name) {
        List<Object[]> versions = new ArrayList<>();
        Map<Integer, Object[]> current = new HashMap<>();
        for (Row row : rows) {
            if (row.topic.equals(name)) {
                Object[] version = {row.id, row.seq, row.g, row.a, row.b, row.ts, Long.MAX_VALUE};
                Object[] replaced = isTable(name) ? current.put(row.id, version) : null;
                if (replaced != null) {
                    replaced[replaced.length - 1] = row.ts;
                }
                if (row.seq != null) {
                    versions.add(version);
                }
            }
        }
        return versions;
    }
}
