/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.oracle;

import static io.sluice.sql.oracle.Text.both;
import static io.sluice.sql.oracle.Text.same;

import java.util.Random;

/** Makes random queries. Their standard form spells out each rule in which our dialect differs. */
record Queries(Random random) {
    /** Our form defines {@code result} and the standard one selects the same columns. */
    Text next() {
        return switch (random.nextInt(10)) {
            case 8 -> over();
            case 0 -> filter(pick("s", "t"));
            case 1 -> groups("s");
            case 2 -> groups("t");
            case 3 -> fixedWindows();
            case 4 -> sessions();
            case 5 -> streams();
            case 6 -> streamAndTable();
            case 7 -> tables();
            default -> foreignKey();
        };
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
    private Text groups(String source) {
        String start = "SELECT $1 AS k, $2 AS l, $3 FROM " + source + " WHERE $4";
        String end = " GROUP BY $1, $2 HAVING $5";
        return define(
                true,
                Text.of(
                        start + end,
                        start + " AND $1 IS NOT NULL AND $2 IS NOT NULL" + end,
                        key(source),
                        same(source + ".b / " + pick("4", "20")),
                        aggregates(source),
                        where(source),
                        having(source)));
    }

    private Text fixedWindows() {
        int advance = 4 + random.nextInt(8);
        int size = advance + (random.nextBoolean() ? 0 : random.nextInt(20));
        return define(
                true,
                Text.of(
                        "SELECT $1 AS k, $2 FROM s WINDOW "
                                + (size == advance
                                        ? "TUMBLING (SIZE $5 MILLISECONDS)"
                                        : "HOPPING (SIZE $5 MILLISECONDS, ADVANCE BY $6 MILLISECONDS)")
                                + " WHERE $3 AND s.ts < " + Data.END + " GROUP BY $1 HAVING $4",
                        "SELECT $1, x, x + $5, $2 FROM s JOIN times ON s.ts >= x AND s.ts < x + $5 WHERE MOD(x, $6) = 0 AND $3 AND $1 IS NOT NULL GROUP BY $1, x HAVING $4",
                        key("s"),
                        aggregates("s"),
                        where("s"),
                        having("s"),
                        same(size),
                        same(advance)));
    }

    /** Records exactly one gap apart belong together, and a session ends at its last record. */
    private Text sessions() {
        String order = " OVER (PARTITION BY $1 ORDER BY ts, seq)";
        return define(
                true,
                Text.of(
                        "SELECT $1 AS k, $2 FROM s WINDOW SESSION ($5 MILLISECONDS) WHERE $3 GROUP BY $1 HAVING $4",
                        "SELECT $1, MIN(ts), MAX(ts), $2 FROM (SELECT s.*, SUM(opens)" + order
                                + " AS nth FROM (SELECT s.*, CASE WHEN ts - LAG(ts)" + order
                                + " <= $5 THEN 0 ELSE 1 END AS opens FROM s WHERE $3 AND $1 IS NOT NULL) AS s) AS s GROUP BY $1, nth HAVING $4",
                        key("s"),
                        aggregates("s"),
                        where("s"),
                        having("s"),
                        number(1, 15)));
    }

    /** The rows arrive in the order of {@code seq}. */
    private Text over() {
        Text frame = random.nextBoolean() ? same("") : both(" ROWS $1 PRECEDING", number(0, 5));
        Text window = Text.of(
                "OVER (PARTITION BY $1 ORDER BY ROWTIME$2)", "OVER (PARTITION BY $1 ORDER BY seq$2)", key("s"), frame);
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

    private Text streams() {
        String kind = pick("INNER", "LEFT", "RIGHT", "FULL");
        String column = pick("id", "a");
        String rest = ", s.seq AS p, r.seq AS q, $3 AS v FROM s " + kind + " JOIN r ";
        String on = "ON s." + column + " = r." + column;
        return define(
                false,
                Text.of(
                        "SELECT " + joinKey(kind, "s", "r", column).ours() + rest
                                + "WITHIN ($1 MILLISECONDS, $2 MILLISECONDS) GRACE PERIOD 100 MILLISECONDS " + on
                                + " WHERE $4",
                        "SELECT " + joinKey(kind, "s", "r", column).standard() + rest + on
                                + (kind.equals("RIGHT")
                                        ? " AND s.ts BETWEEN r.ts - $1 AND r.ts + $2"
                                        : " AND r.ts BETWEEN s.ts - $1 AND s.ts + $2")
                                + " WHERE $4",
                        number(0, 15),
                        number(0, 15),
                        value("r", 1),
                        where(pick("s", "r"))));
    }

    private static Text joinKey(String kind, String left, String right, String column) {
        String either = "COALESCE(" + left + "." + column + ", " + right + "." + column + ")";
        return new Text(kind.equals("FULL") ? "ROWKEY" : left + "." + column + " AS k", either);
    }

    private Text streamAndTable() {
        String column = "s." + pick("id", "a");
        return define(
                false,
                both(
                        "SELECT " + column + " AS k, s.seq AS p, t.seq AS q, $1 AS v FROM s " + pick("INNER", "LEFT")
                                + " JOIN t ON " + column + " = t.id WHERE $2",
                        value("t", 1),
                        where(pick("s", "t"))));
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
