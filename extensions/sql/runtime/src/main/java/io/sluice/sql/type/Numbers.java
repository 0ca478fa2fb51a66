/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

import java.math.BigDecimal;

/** Narrows numbers. Java's own casts would wrap around, or take the nearest limit. */
public final class Numbers {
    private Numbers() {}

    public static int toInt(long number) {
        if (number != (int) number) {
            throw RowException.overflow(number, SqlType.INTEGER);
        }
        return (int) number;
    }

    /** @param number finite */
    public static double toDouble(Number number) {
        if (Double.isInfinite(number.doubleValue())) {
            throw RowException.overflow(number, SqlType.DOUBLE);
        }
        return number.doubleValue();
    }

    /** Drops the fraction. */
    public static long toLong(Number number) {
        boolean fits = switch (number) {
            case Double x -> x >= -0x1p63 && x < 0x1p63;
            case BigDecimal x -> x.toBigInteger().bitLength() < Long.SIZE;
            default -> true;
        };
        if (!fits) {
            throw RowException.overflow(number, SqlType.BIGINT);
        }
        return number.longValue();
    }
}
