/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.plain;

import io.sluice.sql.type.RowException;
import java.util.ArrayList;
import java.util.List;

/** One line of CSV. An empty field is null. */
record Csv(char delimiter) {
    private static final char QUOTE = '"';

    /** @throws RowException if a quote is not closed, or another line follows */
    List<String> split(String text) {
        List<String> fields = new ArrayList<>();
        int at = text.startsWith("\uFEFF") ? 1 : 0;
        while (true) {
            StringBuilder field = new StringBuilder();
            at = at < text.length() && text.charAt(at) == QUOTE ? quoted(text, at + 1, field) : plain(text, at, field);
            fields.add(field.isEmpty() ? null : field.toString());
            if (at == text.length() || text.charAt(at) != delimiter) {
                break;
            }
            at++;
        }
        if (!text.substring(at).isBlank()) {
            throw new RowException("Field " + fields.size() + " is followed by "
                    + RowException.quote(text.substring(at).strip()) + " in place of a delimiter");
        }
        return fields;
    }

    private int plain(String text, int start, StringBuilder field) {
        int end = start;
        while (end < text.length() && !endsField(text.charAt(end))) {
            end++;
        }
        field.append(text, start, end);
        return end;
    }

    private int quoted(String text, int start, StringBuilder field) {
        int at = start;
        while (true) {
            int quote = text.indexOf(QUOTE, at);
            if (quote < 0) {
                throw new RowException("The quote at character " + start + " is never closed");
            }
            field.append(text, at, quote);
            at = quote + 1;
            if (at == text.length() || text.charAt(at) != QUOTE) {
                break;
            }
            field.append(text.charAt(at++));
        }
        while (at < text.length() && text.charAt(at) == ' ' && delimiter != ' ') {
            at++;
        }
        return at;
    }

    private boolean endsField(char character) {
        return character == delimiter || character == '\n' || character == '\r';
    }

    String join(List<String> fields) {
        StringBuilder line = new StringBuilder();
        for (int i = 0; i < fields.size(); i++) {
            String field = fields.get(i);
            if (i > 0) {
                line.append(delimiter);
            }
            if (field != null) {
                line.append(needsQuotes(field, i == 0) ? QUOTE + field.replace("\"", "\"\"") + QUOTE : field);
            }
        }
        return line.toString();
    }

    /** Quotes more than CSV requires. These are the bytes of ksqlDB, and the bytes of a key decide its partition. */
    private boolean needsQuotes(String field, boolean startsLine) {
        if (field.isEmpty()) {
            return startsLine;
        }
        char first = field.charAt(0);
        return (startsLine && (first > 'z' || !Character.isLetterOrDigit(first)))
                || first <= '#'
                || field.charAt(field.length() - 1) <= ' '
                || field.chars().anyMatch(character -> character == QUOTE || endsField((char) character));
    }
}
