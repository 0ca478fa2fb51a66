/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

/**
 * An operator has met a null that it cannot pass on. As in ksqlDB, this is a failure: a condition around it is not false
 * but fails too, and so does a function that calls it in a lambda. It is no error, because nulls are normal data.
 */
final class NullOperand extends RuntimeException {
    private NullOperand() {
        super(null, null, false, false); // without a stack trace, because every row may have a null
    }

    static Object require(Object value) {
        if (value == null) {
            throw new NullOperand();
        }
        return value;
    }
}
