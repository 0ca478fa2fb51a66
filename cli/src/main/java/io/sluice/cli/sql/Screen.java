/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Text for a terminal. Values come from anybody who can write a record, so they must not control it. */
final class Screen {
    /** Control characters, line separators, and the marks that reverse the direction of the text after them. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028-\\u202E\\u2066-\\u2069]");

    private static final Pattern WIDE = Pattern.compile(
            "[\\u2E80-\\uA4CF\\uAC00-\\uD7A3\\uF900-\\uFAFF\\uFF01-\\uFF60\\x{1F300}-\\x{1FAFF}\\x{20000}-\\x{3FFFF}]");
    private static final Pattern COMBINING = Pattern.compile("[\\p{Mn}\\p{Cf}]");

    /** How much of a long line is shown on each side of a mistake. */
    private static final int CONTEXT = 60;

    private Screen() {}

    /** With the escapes of JSON, so that a line of JSON keeps its meaning. */
    static String safe(String text) {
        return CONTROL.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        switch (found.group()) {
                            case "\n" -> "\\n";
                            case "\r" -> "\\r";
                            case "\t" -> "\\t";
                            default ->
                                String.format(
                                        Locale.ROOT, "\\u%04x", found.group().codePointAt(0));
                        }));
    }

    /** How many cells a safe text takes. */
    static int width(String text) {
        return text.codePointCount(0, text.length())
                + (int) WIDE.matcher(text).results().count()
                - (int) COMBINING.matcher(text).results().count();
    }

    /** The line of {@code script} that has {@code index}, and a marker under that place. */
    static List<String> excerpt(String script, int index) {
        int start = script.lastIndexOf('\n', index - 1) + 1;
        int end = script.indexOf('\n', index) < 0 ? script.length() : script.indexOf('\n', index);
        String before = index - start > CONTEXT
                ? "..." + script.substring(index - CONTEXT, index)
                : script.substring(start, index);
        String after =
                end - index > CONTEXT ? script.substring(index, index + CONTEXT) + "..." : script.substring(index, end);
        String left = "  " + safe(before.replace('\t', ' '));
        return List.of(left + safe(after.replace('\t', ' ')), " ".repeat(width(left)) + "^");
    }
}
