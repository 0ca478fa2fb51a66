/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;

/** An argument of an aggregate. One that fails counts as null, so that the other aggregates still get the row. */
record Input(String function, SqlType type, Evaluator evaluator) {
    Object value(Evaluation row) {
        try {
            return evaluator.evaluate(row);
        } catch (RuntimeException failure) {
            row.problems().error(function, Objects.requireNonNullElseGet(failure.getMessage(), failure::toString));
            return null;
        }
    }

    /** The same argument, for an aggregate that tells values apart. */
    Input canonical() {
        return new Input(function, type, row -> Values.canonical(evaluator.evaluate(row)));
    }

    /** The state of a group is stored as one record, so it has a row's limit. */
    void requireSize(long bytes, Evaluation row) {
        if (bytes > row.limits().get(Limit.ROW_BYTES)) {
            throw stop("A group would have " + bytes + " bytes, and "
                    + row.limits().describe(Limit.ROW_BYTES)
                    + ". Raise the limit and RESUME the query, or use smaller groups"
                    + (function.startsWith("COUNT") ? " or APPROX_COUNT_DISTINCT" : ""));
        }
    }

    /** Leaving the row out would make every later result of its group wrong, so this stops the query. */
    SqlException stop(String reason) {
        return new SqlException(function + " cannot go on. " + reason);
    }

    SqlException overflow(SqlType of) {
        return stop("Its result does not fit into " + of
                + ". Create the query again, and CAST the argument to a wider DECIMAL");
    }

    /** About the bytes that a value needs in a store. */
    static long size(Object value) {
        if (value instanceof String text) {
            long size = 4L + text.length();
            for (int i = 0; i < text.length(); i++) {
                size += text.charAt(i) < 0x80 ? 0 : 2;
            }
            return size;
        }
        if (value instanceof ByteBuffer bytes) {
            return 4L + bytes.capacity();
        }
        if (value instanceof BigDecimal decimal) {
            return 8L + decimal.precision() / 2;
        }
        if (value instanceof Map<?, ?> map) {
            return size(map.keySet()) + size(map.values());
        }
        long size = 8;
        if (value instanceof Collection<?> elements) {
            for (Object element : elements) {
                size += size(element);
            }
        }
        return size;
    }
}
