/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

/**
 * A value or a record that cannot be read, computed or written. It costs one value or one row, never the query. It has
 * no stack trace, because every record of a topic may cause one.
 */
public final class RowException extends RuntimeException {
    private final boolean isOverflow;

    public RowException(String message) {
        this(message, false);
    }

    private RowException(String message, boolean isOverflow) {
        super(message, null, false, false);
        this.isOverflow = isOverflow;
    }

    /** @param value a number, or the calculation that gives it */
    public static RowException overflow(Object value, SqlType type) {
        return new RowException(quote(value) + " does not fit into " + type, true);
    }

    public boolean isOverflow() {
        return isOverflow;
    }

    /** A user's text for a message: in quotes, and cut if it is long. */
    public static String quote(Object value) {
        String text = String.valueOf(value);
        return "'" + (text.length() > 80 ? text.substring(0, 80) + "..." : text) + "'";
    }
}
