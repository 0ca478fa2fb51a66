/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.type;

/**
 * A value or a record that cannot be read, computed or written. It costs one value or one row, never the query. It has
 * no stack trace, because every record of a topic may cause one.
 */
public final class RowException extends RuntimeException {
    public RowException(String message) {
        super(message, null, false, false);
    }

    /** A user's text for a message: in quotes, and cut if it is long. */
    public static String quote(Object value) {
        String text = String.valueOf(value);
        return "'" + (text.length() > 80 ? text.substring(0, 80) + "..." : text) + "'";
    }
}
