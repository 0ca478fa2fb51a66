/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.testing.oracle;

import static io.sluice.testing.oracle.Text.both;
import static io.sluice.testing.oracle.Text.same;

import io.sluice.testing.oracle.Query.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Makes random queries. Their standard form spells out each rule in which our dialect differs. */
public record Queries(Random random, Timing timing) {
    private static final String VERSION_AT_ITS_TIME = " AND t.ts <= s.ts AND s.ts < t.next_ts";

    public Query next() {
        return switch (random.nextInt(timing.isOrdered() ? 17 : 10)) {
            case 0 ->
                random.nextBoolean()
                        ? new Query(Kind.STREAM_FILTER, filter("s"))
                        : new Query(Kind.TABLE_FILTER, filter("t"));
            case 1 -> groups(Kind.STREAM_GROUPS, "s", "s");
            case 2 -> groups(Kind.TABLE_GROUPS, "t", "t_versions AS t");
            case 3, 10, 11 -> fixedWindows(Kind.FIXED_WINDOWS, same("s"), "s.ts", List.of());
            case 4, 12 -> sessions();
            case 5, 13 -> streams();
            case 6, 14 -> streamAndTable();
            case 7 -> new Query(Kind.TABLES, tables());
            case 8 -> new Query(Kind.OVER, over());
            case 9 -> new Query(Kind.FOREIGN_KEY, foreignKey());
            case 15 -> windowsOfStreams();
            default -> windowsOfStreamAndTable();
        };
    }

    private Text duration(int from, int to) {
        return same(random.nextInt(from, to + 1) * timing.unit());
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private Text number(int from, int to) {
        return same(from + random.nextInt(to - from + 1));
    }

    private Text value(String source, int depth) {
        return switch (random.nextInt(depth == 0 ? 3 : 9)) {
            case 0, 1 -> same(source + "." + pick("a", "b", "id"));
            case 2 -> number(0, 5);
            case 3, 4 ->
                arithmetic("($1 " + pick("+", "-", "*") + " $2)", value(source, depth - 1), value(source, depth - 1));
            case 5 -> arithmetic("($1 / $2)", value(source, depth - 1), number(1, 4));
            case 6 -> Text.of("AS_VALUE($1 % $2)", "MOD($1, $2)", value(source, depth - 1), number(1, 4));
            case 7 ->
                Text.of(
                        "COALESCE($1, ABS($2))",
                        "OR_ELSE($1, ABS($2))",
                        value(source, depth - 1),
                        value(source, depth - 1));
            default ->
                both(
                        "CASE WHEN $1 THEN $2 ELSE $3 END",
                        condition(source, depth - 1),
                        value(source, depth - 1),
                        value(source, depth - 1));
        };
    }

    /** Arithmetic on null fails, and the argument of a function turns that into the null of standard SQL. */
    private static Text arithmetic(String pattern, Text... parts) {
        return Text.of("AS_VALUE" + pattern, pattern, parts);
    }

    private Text condition(String source, int depth) {
        return switch (random.nextInt(depth == 0 ? 6 : 9)) {
            case 0, 1 ->
                test("$1 " + pick("=", "<>", "<", "<=", ">", ">=") + " $2", value(source, depth), value(source, depth));
            case 2 -> test("$1 BETWEEN $2 AND $3", value(source, depth), number(0, 2), number(2, 8));
            case 3 -> test("$1 IN ($2, $3)", value(source, depth), number(0, 2), number(3, 5));
            case 4 ->
                Text.of(
                        "IFNULL($1, FALSE)",
                        "(($1) IS TRUE)",
                        same(source + ".g LIKE '" + pick("x%", "%z", "_z", "%y%") + "'"));
            case 5 -> both("($1 IS " + pick("", "NOT ") + "NULL)", value(source, depth));
            case 6 -> both("(NOT $1)", condition(source, depth - 1));
            default ->
                both(
                        "($1 " + pick("AND", "OR", "OR") + " $2)",
                        condition(source, depth - 1),
                        condition(source, depth - 1));
        };
    }

    /** A comparison with null is false. */
    private static Text test(String pattern, Text... parts) {
        return Text.of("(" + pattern + ")", "((" + pattern + ") IS TRUE)", parts);
    }

    private Text where(String source) {
        return random.nextInt(3) == 0 ? same("1 = 1") : condition(source, 2);
    }

    /** A sum or mean of nothing is 0. */
    private Text aggregate(String source) {
        Text value = value(source, 1);
        return switch (random.nextInt(5)) {
            case 0 -> both(pick("COUNT(*)", "COUNT($1)", "COUNT(DISTINCT $1)"), value);
            case 1, 2 -> Text.of("SUM($1)", "COALESCE(SUM($1), 0)", value);
            case 3 -> Text.of("AVG($1)", "COALESCE(AVG(CAST($1 AS DOUBLE)), 0)", value);
            default -> both(pick("MIN($1)", "MAX($1)"), value);
        };
    }

    private Text aggregates(String source) {
        return both("$1 AS p, $2 AS q", aggregate(source), aggregate(source));
    }

    /** A group of a table stays when it has lost its last row. */
    private Text having(String source) {
        return random.nextBoolean()
                ? same("COUNT(*) > 0")
                : both("COUNT(*) > 0 AND $1", test("$1 " + pick(">", "<=") + " $2", aggregate(source), number(0, 4)));
    }

    private Text key(String source) {
        return same(source + "." + pick("id", "g", "a"));
    }

    private static Text define(boolean isTable, Text query) {
        return Text.of("CREATE " + (isTable ? "TABLE" : "STREAM") + " result AS $1", "$1", query);
    }

    private Text filter(String source) {
        return define(
                Data.isTable(source),
                both(
                        "SELECT id, $1 + 0 AS p, $2 AS q FROM " + source + " WHERE $3",
                        value(source, 2),
                        condition(source, 1),
                        where(source)));
    }

    /** A row with a null in its group is dropped. */
    private Query groups(Kind kind, String source, String records) {
        String start = "SELECT $1 AS k, $2 AS l, $3 FROM " + source + " WHERE $4";
        String end = " GROUP BY $1, $2 HAVING $5";
        Text[] parts = {
            key(source), same(source + ".b / " + pick("4", "20")), aggregates(source), where(source), having(source)
        };
        return new Query(
                kind,
                define(true, Text.of(start + end, start + " AND $1 IS NOT NULL AND $2 IS NOT NULL" + end, parts)),
                both(records + " WHERE $4 AND ($1 IS NULL OR $2 IS NULL)", parts)
                        .standard());
    }

    private String grace() {
        return timing.grace().isPresent() ? ", GRACE PERIOD " + timing.grace().getAsLong() + " MILLISECONDS" : "";
    }

    /** Follows {@code HAVING}. The windows of a stream's last row never close. */
    private Text emit() {
        return timing.isOrdered() && random.nextBoolean()
                ? new Text(" EMIT FINAL", " AND COUNT(CASE WHEN s.g = 'end' THEN 1 END) = 0")
                : same("");
    }

    private Query fixedWindows(Kind kind, Text from, String time, List<String> unjoined) {
        long advance = random.nextInt(4, 12) * timing.unit();
        long size = advance + (random.nextBoolean() ? 0 : random.nextInt(20) * timing.unit());
        Text key = key(pick(kind.sources().toArray(String[]::new)));
        Text where = where("s");
        String window = size == advance
                ? "TUMBLING (SIZE $5 MILLISECONDS"
                : "HOPPING (SIZE $5 MILLISECONDS, ADVANCE BY $6 MILLISECONDS";
        Text text = Text.of(
                "SELECT $1 AS k, $2 FROM $7 WINDOW " + window + grace() + ") WHERE $3 GROUP BY $1 HAVING $4$8",
                "SELECT k, x, x + $5, $2 FROM (SELECT s.*, $1 AS k, $9 AS moment, ($9 / $6 - back) * $6 AS x"
                        + " FROM $7 CROSS JOIN hops WHERE $3) AS s"
                        + " WHERE x >= 0 AND moment < x + $5 AND k IS NOT NULL GROUP BY k, x HAVING $4$8",
                key,
                aggregates("s"),
                where,
                having("s"),
                same(size),
                same(advance),
                from,
                emit(),
                same(time));
        List<String> keyless = new ArrayList<>(unjoined);
        keyless.add(withoutGroup(from, where, key));
        return new Query(
                kind, define(true, text), advance, kind == Kind.FIXED_WINDOWS ? where.standard() : "TRUE", keyless);
    }

    private static String withoutGroup(Text from, Text where, Text key) {
        return both("$1 WHERE $2 AND $3 IS NULL", from, where, key).standard();
    }

    private static String withoutKey(String source, String column) {
        return source + " WHERE " + column + " IS NULL";
    }

    /** A pair has the later of its two times. */
    private Query windowsOfStreams() {
        String column = pick("id", "a");
        return fixedWindows(
                Kind.WINDOWS_OF_STREAMS,
                joinOfStreams("INNER", column),
                "CASE WHEN s.ts > r.ts THEN s.ts ELSE r.ts END",
                List.of(withoutKey("s", column), withoutKey("r", column)));
    }

    private Query windowsOfStreamAndTable() {
        String column = pick("id", "a");
        return fixedWindows(
                Kind.WINDOWS_OF_STREAM_AND_TABLE,
                joinWithTable("INNER", column),
                "s.ts",
                List.of(withoutKey("s", column)));
    }

    /** Records exactly one gap apart belong together, and a session ends at its last record. */
    private Query sessions() {
        String order = " OVER (PARTITION BY $1 ORDER BY ts, seq)";
        Text key = key("s");
        Text where = where("s");
        Text text = Text.of(
                "SELECT $1 AS k, $2 FROM s WINDOW SESSION ($5 MILLISECONDS" + grace()
                        + ") WHERE $3 GROUP BY $1 HAVING $4$6",
                "SELECT $1, MIN(ts), MAX(ts), $2 FROM (SELECT s.*, SUM(opens)" + order
                        + " AS nth FROM (SELECT s.*, CASE WHEN ts - LAG(ts)" + order
                        + " <= $5 THEN 0 ELSE 1 END AS opens FROM s WHERE $3 AND $1 IS NOT NULL) AS s) AS s GROUP BY $1, nth HAVING $4$6",
                key,
                aggregates("s"),
                where,
                having("s"),
                duration(1, 15),
                emit());
        return new Query(
                Kind.SESSIONS, define(true, text), 1, where.standard(), List.of(withoutGroup(same("s"), where, key)));
    }

    private Text frame() {
        return switch (random.nextInt(timing.isOrdered() ? 4 : 2)) {
            case 0 -> new Text("ROWTIME", "seq");
            case 1 -> Text.of("ROWTIME ROWS $1 PRECEDING", "seq ROWS $1 PRECEDING", number(0, 5));
            default ->
                Text.of("ROWTIME RANGE INTERVAL '$1' MILLISECOND PRECEDING", "ts RANGE $1 PRECEDING", duration(1, 15));
        };
    }

    /** The rows arrive in the order of {@code seq}. */
    private Text over() {
        Text window = both("OVER (PARTITION BY $1 ORDER BY $2)", key("s"), frame());
        Text all = Text.of("OVER (PARTITION BY $1 ORDER BY ROWTIME)", "OVER (PARTITION BY $1 ORDER BY seq)", key("s"));
        String rest = " AS p, " + pick("MIN", "MAX", "COUNT")
                + "($2) $1 AS q, ROW_NUMBER() $3 AS n, LAG(b, $4) $3 AS earlier FROM s WHERE $5";
        return define(
                false,
                Text.of(
                        "SELECT id, seq, SUM($2) $1" + rest,
                        "SELECT id, seq, COALESCE(SUM($2) $1, 0)" + rest,
                        window,
                        same("s." + pick("a", "b")),
                        all,
                        number(1, 3),
                        where("s")));
    }

    private Query streams() {
        String kind = pick("INNER", "LEFT", "RIGHT", "FULL");
        String column = pick("id", "a");
        Text text = define(
                false,
                both(
                        "SELECT $1, s.seq AS p, r.seq AS q, $2 AS v FROM $3 WHERE $4",
                        joinKey(kind, "s", "r", column),
                        value("r", 1),
                        joinOfStreams(kind, column),
                        where(pick("s", "r"))));
        return switch (kind) {
            case "INNER" -> new Query(Kind.STREAMS, text, withoutKey("s", column), withoutKey("r", column));
            case "LEFT" -> new Query(Kind.STREAMS, text, withoutKey("r", column));
            case "RIGHT" -> new Query(Kind.STREAMS, text, withoutKey("s", column));
            default -> new Query(Kind.STREAMS, text);
        };
    }

    private Text joinOfStreams(String kind, String column) {
        return Text.of(
                "s $1 JOIN r WITHIN ($3 MILLISECONDS, $4 MILLISECONDS) GRACE PERIOD $5 MILLISECONDS ON s.$2 = r.$2",
                "s $1 JOIN r ON s.$2 = r.$2 AND "
                        + (kind.equals("RIGHT")
                                ? "s.ts BETWEEN r.ts - $3 AND r.ts + $4"
                                : "r.ts BETWEEN s.ts - $3 AND s.ts + $4"),
                same(kind),
                same(column),
                duration(0, 15),
                duration(0, 15),
                same(timing.joinGrace()));
    }

    private static Text joinKey(String kind, String left, String right, String column) {
        String either = "COALESCE(" + left + "." + column + ", " + right + "." + column + ")";
        // In a live query, the column of the side without a match is null.
        String kept = kind.equals("RIGHT") ? right : left;
        return new Text(kind.equals("FULL") ? "ROWKEY" : kept + "." + column + " AS k", either);
    }

    private Query streamAndTable() {
        String kind = pick("INNER", "LEFT");
        String column = pick("id", "a");
        Text text = define(
                false,
                both(
                        "SELECT s." + column + " AS k, s.seq AS p, t.seq AS q, $1 AS v FROM $2 WHERE $3",
                        value("t", 1),
                        joinWithTable(kind, column),
                        where(pick("s", "t"))));
        return kind.equals("INNER")
                ? new Query(Kind.STREAM_AND_TABLE, text, withoutKey("s", column))
                : new Query(Kind.STREAM_AND_TABLE, text);
    }

    private static Text joinWithTable(String kind, String column) {
        return Text.of(
                "s $1 JOIN t ON s.$2 = t.id",
                "s $1 JOIN t_versions AS t ON s.$2 = t.id" + VERSION_AT_ITS_TIME,
                same(kind),
                same(column));
    }

    private Text tables() {
        String kind = pick("INNER", "LEFT", "RIGHT", "FULL");
        return define(
                true,
                both(
                        "SELECT $1, t.seq AS p, u.seq AS q, $2 AS v FROM t " + kind + " JOIN u ON t.id = u.id WHERE $3",
                        joinKey(kind, "t", "u", "id"),
                        value("u", 1),
                        where(pick("t", "u"))));
    }

    private Text foreignKey() {
        return define(
                true,
                both(
                        "SELECT t.id AS k, t.seq AS p, u.seq AS q, $1 AS v FROM t " + pick("INNER", "LEFT")
                                + " JOIN u ON t.a = u.id WHERE $2",
                        value("u", 1),
                        where(pick("t", "u"))));
    }
}
