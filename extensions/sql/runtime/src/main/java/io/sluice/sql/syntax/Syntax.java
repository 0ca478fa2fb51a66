/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Limits;
import io.sluice.sql.Limits.Limit;
import io.sluice.sql.Position;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.RowException;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import org.antlr.v4.runtime.BailErrorStrategy;
import org.antlr.v4.runtime.CharStreams;
import org.antlr.v4.runtime.CommonToken;
import org.antlr.v4.runtime.CommonTokenStream;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.RecognitionException;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.atn.PredictionMode;
import org.antlr.v4.runtime.misc.ParseCancellationException;

/** Turns text into a syntax tree, within the limits of size and depth. */
public final class Syntax {
    /** A bracket takes the parser through this many rules, at most. */
    private static final int RULES_PER_LEVEL = 8;

    private Syntax() {}

    /** @throws SqlException with a position in the script that the piece came from */
    public static Statement statement(Script.Piece piece, Bindings bindings, Limits limits) {
        try {
            limits.require(
                    Limit.STATEMENT_BYTES,
                    piece.text().getBytes(StandardCharsets.UTF_8).length,
                    "The size of the statement in bytes");
            SqlParser.OneStatementContext tree = parse(piece, bindings, limits, SqlParser::oneStatement);
            return new StatementBuilder(bindings, limits).visit(tree.statement());
        } catch (SqlException mistake) {
            throw mistake.at(piece.start());
        }
    }

    public static Expression expression(String text, Limits limits) {
        SqlParser.OneExpressionContext tree =
                parse(new Script.Piece(text, new Position(1, 1)), Bindings.NONE, limits, SqlParser::oneExpression);
        return new ExpressionBuilder(Bindings.NONE, limits).visit(tree.expression());
    }

    /** Reads a length of time such as {@code 10 seconds}, as milliseconds. */
    public static long duration(String text) {
        String[] words = text.trim().split("\\s+", -1);
        if (words.length != 2) {
            throw new SqlException(RowException.quote(text) + " is no length of time. Write it as in '10 seconds'");
        }
        return Words.millis(words[0], words[1]);
    }

    private static <T> T parse(Script.Piece piece, Bindings bindings, Limits limits, Function<SqlParser, T> rule) {
        SqlLexer lexer = new SqlLexer(CharStreams.fromString(piece.text()));
        lexer.setLine(piece.start().line());
        lexer.setCharPositionInLine(piece.start().column() - 1);
        CommonTokenStream tokens = new CommonTokenStream(lexer);
        Variables variables = new Variables(bindings.variables(), limits);
        int brackets = 0;
        for (; tokens.LA(1) != Token.EOF; tokens.consume()) {
            Token token = tokens.LT(1);
            SyntaxErrors.checkCharacter(token);
            variables.replaceIn((CommonToken) token);
            brackets += token.getText().matches("[(\\[]") ? 1 : token.getText().matches("[)\\]]") ? -1 : 0;
            requireDepth(brackets, token, limits);
        }
        tokens.seek(0);
        SqlParser parser = new ShallowParser(tokens, limits);
        parser.removeErrorListeners();
        parser.setErrorHandler(new BailErrorStrategy());
        parser.getInterpreter().setPredictionMode(PredictionMode.SLL);
        try {
            return rule.apply(parser);
        } catch (ParseCancellationException stopped) {
            throw SyntaxErrors.explain(
                    (RecognitionException) stopped.getCause(), tokens, ConnectorText.hasSettings(piece.text()));
        }
    }

    static void requireDepth(int depth, Token token, Limits limits) {
        if (depth > limits.get(Limit.NESTING)) {
            throw new SqlException(
                    "The statement is nested too deeply: " + limits.describe(Limit.NESTING), Words.position(token));
        }
    }

    /** {@code NOT}, signs, {@code CASE} and types nest without brackets, and would overflow the stack. */
    private static final class ShallowParser extends SqlParser {
        private final Limits limits;

        ShallowParser(CommonTokenStream tokens, Limits limits) {
            super(tokens);
            this.limits = limits;
        }

        @Override
        public void enterRule(ParserRuleContext context, int state, int rule) {
            super.enterRule(context, state, rule);
            requireDepth(context.depth() / RULES_PER_LEVEL, getCurrentToken(), limits);
        }

        @Override
        public void enterRecursionRule(ParserRuleContext context, int state, int rule, int precedence) {
            super.enterRecursionRule(context, state, rule, precedence);
            requireDepth(context.depth() / RULES_PER_LEVEL, getCurrentToken(), limits);
        }
    }
}
