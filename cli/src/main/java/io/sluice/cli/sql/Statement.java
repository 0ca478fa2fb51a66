/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.sql;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One statement of a script. They are sent one at a time, so that each result shows at once and a script may have any
 * length. Only quotes and comments are known here; the node finds the mistakes.
 *
 * @param start the index of its first character in the script
 * @param isEnded whether it has its semicolon
 */
record Statement(String text, int start, boolean isEnded) {
    private static final Pattern QUERY = Pattern.compile("(SELECT|PRINT)\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern CONNECTOR = Pattern.compile(
            "(?is)\\bconnector\\.class\\b|^create\\b[^(']*\\bconnector\\b|\\b(source|sink)\\s+connector\\b");
    private static final String SKIPPED = " \t\n\f\u00A0\uFEFF";

    /** Empty statements are left out. */
    static List<Statement> split(String script) {
        List<Statement> statements = new ArrayList<>();
        int start = -1;
        int end = 0;
        int at = 0;
        while (at < script.length()) {
            char c = script.charAt(at);
            int next = afterComment(script, at);
            if (next > at || SKIPPED.indexOf(c) >= 0) {
                at = Math.max(next, at + 1);
            } else if (c == ';') {
                at++;
                if (start >= 0) {
                    statements.add(new Statement(script.substring(start, at), start, true));
                }
                start = -1;
            } else {
                start = start < 0 ? at : start;
                at = afterToken(script, at);
                end = at;
            }
        }
        if (start >= 0) {
            statements.add(new Statement(script.substring(start, end), start, false));
        }
        return statements;
    }

    /**
     * The script with stars in place of the settings of connectors. They reach to the end of the last line, because a wrong
     * quote can end the statement within a password.
     */
    static String withoutSecrets(String script) {
        StringBuilder shown = new StringBuilder(script);
        for (Statement statement : split(script)) {
            if (CONNECTOR.matcher(statement.text).find()) {
                int end = after(script, "\n", statement.start + statement.text.length());
                boolean hides = false;
                for (int at = statement.start; at < end; at++) {
                    char c = script.charAt(at);
                    if (hides && c != '\n') {
                        shown.setCharAt(at, '*');
                    }
                    hides |= c == '(' || c == '\'' || c == '=';
                }
            }
        }
        return shown.toString();
    }

    /** {@code at} itself if no complete comment begins there. */
    private static int afterComment(String script, int at) {
        if (script.startsWith("--", at)) {
            return after(script, "\n", at);
        }
        int close = script.startsWith("/*", at) ? script.indexOf("*/", at + 2) : -1;
        return close < 0 ? at : close + 2;
    }

    /** A doubled quote counts as two texts, which end at the same place. What is never closed takes the rest. */
    private static int afterToken(String script, int at) {
        char c = script.charAt(at);
        if (c == '\'' || c == '"' || c == '`') {
            return after(script, String.valueOf(c), at + 1);
        }
        return script.startsWith("/*", at) ? script.length() : at + 1;
    }

    private static int after(String script, String mark, int from) {
        int found = script.indexOf(mark, from);
        return found < 0 ? script.length() : found + 1;
    }

    /** Whether its rows come as a stream. */
    boolean isQuery() {
        return QUERY.matcher(text).lookingAt();
    }

    /** The index in the script of a place in this statement. Both numbers start at 1, and columns count code points. */
    int indexOf(int line, int column) {
        int at = 0;
        for (int i = 1; i < line && at < text.length(); i++) {
            at = after(text, "\n", at);
        }
        int steps = Math.max(0, Math.min(column - 1, text.codePointCount(at, text.length())));
        return start + text.offsetByCodePoints(at, steps);
    }
}
