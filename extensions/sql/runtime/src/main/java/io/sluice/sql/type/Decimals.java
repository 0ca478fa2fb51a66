/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** The types of decimal results, and the fitting of a value into one. */
public final class Decimals {
    private Decimals() {}

    /** The narrowest type of a literal. */
    public static SqlType typeOf(BigDecimal value) {
        int scale = Math.max(0, value.scale());
        int whole = value.signum() == 0 ? 1 : Math.max(value.precision() - value.scale(), 0);
        return SqlType.decimal(Math.max(1, whole + scale), scale);
    }

    /** The decimal type that holds every value of an integer or decimal type. */
    public static SqlType widen(SqlType type) {
        return switch (type.kind()) {
            case INTEGER -> SqlType.decimal(10, 0);
            case BIGINT -> SqlType.decimal(19, 0);
            default -> type;
        };
    }

    /** The narrowest type that holds the values of both. */
    public static SqlType common(SqlType a, SqlType b) {
        int scale = Math.max(a.scale(), b.scale());
        return SqlType.decimal(scale + Math.max(a.precision() - a.scale(), b.precision() - b.scale()), scale);
    }

    public static BigDecimal of(Number number) {
        if (number instanceof Double value) {
            if (!Double.isFinite(value)) {
                throw new RowException(value + " is no DECIMAL");
            }
            return BigDecimal.valueOf(value);
        }
        return number instanceof BigDecimal decimal ? decimal : BigDecimal.valueOf(number.longValue());
    }

    /**
     * Gives a value the scale of a type. The exponent is checked first, because rescaling {@code 1e999999999} would
     * fill the memory.
     *
     * @param rounding {@code UNNECESSARY} refuses a value with too many digits after the point
     * @throws RowException if it does not fit
     */
    public static BigDecimal fit(BigDecimal value, SqlType type, RoundingMode rounding) {
        long whole = (long) value.precision() - value.scale();
        int allowed = type.precision() - type.scale();
        if (value.signum() == 0 || (whole < -type.scale() && rounding == RoundingMode.HALF_UP)) {
            return BigDecimal.ZERO.setScale(type.scale());
        }
        if (whole <= allowed && whole >= -type.scale()) {
            try {
                BigDecimal scaled = value.setScale(type.scale(), rounding);
                if (scaled.precision() <= type.precision()) {
                    return scaled;
                }
            } catch (ArithmeticException inexact) {
                throw new RowException(RowException.quote(value) + " has more digits after the point than " + type);
            }
        }
        throw RowException.overflow(value, type);
    }

    /** @throws RowException if the text is no number, or far longer than the type's values */
    public static BigDecimal parse(String text, SqlType type, RoundingMode rounding) {
        // parsing takes time in the square of the length
        if (text.length() > type.precision() + 1_100) {
            throw new RowException(RowException.quote(text) + " does not fit into " + type);
        }
        try {
            return fit(new BigDecimal(text.trim()), type, rounding);
        } catch (NumberFormatException malformed) {
            throw new RowException(RowException.quote(text) + " is no DECIMAL");
        }
    }
}
