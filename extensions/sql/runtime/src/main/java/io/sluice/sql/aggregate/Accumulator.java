/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.aggregate;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.Casts;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import java.util.function.UnaryOperator;

/**
 * An aggregate function for arguments of known types. It holds no state of a group itself. The state is a value of SQL,
 * so that one format stores them all. A method may change the state that it is given, and returns the new one.
 */
public interface Accumulator {
    SqlType resultType();

    /** Stored data: a later release must read it. */
    SqlType stateType();

    /** A new state for an empty group. */
    Object initial();

    /** @param row evaluates the arguments */
    Object add(Object state, Evaluation row);

    /** Takes back a row of a table that was changed or deleted. Called only if it was made for a table. */
    Object remove(Object state, Evaluation row);

    /** Joins the states of two sessions. */
    Object merge(Object earlier, Object later, Evaluation evaluation);

    /** Shares nothing with the state that a later call changes. */
    Object result(Object state);

    /** Gives the results in the type of their column, which is narrower in some stored plans. */
    default UnaryOperator<Object> resultsAs(SqlType column) {
        UnaryOperator<Object> cast = Casts.between(resultType(), column);
        return state -> {
            try {
                return cast.apply(result(state));
            } catch (RowException unfit) {
                throw new SqlException("An aggregate cannot go on: " + unfit.getMessage()
                        + ". Run the query's statement with CREATE OR REPLACE, which widens the column");
            }
        };
    }
}
