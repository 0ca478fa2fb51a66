/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.expression;

import io.sluice.sql.SqlException;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.evaluation.Evaluator;
import io.sluice.sql.evaluation.Operand;
import io.sluice.sql.type.SqlType;
import java.util.Arrays;
import java.util.List;

/** {@code LIKE}, without regular expressions: it backtracks only to the last {@code %}. */
final class Like {
    private static final int ANY_TEXT = -1;
    private static final int ANY_CHARACTER = -2;

    private Like() {}

    static Operand of(List<Operand> operands) {
        int escape = operands.size() < 3
                ? -1
                : escape((String) operands.get(2).constant().orElseThrow().value());
        int[] known = operands.get(1)
                .constant()
                .map(Operand.Constant::value)
                .map(pattern -> parse((String) pattern, escape))
                .orElse(null);
        Evaluator subject = operands.get(0).evaluator();
        Evaluator patterns = operands.get(1).evaluator();
        return new Operand(SqlType.BOOLEAN, row -> {
            String text = (String) subject.evaluate(row);
            String pattern = (String) patterns.evaluate(row);
            return (text == null || pattern == null)
                    ? null
                    : matches(text, known == null ? parse(pattern, escape) : known, row);
        });
    }

    private static int escape(String text) {
        if (text.codePointCount(0, text.length()) != 1) {
            throw new SqlException("ESCAPE takes one character");
        }
        return text.codePointAt(0);
    }

    private static int[] parse(String pattern, int escape) {
        int[] characters = pattern.codePoints().toArray();
        int length = 0;
        int next = 0;
        while (next < characters.length) {
            int character = characters[next++];
            if (character == escape && next < characters.length) {
                characters[length++] = characters[next++];
            } else {
                characters[length++] = character == '%' ? ANY_TEXT : character == '_' ? ANY_CHARACTER : character;
            }
        }
        return Arrays.copyOf(characters, length);
    }

    private static boolean matches(String text, int[] pattern, Evaluation evaluation) {
        int at = 0;
        int next = 0;
        int afterWildcard = -1;
        int retryAt = 0;
        while (at < text.length()) {
            int character = text.codePointAt(at);
            if (next < pattern.length && pattern[next] == ANY_TEXT) {
                afterWildcard = ++next;
                retryAt = at;
            } else if (next < pattern.length && (pattern[next] == character || pattern[next] == ANY_CHARACTER)) {
                next++;
                at += Character.charCount(character);
            } else if (afterWildcard < 0) {
                return false;
            } else {
                evaluation.spend(next - afterWildcard);
                next = afterWildcard;
                retryAt += Character.charCount(text.codePointAt(retryAt));
                at = retryAt;
            }
        }
        while (next < pattern.length && pattern[next] == ANY_TEXT) {
            next++;
        }
        return next == pattern.length;
    }
}
