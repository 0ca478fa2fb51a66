/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import io.sluice.schemas.SchemaException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.Arrays;
import org.apache.avro.LogicalTypes;

/** The logical type {@code decimal}: the digits as one integer in two's complement, big-endian. */
final class Decimals {
    /** The longest number that Jackson reads. Converting longer ones takes more than linear time. */
    static final int DIGITS_MAX = 1000;

    private static final int BYTES_MAX = 416;

    private Decimals() {}

    static BigDecimal read(byte[] bytes, LogicalTypes.Decimal type) {
        if (bytes.length > BYTES_MAX) {
            throw new SchemaException("It has a decimal of more than " + DIGITS_MAX + " digits");
        }
        return new BigDecimal(bytes.length == 0 ? BigInteger.ZERO : new BigInteger(bytes), type.getScale());
    }

    /**
     * @param size of a {@code fixed}; 0 for as few bytes as possible
     * @throws ArithmeticException if the type would lose a digit
     */
    static byte[] write(BigDecimal given, LogicalTypes.Decimal type, int size) {
        BigDecimal value = given.stripTrailingZeros();
        long digits = value.signum() == 0 ? 1 : (long) value.precision() - value.scale() + type.getScale();
        if (value.scale() > type.getScale() || digits > Math.min(DIGITS_MAX, type.getPrecision()) || size > BYTES_MAX) {
            throw new ArithmeticException();
        }
        byte[] least = value.setScale(type.getScale(), RoundingMode.UNNECESSARY)
                .unscaledValue()
                .toByteArray();
        byte[] bytes = new byte[Math.max(size, least.length)];
        Arrays.fill(bytes, (byte) (value.signum() < 0 ? -1 : 0));
        System.arraycopy(least, 0, bytes, bytes.length - least.length, least.length);
        return bytes;
    }
}
