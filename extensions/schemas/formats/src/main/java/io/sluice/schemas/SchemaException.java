/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas;

import java.util.stream.Collectors;

/** A schema or a record is invalid. The message is one line for the user, without a full stop. */
public class SchemaException extends RuntimeException {
    private static final int LENGTH_MAX = 600;

    /** Has no stack trace, because every record of a topic may cause one. */
    public SchemaException(String message) {
        super(oneLine(String.valueOf(message)), null, false, false);
    }

    /** Libraries quote whole schemas in their messages. */
    private static String oneLine(String message) {
        String start = message.length() > LENGTH_MAX ? message.substring(0, LENGTH_MAX) + " [...]" : message;
        String line = start.lines().map(String::strip).collect(Collectors.joining(" "));
        return line.endsWith(".") ? line.substring(0, line.length() - 1) : line;
    }
}
