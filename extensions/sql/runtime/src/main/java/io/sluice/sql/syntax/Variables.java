/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.SqlException;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.Token;

/** Replaces {@code ${name}} in tokens. A token stays one token, so a value cannot add a clause. */
final class Variables {
    private static final Pattern REFERENCE = Pattern.compile("\\$?\\$\\{(\\w+)}");

    private final Map<String, String> values = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private final Limits limits;
    private long added;

    Variables(Map<String, String> values, Limits limits) {
        this.values.putAll(values);
        this.limits = limits;
    }

    void replaceIn(CommonToken token) {
        String text = token.getText();
        if (token.getType() == SqlLexer.VARIABLE) {
            replace(token, text.substring(2, text.length() - 1));
        } else if (token.getType() == SqlLexer.STRING || token.getType() == SqlLexer.QUOTED) {
            // an unknown name stays, because the settings of connectors have references of their own
            String quote = text.substring(0, 1);
            token.setText(REFERENCE
                    .matcher(text)
                    .replaceAll(found -> Matcher.quoteReplacement(
                            found.group().startsWith("$$")
                                    ? found.group().substring(1)
                                    : values.containsKey(found.group(1))
                                            ? value(found.group(1)).replace(quote, quote + quote)
                                            : found.group())));
        }
    }

    private void replace(CommonToken token, String name) {
        if (!values.containsKey(name)) {
            throw new SqlException(
                    "The variable " + name + " has no value. Give it one with DEFINE", Words.position(token));
        }
        String value = value(name).trim();
        String unsigned = value.matches("-[\\d.].*") ? value.substring(1) : value;
        Token only = new SqlLexer(CharStreams.fromString(unsigned)).nextToken();
        if (!only.getText().equals(unsigned) || !unsigned.matches("(?s)[\\p{L}\\d_.'\"`].*")) {
            throw new SqlException(
                    "The variable " + name + " must be one name or literal here. Write '${" + name + "}' for text",
                    Words.position(token));
        }
        token.setType(only.getType());
        token.setText(value);
    }

    private String value(String name) {
        added += values.get(name).length();
        limits.require(Limit.STATEMENT_BYTES, added, "The length of the variables in the statement");
        return values.get(name);
    }
}
