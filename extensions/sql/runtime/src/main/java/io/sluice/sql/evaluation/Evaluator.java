/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

/** Computes a value. It is chosen by type once, so it does not look at types again. */
@FunctionalInterface
public interface Evaluator {
    /** @throws RuntimeException if this row has no result; the argument or column around it is then null */
    Object evaluate(Evaluation evaluation);
}
