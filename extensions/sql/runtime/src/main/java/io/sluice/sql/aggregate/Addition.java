/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.evaluation.Problems;
import io.sluice.sql.type.Casts;
import io.sluice.sql.type.Decimals;
import io.sluice.sql.type.SqlType;
import java.math.BigDecimal;

/** How the numbers of one type are summed. Integers wrap, and each overflow is counted. */
enum Addition {
    INTEGER {
        @Override
        Object apply(Object sum, Object value, boolean subtract, Problems problems) {
            long operand = (Integer) value;
            long exact = (Integer) sum + (subtract ? -operand : operand);
            if (exact != (int) exact) {
                problems.overflow();
            }
            return (int) exact;
        }
    },
    BIGINT {
        @Override
        Object apply(Object sum, Object value, boolean subtract, Problems problems) {
            long a = (Long) sum;
            long b = (Long) value;
            long result = subtract ? a - b : a + b;
            if (((a ^ result) & (subtract ? a ^ b : b ^ result)) < 0) {
                problems.overflow();
            }
            return result;
        }
    },
    DECIMAL {
        @Override
        Object apply(Object sum, Object value, boolean subtract, Problems problems) {
            BigDecimal operand = Decimals.of((Number) value);
            return subtract ? ((BigDecimal) sum).subtract(operand) : ((BigDecimal) sum).add(operand);
        }
    },
    DOUBLE {
        @Override
        Object apply(Object sum, Object value, boolean subtract, Problems problems) {
            return subtract ? (Double) sum - (Double) value : (Double) sum + (Double) value;
        }
    };

    /** The digits of the largest number of rows. */
    private static final int COUNT_DIGITS = 19;

    abstract Object apply(Object sum, Object value, boolean subtract, Problems problems);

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
