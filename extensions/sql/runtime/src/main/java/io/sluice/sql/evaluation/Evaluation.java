/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.evaluation;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.type.RowException;
import java.util.Arrays;

/** The row that expressions read, and what they may still spend on it. One thread reuses it for all its rows. */
public final class Evaluation {
    private final Limits limits;
    private final Problems problems;
    private final int maxSteps;
    private final int maxBytes;
    private Object[] row;
    private Object[] variables = new Object[8];
    private long steps;

    public Evaluation(Limits limits, Problems problems) {
        this.limits = limits;
        this.problems = problems;
        this.maxSteps = limits.get(Limit.ROW_STEPS);
        this.maxBytes = limits.get(Limit.ROW_BYTES);
    }

    public Evaluation start(Object[] next) {
        row = next;
        steps = 0;
        return this;
    }

    public Object column(int index) {
        return row[index];
    }

    /** A parameter of a lambda. */
    public Object variable(int slot) {
        return variables[slot];
    }

    public void assign(int slot, Object value) {
        if (slot >= variables.length) {
            variables = Arrays.copyOf(variables, slot * 2);
        }
        variables[slot] = value;
    }

    /** Call it before the work. Steps are lambda calls, generated elements, and characters that a pattern reads. */
    public void spend(long count) {
        steps += count;
        if (steps > maxSteps) {
            throw new RowException("The row needs too many steps: " + limits.describe(Limit.ROW_STEPS));
        }
    }

    /** Call it before building a text or bytes of this length. */
    public void requireSize(long length) {
        if (length > maxBytes) {
            throw new RowException("A value would have " + length + " bytes, and " + limits.describe(Limit.ROW_BYTES));
        }
    }

    public Limits limits() {
        return limits;
    }

    public Problems problems() {
        return problems;
    }
}
