/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import static io.sluice.sql.function.Implementation.nullable;
import static io.sluice.sql.function.Implementation.strict;
import static io.sluice.sql.function.Implementation.unary;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.Kind;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;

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
        group.define(
                        "ABS",
                        "Returns the absolute value. The smallest `INTEGER` or `BIGINT` overflows and stays as it is.")
                .overload("(x INTEGER) -> INTEGER", strict((e, v) -> absolute(e, Math.abs((int) v[0]))))
                .overload("(x BIGINT) -> BIGINT", strict((e, v) -> absolute(e, Math.abs((long) v[0]))))
                .overload("(x DECIMAL) -> DECIMAL", unary(BigDecimal.class, BigDecimal::abs))
                .overload("(x DOUBLE) -> DOUBLE", ofDouble(Math::abs));
        group.define("SIGN", "Returns -1 for a negative number, 0 for zero and 1 for a positive number.")
                .overload("(x DOUBLE) -> INTEGER", unary(Double.class, x -> (int) Math.signum(x)));
        define(group, "SQRT", "Returns the square root, or `NaN` for a negative number.", Math::sqrt);
        define(group, "CBRT", "Returns the cube root.", Math::cbrt);
        define(group, "EXP", "Returns e to the power of `x`.", Math::exp);
        define(group, "LN", "Returns the natural logarithm: `-Infinity` for 0, and `NaN` below 0.", Math::log);
        group.define("POWER", "Returns `base` to the power of `exponent`.")
                .overload("(base DOUBLE, exponent DOUBLE) -> DOUBLE", ofDoubles(Math::pow));
        group.define(
                        "LOG",
                        "Returns the logarithm to a base, or `NaN` if the base is 1 or not positive. Without a base"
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
                group.define("CEIL", "Rounds up to a whole number. A decimal keeps its type, as with `ROUND`."),
                RoundingMode.CEILING,
                Math::ceil);
        toWhole(
                group.define("FLOOR", "Rounds down to a whole number. A decimal keeps its type, as with `ROUND`."),
                RoundingMode.FLOOR,
                Math::floor);
        toPlaces(
                group.define(
                        "ROUND",
                        "Rounds to a whole number, or to `places` digits after the point. Negative places round to"
                                + " tens, hundreds and so on. Halves go towards positive infinity, so -2.5 becomes -2."
                                + " A decimal keeps its type if `places` is given."
                                + " It gains no digit before the point: a result that needs one is an error, so `CAST` to a wider type first."),
                x -> x.signum() > 0 ? RoundingMode.HALF_UP : RoundingMode.HALF_DOWN,
                Math::round);
        toPlaces(
                group.define("TRUNC", "Rounds towards zero. It takes `places` as `ROUND` does."),
                x -> RoundingMode.DOWN,
                Double::longValue);
    }

    private static void trigonometry(Group group) {
        define(group, "SIN", "Returns the sine of an angle in radians.", Math::sin);
        define(group, "COS", "Returns the cosine of an angle in radians.", Math::cos);
        define(group, "TAN", "Returns the tangent of an angle in radians.", Math::tan);
        define(group, "COT", "Returns the cotangent of an angle in radians.", x -> 1 / Math.tan(x));
        define(group, "ASIN", "Returns the inverse sine in radians, or `NaN` outside -1 to 1.", Math::asin);
        define(group, "ACOS", "Returns the inverse cosine in radians, or `NaN` outside -1 to 1.", Math::acos);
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
        return unary(Double.class, function::applyAsDouble);
    }

    private static Implementation ofDoubles(DoubleBinaryOperator function) {
        return strict((evaluation, v) -> function.applyAsDouble((double) v[0], (double) v[1]));
    }

    private static Number absolute(Evaluation evaluation, Number result) {
        if (result.longValue() < 0) {
            evaluation.problems().overflow();
        }
        return result;
    }

    private static void toWhole(Definition definition, RoundingMode mode, DoubleUnaryOperator function) {
        definition
                .overload("(x INTEGER) -> INTEGER", unary(Integer.class, x -> x))
                .overload("(x BIGINT) -> BIGINT", unary(Long.class, x -> x))
                .overload("(x DECIMAL) -> DECIMAL", fitted(unary(BigDecimal.class, x -> round(x, 0, mode))))
                .overload("(x DOUBLE) -> DOUBLE", ofDouble(function));
    }

    private static void toPlaces(
            Definition definition, Function<BigDecimal, RoundingMode> mode, Function<Double, Object> toLong) {
        definition
                .overload("(x BIGINT) -> BIGINT", unary(Long.class, x -> x))
                .overload("(x DECIMAL) -> DECIMAL", call -> {
                    int digits =
                            Math.max(1, call.type(0).precision() - call.type(0).scale());
                    return fitted(unary(BigDecimal.class, x -> x.setScale(0, mode.apply(x))))
                            .bind(call.returning(SqlType.decimal(digits, 0)));
                })
                .overload("(x DOUBLE) -> BIGINT", unary(Double.class, toLong))
                .overload("(x DECIMAL, places INTEGER) -> DECIMAL", fitted(strict((evaluation, v) -> {
                    BigDecimal x = (BigDecimal) v[0];
                    return round(x, (int) v[1], mode.apply(x));
                })))
                .overload("(x DOUBLE, places INTEGER) -> DOUBLE", strict((evaluation, v) -> {
                    BigDecimal x = Decimals.of((Double) v[0]);
                    return round(x, (int) v[1], mode.apply(x)).doubleValue();
                }));
    }

    /** Rounding 9.9 needs one more digit. The types are those of ksqlDB, and have no room for it. */
    private static Implementation fitted(Implementation rounding) {
        return call -> {
            Evaluator rounded = rounding.bind(call).evaluator();
            return new Operand(
                    call.result(),
                    evaluation -> rounded.evaluate(evaluation) instanceof BigDecimal x
                            ? Decimals.fit(x, call.result(), RoundingMode.UNNECESSARY)
                            : null);
        };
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
