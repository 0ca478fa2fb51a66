/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import java.util.Locale;
import java.util.regex.Pattern;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;

/** The text of {@code CREATE ... CONNECTOR}. Only a plugin knows which settings are secret, so none is ever repeated. */
public final class ConnectorText {
    private static final Pattern SETTINGS = Pattern.compile("(?is)(\\bWITH\\b|[('=]).*");

    private ConnectorText() {}

    /** Also true for a statement with mistakes, even in its first words. */
    public static boolean hasSettings(String statement) {
        SqlLexer lexer = new SqlLexer(CharStreams.fromString(statement));
        boolean mayFollow = false;
        for (Token token = lexer.nextToken(); token.getType() != Token.EOF; token = lexer.nextToken()) {
            String word = Words.upper(token);
            if (mayFollow && word.equals("CONNECTOR")) {
                return true;
            }
            mayFollow = word.equals("CREATE") || word.equals("SOURCE") || word.equals("SINK");
        }
        return statement.toLowerCase(Locale.ROOT).contains("connector.class");
    }

    public static String withoutSettings(String statement) {
        return SETTINGS.matcher(statement).replaceFirst("").stripTrailing() + " WITH (...);";
    }
}
