/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

/** Problems whose counts are committed with the offsets of a query. */
public interface CountedProblems extends Problems {
    Counts counts();

    /** A query that goes back to its last commit must not count a row twice. */
    void reset(Counts committed);
}
