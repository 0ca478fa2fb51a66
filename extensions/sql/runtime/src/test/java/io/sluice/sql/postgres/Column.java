/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.postgres;

import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

/** The kinds of columns, named by their letters in {@code forms.txt}, with values at and beyond the usual limits. */
@SuppressWarnings("ImmutableEnumChecker") // The types and the lists of samples never change.
enum Column {
    P(SqlType.BOOLEAN, "boolean", "true|false"),
    I(SqlType.INTEGER, "int", "0|1|-1|2|7|-5|100|46341|55296|1500000000|2147483647|-2147483648"),
    N(SqlType.INTEGER, "int", "-2|-1|0|1|2|3|5"),
    B(SqlType.BIGINT, "bigint", "0|1|-1|3|-40|3000000000|9007199254740993|9223372036854775807|-9223372036854775808"),
    D(SqlType.decimal(6, 2), "numeric(6, 2)", "0|0.5|-0.5|1|2.5|-2.5|0.05|12.34|6000|9999.99|-9999.99"),
    F(SqlType.DOUBLE, "float8", "0|-0|0.1|0.5|1|-1|2.5|-2.5|3|1000|3e9|1e19|1.7e308|-1.7e308|NaN|Infinity|-Infinity"),
    S(
            SqlType.STRING,
            "text",
            "|a|abc|Ab cd|a%|_b%|a,b,|\u00e4|\ud83d\ude00b|\ufffd| 12 |-7|2.9|1e5|3000000000|NaN|true|no|on|1|0|maybe"),
    Y(SqlType.BYTES, "bytea", "|61|c3a4|7f|80|ff01"),
    A(SqlType.array(SqlType.INTEGER), "int[]", "|1|2,1,2|3,null,0|2147483647,5"),
    T(SqlType.DATE, "date", "1970-01-01|1969-12-31|2024-02-29|2024-03-10|2023-12-31"),
    M(
            SqlType.TIMESTAMP,
            "timestamp",
            "1970-01-01T00:00|1969-12-31T23:59:59.999|2024-03-10T07:00|2024-02-29T12:30:15.250"),
    /** Text that may be a date. */
    V(SqlType.STRING, "text", "2024-02-29|2023-02-29|2024-04-31|2024-13-01|1500-03-01|soon"),
    /** Text that may be a timestamp. */
    W(
            SqlType.STRING,
            "text",
            "2024-02-29 10:11:12|2023-02-29 10:11:12|2024-04-31 00:00:00|2024-01-01 24:30:00|2024-01-01 10:61:00|soon"),
    /** Text that may be JSON. */
    J(SqlType.STRING, "text", "{\"a\":1.50}|{\"a\":null}|{\"b\":1,\"a\":\"x\"}|[1,\"2\",null]|[]|7|[1] and more|{|");

    final SqlType type;
    final String postgres;
    private final List<String> samples;

    Column(SqlType type, String postgres, String samples) {
        this.type = type;
        this.postgres = postgres;
        this.samples = List.of(samples.split("\\|", -1));
    }

    /** A sample as text, or null. */
    String draw(Random random) {
        return random.nextInt(6) == 0 ? null : samples.get(random.nextInt(samples.size()));
    }

    Object value(String sample) {
        if (sample == null) {
            return null;
        } else if (type.is(Kind.BYTES)) {
            return ByteBuffer.wrap(HexFormat.of().parseHex(sample));
        } else if (type.is(Kind.ARRAY)) {
            return Stream.of(sample.split(","))
                    .filter(element -> !element.isEmpty())
                    .map(element -> element.equals("null") ? null : Integer.valueOf(element))
                    .toList();
        }
        return type.is(Kind.DOUBLE)
                ? Double.valueOf(sample)
                : Casts.between(SqlType.STRING, type).apply(sample);
    }

    String literal(String sample) {
        String text = type.is(Kind.BYTES) ? "\\x" + sample : type.is(Kind.ARRAY) ? "{" + sample + "}" : sample;
        return "CAST(" + (sample == null ? "NULL" : "'" + text + "'") + " AS " + postgres + ")";
    }
}
