/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Spelling;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.RowException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.antlr.v4.runtime.NoViableAltException;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.TokenStream;
import org.antlr.v4.runtime.misc.IntervalSet;

/** Says in plain words why a text is no statement. */
final class SyntaxErrors {
    private static final int LISTED = 6;
    private static final Map<String, String> UNSUPPORTED = Map.of(
            "UNION", "UNION is not supported. Let several queries write to one stream with INSERT INTO",
            "ORDER",
                    "ORDER BY is not supported, because a stream has no end. Sort the rows in the program that reads them",
            "MATCH_RECOGNIZE", "MATCH_RECOGNIZE is not supported. Use a join with WITHIN, or LAG with OVER",
            "FUNCTION", "Functions of your own are not supported. The manual lists those that exist",
            "DISTINCT", "SELECT DISTINCT is not supported. Use GROUP BY",
            "ALTER SYSTEM",
                    "ALTER SYSTEM is not supported. Use SET for later statements, or change the settings sluice.sql.* of the nodes",
            "RUN SCRIPT", "RUN SCRIPT is not supported. Run the file with 'sluice sql -f FILE'");

    private SyntaxErrors() {}

    static void checkCharacter(Token token) {
        if (token.getType() != SqlLexer.UNEXPECTED && token.getType() != SqlLexer.OPEN_COMMENT) {
            return;
        }
        String text = token.getText();
        String message;
        if (Words.isUnclosed(token)) {
            message = "This " + text + " is never closed";
        } else if ("\u2018\u2019\u201A\u201C\u201D\u201E\u00AB\u00BB\u00B4".contains(text)) {
            message = text + " is a typographic quote. Use ' around text, and ` around a name";
        } else if (text.equals("\uFFFD") || text.equals("\0")) {
            message = "The script is not UTF-8. Save it in that encoding";
        } else {
            message = String.format(
                    Locale.ROOT,
                    "The character U+%04X (%s) has no meaning here",
                    text.codePointAt(0),
                    Character.getName(text.codePointAt(0)));
        }
        throw new SqlException(message, Words.position(token));
    }

    /** @param hasSecrets whether the message must not repeat what was found */
    static SqlException explain(RecognitionException failure, TokenStream tokens, boolean hasSecrets) {
        Token found = failure.getOffendingToken();
        String word = found.getText().toUpperCase(Locale.ROOT);
        String before = found.getTokenIndex() == 0
                ? ""
                : tokens.get(found.getTokenIndex() - 1).getText();
        String start = (tokens.get(0).getText() + " "
                        + tokens.get(Math.min(1, tokens.size() - 1)).getText())
                .toUpperCase(Locale.ROOT);
        String message;
        if (UNSUPPORTED.containsKey(start)) {
            message = UNSUPPORTED.get(start);
        } else if (found.getTokenIndex() > 0 && word.matches("CREATE|INSERT|DROP")) {
            message = "A semicolon is missing before " + word;
        } else if (hasSecrets) {
            message =
                    "This is not expected here. Write CREATE SOURCE or SINK CONNECTOR name WITH ('setting' = 'value', ...)";
        } else if (UNSUPPORTED.containsKey(word)) {
            message = UNSUPPORTED.get(word);
        } else if ((before.equals("(") && word.equals("SELECT"))
                || (word.equals("(")
                        && tokens.get(found.getTokenIndex() + 1).getText().equalsIgnoreCase("SELECT"))) {
            message = "Subqueries are not supported. Give the inner query a name with CREATE STREAM or CREATE TABLE";
        } else {
            message = (found.getType() == Token.EOF || word.equals(";")
                            ? "The statement ends too early"
                            : RowException.quote(found.getText()) + " is not expected here")
                    + "." + advice(failure, found, word);
        }
        return new SqlException(message, Words.position(found));
    }

    private static String advice(RecognitionException failure, Token found, String word) {
        if (failure instanceof NoViableAltException decision
                && decision.getStartToken().getTokenIndex() != found.getTokenIndex()) {
            // the parser knows only what it expected where the alternatives began
            return "";
        }
        IntervalSet expected = failure.getExpectedTokens();
        if (expected.contains(SqlLexer.QUOTED)) {
            return (expected.contains(SqlLexer.STRING) ? " Expected an expression" : " Expected a name")
                    + (word.matches("[A-Z]+") ? ". If this is a name, write `" + word + "`" : "");
        }
        List<String> words = expected.toList().stream()
                .map(SyntaxErrors::describe)
                .distinct()
                .toList();
        return words.size() <= LISTED ? " Expected " + String.join(" or ", words) : Spelling.hint(word, words);
    }

    private static String describe(int type) {
        return switch (type) {
            case Token.EOF -> "the end";
            case SqlLexer.STRING -> "text in single quotes";
            case SqlLexer.INTEGER -> "a whole number";
            case SqlLexer.DECIMAL, SqlLexer.DOUBLE -> "a number";
            case SqlLexer.PARAMETER -> "a parameter";
            case SqlLexer.WORD -> "a word";
            default -> SqlLexer.VOCABULARY.getDisplayName(type).replaceAll("'(\\w+)'", "$1");
        };
    }
}
