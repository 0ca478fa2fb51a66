/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.regex;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Makes all work of a regular expression visible. One such as {@code (|)(|)(|)(?!)} backtracks without reading a
 * character. So an empty lookahead goes wherever a pattern can proceed without reading. It always matches, and a matcher
 * with transparent bounds asks the text for its length each time.
 */
public final class ProbedPattern {
    private static final String PROBE = "(?=)";
    private static final String ESCAPE = "\\\\(?:[pPxN]\\{[^}]*}|[cpP]?.)";
    private static final String CLASS_START = "\\[\\^?]?";
    private static final String REPEAT = "(?:[?*+]|\\{[\\d,]+})[?+]?";

    private static final Pattern QUOTED = Pattern.compile("(?s)\\\\Q(.*?)(?:\\\\E|\\z)|\\\\.");
    private static final Pattern FREE_SPACING = Pattern.compile("\\(\\?([a-zA-Z]*)x([a-zA-Z]*)\\)");
    private static final Pattern SPACING = Pattern.compile("(\\\\c?(?s:.))|(\\[(?:\\s|#.*+)++\\^)|\\s+|#.*");
    private static final Pattern IN_CLASS = Pattern.compile("(?s)" + ESCAPE + "|" + CLASS_START + "|.");
    private static final Pattern OUTSIDE = Pattern.compile("(?s)"
            + "(?<empty>[$^]|\\\\(?:b\\{g}|[AGZzbB]|k<\\w+>|[1-9]\\d*))(?<repeated>(?=[?*+{]))?"
            + "|(?<choice>\\((?:\\?(?:<?[=!]|>|<\\w+>|(?<flags>[\\w-]*)[:)]))?|\\||" + REPEAT + ")"
            + "|" + IN_CLASS.pattern());

    private ProbedPattern() {}

    /** @param valid a pattern that compiles */
    public static Pattern compile(String valid) {
        String pattern = plain(valid);
        StringBuilder probed = new StringBuilder(pattern.startsWith("{") ? PROBE : "");
        Matcher token = OUTSIDE.matcher(pattern);
        int classes = 0;
        for (int at = 0; at < pattern.length(); at = token.end()) {
            token.usePattern(classes > 0 ? IN_CLASS : OUTSIDE).find(at);
            String text = token.group();
            probed.append(classes > 0 ? text : withProbe(token));
            classes += text.startsWith("[") ? 1 : classes > 0 && text.equals("]") ? -1 : 0;
        }
        return Pattern.compile(probed.toString());
    }

    private static String withProbe(Matcher token) {
        if (token.group("flags") != null && token.group("flags").contains("x")) {
            throw new PatternSyntaxException("The flag x must be at the start, as in (?x)", token.group(), -1);
        } else if (token.group("repeated") != null) {
            return "(?:" + token.group() + PROBE + ")";
        } else if (token.group("empty") != null || token.group("choice") != null) {
            return token.group() + PROBE;
        }
        return token.group().equals(")") ? PROBE + ")" : token.group();
    }

    /** Without quotes, comments and free spaces, in which any character could hide. */
    private static String plain(String pattern) {
        String unquoted = QUOTED.matcher(pattern).replaceAll(found -> Matcher.quoteReplacement(unquote(found)));
        Matcher flags = FREE_SPACING.matcher(unquoted);
        return flags.lookingAt()
                ? SPACING.matcher(flags.replaceFirst("(?$1$2)")).replaceAll(ProbedPattern::unspace)
                : unquoted;
    }

    /** A caret negates a class only if nothing stands between it and the bracket. */
    private static String unspace(MatchResult found) {
        return found.group(2) == null ? "$1" : Matcher.quoteReplacement("[\\^");
    }

    /** A quoted line break stays one, because it ends a comment. A first digit must not extend an escape before it. */
    private static String unquote(MatchResult found) {
        return found.group(1) == null
                ? found.group()
                : found.group(1)
                        .replaceAll("[\\p{ASCII}&&\\P{Alnum}]", "\\\\$0")
                        .replaceFirst("^\\d", "\\\\x3$0");
    }
}
