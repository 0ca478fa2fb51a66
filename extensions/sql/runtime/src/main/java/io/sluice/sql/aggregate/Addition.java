/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;

/** How the numbers of one type are summed. Each throws {@link ArithmeticException} if the sum does not fit. */
enum Addition {
    BIGINT {
        @Override
        Object apply(Object sum, Object value, boolean subtract) {
            long operand = ((Number) value).longValue();
            return subtract ? Math.subtractExact((Long) sum, operand) : Math.addExact((Long) sum, operand);
        }
    },
    DECIMAL {
        @Override
        Object apply(Object sum, Object value, boolean subtract) {
            BigDecimal operand = Decimals.of((Number) value);
            return subtract ? ((BigDecimal) sum).subtract(operand) : ((BigDecimal) sum).add(operand);
        }
    },
    DOUBLE {
        @Override
        Object apply(Object sum, Object value, boolean subtract) {
            double result = subtract ? (Double) sum - (Double) value : (Double) sum + (Double) value;
            if (Double.isInfinite(result) && Double.isFinite((Double) sum) && Double.isFinite((Double) value)) {
                throw new ArithmeticException();
            }
            return result;
        }
    };

    /** The digits of the largest number of rows. */
    private static final int COUNT_DIGITS = 19;

    abstract Object apply(Object sum, Object value, boolean subtract);

    static Addition of(SqlType type) {
        return valueOf(type.kind().name());
    }

    static Object zero(SqlType type) {
        return Casts.between(SqlType.INTEGER, type).apply(0);
    }

    /** The type that holds every sum of integers or decimals of this type. */
    static SqlType exact(SqlType type) {
        return SqlType.decimal(Decimals.widen(type).precision() + COUNT_DIGITS, type.scale());
    }
}
