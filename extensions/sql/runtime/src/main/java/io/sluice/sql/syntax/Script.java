/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Position;
import java.util.ArrayList;
import java.util.List;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;

/** Cuts a script into statements. Each is parsed only when its turn comes, because it may use a type or variable of an earlier one. */
public final class Script {
    private Script() {}

    /** @param text with its semicolon, if it has one */
    public record Piece(String text, Position start) {}

    /** The last semicolon may be missing. Empty statements are left out. */
    public static List<Piece> split(String script, Limits limits) {
        // old Macintosh files end their lines with CR alone
        String text = (script.startsWith("\uFEFF") ? script.substring(1) : script).replace("\r\n", "\n");
        SqlLexer lexer = new SqlLexer(CharStreams.fromString(text.contains("\n") ? text : text.replace('\r', '\n')));
        List<Piece> pieces = new ArrayList<>();
        Token first = null;
        Token last = null;
        for (Token token = lexer.nextToken(); token.getType() != Token.EOF; token = lexer.nextToken()) {
            boolean ends = token.getText().equals(";");
            first = first == null && !ends ? token : first;
            last = token;
            if (Words.isUnclosed(token)) {
                return rest(pieces, first, lexer.getInputStream().size() - 1);
            }
            if (ends && first != null) {
                pieces.add(piece(first, token.getStopIndex()));
                limits.require(Limits.Limit.STATEMENTS, pieces.size(), "The number of statements so far");
                first = null;
            }
        }
        return first == null ? pieces : rest(pieces, first, last.getStopIndex());
    }

    private static List<Piece> rest(List<Piece> pieces, Token first, int stop) {
        pieces.add(piece(first, stop));
        return pieces;
    }

    private static Piece piece(Token first, int stop) {
        return new Piece(
                first.getInputStream().getText(Interval.of(first.getStartIndex(), stop)), Words.position(first));
    }
}
