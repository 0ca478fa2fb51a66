/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

/** What one statement or one row may cost. */
public final class Limits {
    public static final Limits DEFAULT = new Limits();

    /** One limit, with its name after {@code sluice.sql.}. */
    public enum Limit {
        STATEMENT_BYTES("statement.bytes.max", 256 * 1024),
        NESTING("nesting.max", 200),
        JOINS("joins.max", 16),
        COLUMNS("columns.max", 2_000),
        DECIMAL_DIGITS("decimal.digits.max", 1_000),
        WINDOWS_PER_ROW("windows.per.row.max", 1_000),
        ROW_STEPS("row.steps.max", 1_000_000),
        ROW_BYTES("row.bytes.max", 1024 * 1024);

        private final String setting;
        private final int standard;

        Limit(String setting, int standard) {
            this.setting = "sluice.sql." + setting;
            this.standard = standard;
        }

        public String setting() {
            return setting;
        }
    }

    private Limits() {}

    public int get(Limit limit) {
        return limit.standard;
    }

    /** The end of a message about a value above a limit. */
    public String describe(Limit limit) {
        return "the limit is " + get(limit) + " (" + limit.setting + ")";
    }

    /** @param what a phrase such as "The number of joins" */
    public void require(Limit limit, long amount, String what) {
        if (amount > get(limit)) {
            throw new SqlException(what + " is " + amount + ", and " + describe(limit));
        }
    }
}
