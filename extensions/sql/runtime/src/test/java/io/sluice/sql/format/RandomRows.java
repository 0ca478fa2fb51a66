/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.type.Field;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Times;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Random columns and values of every type. */
public record RandomRows(Random random) {
    private static final List<SqlType> SCALARS = List.of(
            SqlType.BOOLEAN,
            SqlType.INTEGER,
            SqlType.BIGINT,
            SqlType.DOUBLE,
            SqlType.STRING,
            SqlType.BYTES,
            SqlType.DATE,
            SqlType.TIME,
            SqlType.TIMESTAMP,
            SqlType.decimal(30, 4),
            SqlType.decimal(3, 0));
    private static final List<String> PIECES = List.of(
            "a",
            "Z",
            ",",
            "\"",
            "\\",
            " ",
            "\n",
            "\r",
            "\t",
            "\u0001",
            "é",
            "€",
            "\uD83D\uDE00",
            "\uFFFD",
            "#",
            "{",
            "null");

    public List<Field> columns(int depth) {
        return IntStream.rangeClosed(0, 1 + random.nextInt(4))
                .mapToObj(i -> Field.of("C" + i, type(depth)))
                .toList();
    }

    /** Protobuf has no array of arrays or maps. */
    private SqlType type(int depth) {
        return switch (depth == 0 ? 0 : random.nextInt(6)) {
            case 1 -> SqlType.array(random.nextBoolean() ? type(0) : SqlType.struct(columns(depth - 1)));
            case 2 -> SqlType.map(SqlType.STRING, type(depth - 1));
            case 3 -> SqlType.struct(columns(depth - 1));
            default -> SCALARS.get(random.nextInt(SCALARS.size()));
        };
    }

    public Object[] row(List<Field> columns, boolean nulls) {
        return columns.stream().map(column -> value(column.type(), nulls)).toArray();
    }

    private Object value(SqlType type, boolean nulls) {
        return switch (nulls && random.nextInt(5) == 0 ? Kind.NULL : type.kind()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INTEGER -> random.nextInt() >> random.nextInt(32);
            case BIGINT -> random.nextLong() >> random.nextInt(64);
            case DOUBLE -> Double.longBitsToDouble(random.nextLong());
            case DECIMAL ->
                new BigDecimal(
                        new BigInteger(type.precision() * 3, random)
                                .multiply(BigInteger.valueOf(random.nextInt(3) - 1L)),
                        type.scale());
            case STRING -> text();
            case BYTES -> ByteBuffer.wrap(text().getBytes(UTF_8));
            case DATE -> LocalDate.ofEpochDay(random.nextInt(100_000) - 50_000L);
            case TIME -> Times.timeOfMillis(random.nextInt(86_400_000));
            case TIMESTAMP -> Instant.ofEpochMilli(random.nextLong() >> 21);
            case ARRAY ->
                IntStream.range(0, random.nextInt(4))
                        .mapToObj(i -> value(type.element(), nulls))
                        .toList();
            case MAP -> {
                Map<Object, Object> map = new HashMap<>();
                IntStream.range(0, random.nextInt(4)).forEach(i -> map.put(text(), value(type.value(), nulls)));
                yield map;
            }
            case STRUCT -> Arrays.asList(row(type.fields(), nulls));
        };
    }

    private String text() {
        return IntStream.rangeClosed(0, random.nextInt(5))
                .mapToObj(i -> PIECES.get(random.nextInt(PIECES.size())))
                .collect(Collectors.joining());
    }

    /** Changes, repeats or removes a few bytes. */
    public byte[] damage(byte[] data) {
        ByteBuilder damaged = new ByteBuilder();
        int place = random.nextInt(data.length + 1);
        damaged.add(data, 0, place);
        switch (random.nextInt(4)) {
            case 0 -> damaged.add(random.nextInt(256));
            case 1 -> damaged.add("{}[],:\"\\-+.eE09 tn".charAt(random.nextInt(18)));
            case 2 -> damaged.add(data, random.nextInt(place + 1), place);
            default -> {}
        }
        damaged.add(data, Math.min(data.length, place + random.nextInt(3)), data.length);
        return damaged.toArray();
    }
}
