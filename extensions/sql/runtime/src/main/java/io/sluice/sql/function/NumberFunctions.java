/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.function.Implementation.nullable;
import static io.sluice.sql.function.Implementation.strict;
import static io.sluice.sql.function.Implementation.unary;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.Numbers;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;

/** Arithmetic, rounding and trigonometry. */
final class NumberFunctions {
    private static final double EARTH_RADIUS_KM = 6_371;
    private static final double EARTH_RADIUS_MILES = 3_959;

    private NumberFunctions() {}

    static Group group() {
        Group group = new Group("Numbers");
        arithmetic(group);
        rounding(group);
        trigonometry(group);
        group.define(
                        "GREATEST",
                        "Returns the largest value. Nulls are skipped. Numbers of different types need a `CAST`,"
                                + " unless they are literals or one of them is a `DOUBLE`.")
                .overload("(value PRIMITIVE...) -> PRIMITIVE", call -> extreme(call, 1));
        group.define("LEAST", "Returns the smallest value. The rules of `GREATEST` apply.")
                .overload("(value PRIMITIVE...) -> PRIMITIVE", call -> extreme(call, -1));
        group.define("RANDOM", "Returns a random number that is at least 0 and less than 1.")
                .overload(
                        "() -> DOUBLE",
                        nullable((evaluation, none) ->
                                ThreadLocalRandom.current().nextDouble()));
        group.define(
                        "GEO_DISTANCE",
                        "Returns the great-circle distance between two points on the earth, which are given in"
                                + " degrees. The unit is `KM` or `MILES`.")
                .overload(
                        "(lat1 DOUBLE, lon1 DOUBLE, lat2 DOUBLE, lon2 DOUBLE, [unit STRING = 'KM']) -> DOUBLE",
                        call -> call.parse(4, NumberFunctions::earthRadius).strict((evaluation, v) -> distance(v)));
        return group;
    }

    private static void arithmetic(Group group) {
        group.define("ABS", "Returns the absolute value.")
                .overload("(x INTEGER) -> INTEGER", unary(Integer.class, x -> Numbers.toInt(Math.abs((long) x))))
                .overload("(x BIGINT) -> BIGINT", unary(Long.class, NumberFunctions::absolute))
                .overload("(x DECIMAL) -> DECIMAL", unary(BigDecimal.class, BigDecimal::abs))
                .overload("(x DOUBLE) -> DOUBLE", ofDouble(Math::abs));
        group.define("SIGN", "Returns -1 for a negative number, 0 for zero and 1 for a positive number.")
                .overload("(x DOUBLE) -> INTEGER", unary(Double.class, x -> (int) Math.signum(x)));
        define(group, "SQRT", "Returns the square root.", Math::sqrt);
        define(group, "CBRT", "Returns the cube root.", Math::cbrt);
        define(group, "EXP", "Returns e to the power of `x`.", Math::exp);
        define(group, "LN", "Returns the natural logarithm.", Math::log);
        group.define("POWER", "Returns `base` to the power of `exponent`.")
                .overload("(base DOUBLE, exponent DOUBLE) -> DOUBLE", ofDoubles(NumberFunctions::power));
        group.define(
                        "LOG",
                        "Returns the logarithm to a base. Without a base"
                                + " it returns the natural logarithm, and the statement gets a warning.")
                .overload("(x DOUBLE) -> DOUBLE", call -> {
                    call.warnings().accept("LOG(x) is the natural logarithm. Write LN(x), or LOG(10, x) for base 10");
                    return ofDouble(Math::log).bind(call);
                })
                .overload(
                        "(base DOUBLE, x DOUBLE) -> DOUBLE",
                        ofDoubles((base, x) -> base <= 0 || base == 1 ? Double.NaN : Math.log(x) / Math.log(base)));
    }

    private static void rounding(Group group) {
        toWhole(
                group.define("CEIL", "Rounds up to a whole number. A decimal keeps its scale, and gains a digit."),
                RoundingMode.CEILING,
                Math::ceil);
        toWhole(
                group.define("FLOOR", "Rounds down to a whole number. A decimal keeps its scale, and gains a digit."),
                RoundingMode.FLOOR,
                Math::floor);
        toPlaces(
                group.define(
                        "ROUND",
                        "Rounds to a whole number, or to `places` digits after the point. Negative places round to"
                                + " tens, hundreds and so on. Halves go away from zero, so -2.5 becomes -3."
                                + " A decimal gains a digit before the point, and keeps its scale if `places` is given."),
                RoundingMode.HALF_UP,
                x -> Math.abs(x) < 0x1p52 ? Math.copySign((double) Math.round(Math.abs(x)), x) : x);
        toPlaces(
                group.define("TRUNC", "Rounds towards zero. It takes `places` as `ROUND` does."),
                RoundingMode.DOWN,
                x -> x);
    }

    private static void trigonometry(Group group) {
        define(group, "SIN", "Returns the sine of an angle in radians.", Math::sin);
        define(group, "COS", "Returns the cosine of an angle in radians.", Math::cos);
        define(group, "TAN", "Returns the tangent of an angle in radians.", Math::tan);
        define(group, "COT", "Returns the cotangent of an angle in radians.", x -> 1 / Math.tan(x));
        define(group, "ASIN", "Returns the inverse sine in radians.", Math::asin);
        define(group, "ACOS", "Returns the inverse cosine in radians.", Math::acos);
        define(group, "ATAN", "Returns the inverse tangent in radians.", Math::atan);
        define(group, "SINH", "Returns the hyperbolic sine.", Math::sinh);
        define(group, "COSH", "Returns the hyperbolic cosine.", Math::cosh);
        define(group, "TANH", "Returns the hyperbolic tangent.", Math::tanh);
        define(group, "DEGREES", "Converts radians to degrees.", Math::toDegrees);
        define(group, "RADIANS", "Converts degrees to radians.", Math::toRadians);
        group.define("ATAN2", "Returns the angle of the point (`x`, `y`) in radians.")
                .overload("(y DOUBLE, x DOUBLE) -> DOUBLE", ofDoubles(Math::atan2));
        group.define("PI", "Returns the number pi.").overload("() -> DOUBLE", nullable((evaluation, none) -> Math.PI));
    }

    private static void define(Group group, String name, String description, DoubleUnaryOperator function) {
        group.define(name, description).overload("(x DOUBLE) -> DOUBLE", ofDouble(function));
    }

    private static Implementation ofDouble(DoubleUnaryOperator function) {
        return unary(Double.class, x -> checked(function.applyAsDouble(x), x, x));
    }

    private static Implementation ofDoubles(DoubleBinaryOperator function) {
        return strict((evaluation, v) ->
                checked(function.applyAsDouble((double) v[0], (double) v[1]), (double) v[0], (double) v[1]));
    }

    /** NaN and the infinities pass through a function, but none may arise in it. */
    private static double checked(double result, double a, double b) {
        if (Double.isNaN(result) && !Double.isNaN(a) && !Double.isNaN(b)) {
            throw new RowException("The function has no value for " + (a == b ? a : a + " and " + b));
        } else if (Double.isInfinite(result) && Double.isFinite(a) && Double.isFinite(b)) {
            throw RowException.overflow(result, SqlType.DOUBLE);
        }
        return result;
    }

    /** Java differs from IEEE 754 where the base is 1 or -1, and takes limits for values at the infinities. */
    private static double power(double base, double exponent) {
        if ((base == 0 && exponent < 0) || (base < 0 && Math.floor(exponent) < exponent)) {
            return Double.NaN;
        }
        return base == 1 || (base == -1 && Double.isInfinite(exponent)) ? 1 : Math.pow(base, exponent);
    }

    private static long absolute(long x) {
        if (x == Long.MIN_VALUE) {
            throw RowException.overflow(Long.toUnsignedString(x), SqlType.BIGINT);
        }
        return Math.abs(x);
    }

    private static void toWhole(Definition definition, RoundingMode mode, DoubleUnaryOperator function) {
        definition
                .overload("(x INTEGER) -> INTEGER", unary(Integer.class, x -> x))
                .overload("(x BIGINT) -> BIGINT", unary(Long.class, x -> x))
                .overload("(x DECIMAL) -> DECIMAL", widened(mode, unary(BigDecimal.class, x -> round(x, 0, mode))))
                .overload("(x DOUBLE) -> DOUBLE", ofDouble(function));
    }

    private static void toPlaces(Definition definition, RoundingMode mode, DoubleUnaryOperator toWhole) {
        definition
                .overload("(x BIGINT) -> BIGINT", unary(Long.class, x -> x))
                .overload("(x DECIMAL) -> DECIMAL", call -> {
                    int digits =
                            Math.max(1, call.type(0).precision() - call.type(0).scale());
                    return widened(mode, unary(BigDecimal.class, x -> x.setScale(0, mode)))
                            .bind(call.returning(SqlType.decimal(digits, 0)));
                })
                .overload("(x DOUBLE) -> BIGINT", unary(Double.class, x -> Numbers.toLong(toWhole.applyAsDouble(x))))
                .overload(
                        "(x DECIMAL, places INTEGER) -> DECIMAL",
                        widened(mode, strict((e, v) -> round((BigDecimal) v[0], (int) v[1], mode))))
                .overload("(x DOUBLE, places INTEGER) -> DOUBLE", strict((evaluation, v) -> {
                    double x = (double) v[0];
                    return Double.isFinite(x)
                            ? checked(round(Decimals.of(x), (int) v[1], mode).doubleValue(), x, x)
                            : x;
                }));
    }

    /** Rounding 9.9 up needs one more digit. */
    private static Implementation widened(RoundingMode mode, Implementation rounding) {
        return call -> rounding.bind(call.returning(SqlType.decimal(
                call.result().precision() + (mode == RoundingMode.DOWN ? 0 : 1),
                call.result().scale())));
    }

    /** Keeps the scale. Places far beyond the digits change nothing more, and would need a huge power of ten. */
    private static BigDecimal round(BigDecimal x, int places, RoundingMode mode) {
        int lowest = Math.min(0, x.scale() - x.precision() - 1);
        return places >= x.scale()
                ? x
                : x.setScale(Math.max(places, lowest), mode).setScale(x.scale());
    }

    private static Operand extreme(Call call, int sign) {
        if (call.result().is(Kind.NULL)) {
            throw new SqlException(call.name() + " needs an argument that is not NULL");
        }
        long kinds = call.written().stream()
                .map(Operand.class::cast)
                .filter(operand ->
                        operand.constant().isEmpty() && !operand.type().is(Kind.NULL))
                .map(operand -> operand.type().kind())
                .distinct()
                .count();
        if (kinds > 1 && !call.result().is(Kind.DOUBLE)) {
            throw new SqlException("The numbers of " + call.name() + " have different types. CAST them to one, such as "
                    + call.result());
        }
        return call.nullable((evaluation, values) -> ArrayFunctions.extreme(Arrays.asList(values), sign));
    }

    private static double earthRadius(String unit) {
        return switch (unit.trim().toUpperCase(Locale.ROOT)) {
            case "", "KM", "KILOMETER", "KILOMETERS", "KILOMETRE", "KILOMETRES" -> EARTH_RADIUS_KM;
            case "MI", "MILE", "MILES" -> EARTH_RADIUS_MILES;
            default -> throw new RowException(RowException.quote(unit) + " is no unit of distance. Use KM or MILES");
        };
    }

    /** The haversine formula. */
    private static double distance(Object[] v) {
        double from = radians(v[0], 90, "latitude");
        double to = radians(v[2], 90, "latitude");
        double north = Math.sin((to - from) / 2);
        double east = Math.sin((radians(v[3], 180, "longitude") - radians(v[1], 180, "longitude")) / 2);
        double haversine = north * north + Math.cos(from) * Math.cos(to) * east * east;
        return 2 * (double) v[4] * Math.asin(Math.sqrt(Math.min(1, haversine)));
    }

    private static double radians(Object degrees, int max, String what) {
        if (Math.abs((double) degrees) > max) {
            throw new RowException(degrees + " is no " + what + ": it must be between -" + max + " and " + max);
        }
        return Math.toRadians((double) degrees);
    }
}
