/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.syntax;

import io.sluice.sql.Name;
import io.sluice.sql.Position;
import io.sluice.sql.SqlException;
import io.sluice.sql.type.RowException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.tree.TerminalNode;

/** The meaning of single tokens: names, text, numbers and lengths of time. */
final class Words {
    /** Far beyond any window, and small enough that sums of times do not wrap. */
    private static final long LONGEST_MS = TimeUnit.DAYS.toMillis(365_000);

    private Words() {}

    static Position position(Token token) {
        return new Position(token.getLine(), token.getCharPositionInLine() + 1);
    }

    static boolean isUnclosed(Token token) {
        return token.getType() == SqlLexer.OPEN_COMMENT
                || (token.getType() == SqlLexer.UNEXPECTED && "'`\"".contains(token.getText()));
    }

    static String upper(Token token) {
        return token.getText().toUpperCase(Locale.ROOT);
    }

    static Name name(Token token) {
        if (token.getType() != SqlLexer.QUOTED) {
            return Name.unquoted(token.getText());
        }
        if (token.getText().length() == 2) {
            throw new SqlException("A name cannot be empty. Text stands in single quotes", position(token));
        }
        return Name.quoted(unquote(token));
    }

    static Name name(SqlParser.NameContext name) {
        return name(name.getStart());
    }

    static Optional<Name> label(SqlParser.LabelContext label) {
        return Optional.ofNullable(label).map(given -> name(given.getStop()));
    }

    static String unquote(Token token) {
        String text = token.getText();
        String quote = text.substring(0, 1);
        return text.substring(1, text.length() - 1).replace(quote + quote, quote);
    }

    static String text(TerminalNode string) {
        return unquote(string.getSymbol());
    }

    static long count(String digits) {
        if (!digits.matches("\\d{1,18}")) {
            throw new SqlException("Expected a whole number of at most 18 digits, not " + RowException.quote(digits));
        }
        return Long.parseLong(digits);
    }

    static OptionalLong count(Token digits) {
        return digits == null ? OptionalLong.empty() : OptionalLong.of(count(digits.getText()));
    }

    static Optional<TimeUnit> unit(String word) {
        String plural = word.toUpperCase(Locale.ROOT).replaceFirst("S?$", "S");
        return Stream.of(TimeUnit.MILLISECONDS, TimeUnit.SECONDS, TimeUnit.MINUTES, TimeUnit.HOURS, TimeUnit.DAYS)
                .filter(unit -> unit.name().equals(plural))
                .findFirst();
    }

    static long millis(String amount, String word) {
        TimeUnit unit = unit(word)
                .orElseThrow(() -> new SqlException(
                        word + " is no unit of time. Use MILLISECONDS, SECONDS, MINUTES, HOURS or DAYS"));
        long millis = unit.toMillis(count(amount));
        if (millis > LONGEST_MS) {
            throw new SqlException("A length of time must be less than 1,000 years");
        }
        return millis;
    }

    static OptionalLong millis(SqlParser.DurationContext duration) {
        if (duration == null) {
            return OptionalLong.empty();
        }
        try {
            String amount = duration.STRING() == null ? duration.INTEGER().getText() : text(duration.STRING());
            return OptionalLong.of(millis(amount, duration.WORD().getText()));
        } catch (SqlException mistake) {
            throw mistake.at(position(duration.getStart()));
        }
    }
}
