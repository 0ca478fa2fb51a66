/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.schema;

import io.sluice.sql.Limits;
import io.sluice.sql.Name;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Coercion;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.Numbers;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Times;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Converts single values between the type of a schema's field and that of a column. No value is null. */
public final class Conversions {
    /** A computed double, such as 0.1 + 0.2, misses the decimal that it stands for by a few units in its last place. */
    private static final int ROUNDING_ERROR_ULPS = 4;

    private Conversions() {}

    /** A pair of types that does not fit fails only when a value arrives, because a field may always be null. */
    public static UnaryOperator<Object> reading(SqlType field, SqlType column) {
        if (column.is(Kind.STRING) && !field.is(Kind.STRING)) {
            return value -> Values.text(value, field);

        } else if (field.is(Kind.DATE) && column.is(Kind.TIMESTAMP)) {
            return Casts.between(field, column);
        }
        return between(field, column).orElse(value -> {
            throw mismatch(field, column);
        });
    }

    /** The float arrives as a double, in which 0.1 has more digits than its writer meant. */
    public static UnaryOperator<Object> readingFloat(SqlType column) {
        if (column.is(Kind.STRING)) {
            return value -> Float.toString(((Double) value).floatValue());
        } else if (column.is(Kind.DECIMAL)) {
            return value -> toDecimal(Double.parseDouble(Float.toString(((Double) value).floatValue())), column);
        }
        return reading(SqlType.DOUBLE, column);
    }

    /** The number arrives as a long, which is negative if its highest bit is set. */
    public static UnaryOperator<Object> readingUnsigned(SqlType column) {
        UnaryOperator<Object> small = reading(SqlType.BIGINT, column);
        UnaryOperator<Object> large = column.is(Kind.BIGINT)
                ? value -> {
                    throw new RowException(value + " does not fit into BIGINT. Declare it as DECIMAL(20, 0)");
                }
                : reading(SqlType.decimal(20, 0), column);
        return value -> (long) value >= 0
                ? small.apply(value)
                : large.apply(new BigDecimal(Long.toUnsignedString((long) value)));
    }

    private static BigDecimal toDecimal(double value, SqlType column) {
        BigDecimal rounded = Decimals.fit(Decimals.of(value), column, RoundingMode.HALF_UP);
        if (Math.abs(rounded.doubleValue() - value) > ROUNDING_ERROR_ULPS * Math.ulp(value)) {
            throw new RowException(RowException.quote(value) + " has more digits after the point than " + column);
        }
        return rounded;
    }

    public static RowException mismatch(Object field, SqlType column) {
        return new RowException("A value of the type " + field + " cannot be read as " + column);
    }

    /** @throws SqlException if the field is of another kind, or a narrower number */
    public static UnaryOperator<Object> writing(SqlType column, SqlType field) {
        boolean narrows = column.kind().isNumber()
                && field.kind().isNumber()
                && !field.is(Kind.DECIMAL)
                && !Coercion.widens(column, field);
        return between(column, field).filter(found -> !narrows).orElseThrow(() -> misfit(column, field));
    }

    public static SqlException misfit(SqlType column, Object field) {
        return new SqlException("A value of the type " + column + " cannot be written as " + field);
    }

    /** Adds the place to a message from below. */
    public static SqlException in(String field, SqlException misfit) {
        return new SqlException(Name.quoted(field).sql() + ": " + misfit.getMessage());
    }

    private static Optional<UnaryOperator<Object>> between(SqlType from, SqlType to) {
        boolean isWhole = from.is(Kind.INTEGER) || from.is(Kind.BIGINT);
        if (to.is(Kind.DECIMAL) && from.kind().isNumber()) {
            return Optional.of(
                    from.is(Kind.DOUBLE)
                            ? value -> toDecimal((double) value, to)
                            : value -> Decimals.fit(Decimals.of((Number) value), to, RoundingMode.UNNECESSARY));
        } else if (from.equals(to)) {
            return Optional.of(UnaryOperator.identity());
        } else if (to.is(Kind.DOUBLE) && from.kind().isNumber()) {
            return Optional.of(value -> ((Number) value).doubleValue());
        } else if (isWhole || (from.kind().isTime() && !to.kind().isTime())) {
            return Optional.ofNullable(ofNumber(to)).map(convert -> value -> convert.apply(number(value)));
        }
        return Optional.empty();
    }

    private static Function<Long, Object> ofNumber(SqlType to) {
        return switch (to.kind()) {
            case INTEGER -> Numbers::toInt;
            case BIGINT -> number -> number;
            case DATE -> Times::dateOfDays;
            case TIME -> Times::timeOfMillis;
            case TIMESTAMP -> Instant::ofEpochMilli;
            default -> null;
        };
    }

    /** A whole number, or a time as topics hold it: in days or milliseconds. */
    public static long number(Object value) {
        if (value instanceof Number number) {
            return number.longValue();
        } else if (value instanceof Instant timestamp) {
            return timestamp.toEpochMilli();
        }
        return value instanceof LocalDate date ? date.toEpochDay() : Times.toMillis((LocalTime) value);
    }

    public static float toFloat(double number) {
        if (Double.isFinite(number) && Float.isInfinite((float) number)) {
            throw new RowException(number + " does not fit into a float");
        }
        return (float) number;
    }

    /** @param unscaled the digits as one integer in two's complement, big-endian */
    public static BigDecimal decimal(byte[] unscaled, int scale, Limits limits) {
        int digits = limits.get(Limits.Limit.DECIMAL_DIGITS);
        // a byte holds more than two digits
        if (unscaled.length > digits / 2 + 16 || Math.abs((long) scale) > digits) {
            throw new RowException("A decimal has too many digits: " + limits.describe(Limits.Limit.DECIMAL_DIGITS));
        }
        return new BigDecimal(unscaled.length == 0 ? BigInteger.ZERO : new BigInteger(unscaled), scale);
    }
}
