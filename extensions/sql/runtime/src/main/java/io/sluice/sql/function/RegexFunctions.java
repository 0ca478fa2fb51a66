/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.function;

import io.sluice.schemas.regex.ProbedPattern;
import io.sluice.sql.evaluation.Evaluation;
import io.sluice.sql.type.RowException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Functions with the regular expressions of {@link Pattern}. Each character that a pattern reads is a step. */
final class RegexFunctions {
    /** Compiling a pattern can take time in the square of its length. */
    private static final int MAX_PATTERN_LENGTH = 10_000;

    /** An ordinary pattern passes a few for each character, and should not pay much more than for that. */
    private static final int PROBES_PER_STEP = 16;

    @FunctionalInterface
    private interface Search {
        Object apply(Pattern pattern, CountedText text, Object[] values);
    }

    private static final class CountedText implements CharSequence {
        private final String text;
        private final Evaluation evaluation;
        private int probes;

        CountedText(String text, Evaluation evaluation) {
            this.text = text;
            this.evaluation = evaluation;
        }

        Matcher matcher(Pattern pattern) {
            return pattern.matcher(this).useTransparentBounds(true);
        }

        /** See {@link ProbedPattern}. */
        @Override
        public int length() {
            if (++probes % PROBES_PER_STEP == 0) {
                evaluation.spend(1);
            }
            return text.length();
        }

        @Override
        public char charAt(int index) {
            evaluation.spend(1);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            evaluation.spend(Math.max(1, end - start));
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    private RegexFunctions() {}

    static Group group() {
        Group group = new Group("Regular expressions");
        group.define(
                        "REGEXP_EXTRACT",
                        "Returns the first match, or one of its groups. It gives null if there is no such match or"
                                + " group. The pattern comes first, and has the syntax of Java's `Pattern`.")
                .overload(
                        "(pattern STRING, text STRING, [group INTEGER = 0]) -> STRING",
                        search(0, 1, (pattern, text, v) -> first(text.matcher(pattern), (int) v[2])));
        group.define(
                        "REGEXP_EXTRACT_ALL",
                        "Returns all matches, or one group of each. It gives null if the pattern has no such group.")
                .overload(
                        "(pattern STRING, text STRING, [group INTEGER = 0]) -> ARRAY<STRING>",
                        search(0, 1, (pattern, text, v) -> all(text.matcher(pattern), (int) v[2])));
        group.define(
                        "REGEXP_REPLACE",
                        "Replaces each match. In the replacement, `$1` stands for the first group and `\\$` for a"
                                + " dollar sign.")
                .overload(
                        "(text STRING, pattern STRING, replacement STRING) -> STRING",
                        search(1, 0, (pattern, text, v) -> replace(pattern, text, (String) v[2])));
        group.define(
                        "REGEXP_SPLIT_TO_ARRAY",
                        "Splits at each match, and keeps empty parts. An empty pattern separates all characters.")
                .overload(
                        "(text STRING, pattern STRING) -> ARRAY<STRING>",
                        search(1, 0, (pattern, text, v) -> split(pattern, text)));
        return group;
    }

    private static Implementation search(int patternAt, int textAt, Search search) {
        return call -> call.parse(patternAt, RegexFunctions::compile).strict((evaluation, v) -> {
            try {
                return search.apply((Pattern) v[patternAt], new CountedText((String) v[textAt], evaluation), v);
            } catch (StackOverflowError tooDeep) {
                throw new RowException("The pattern repeats a group too often for this text. Use a class such as"
                        + " [ab]* instead of (a|b)*");
            }
        });
    }

    private static Pattern compile(String pattern) {
        if (pattern.length() > MAX_PATTERN_LENGTH) {
            throw new RowException("A regular expression may have at most " + MAX_PATTERN_LENGTH + " characters");
        }
        try {
            // first as it is, so that a mistake is reported as it was written
            return ProbedPattern.compile(Pattern.compile(pattern).pattern());
        } catch (PatternSyntaxException malformed) {
            throw new RowException(
                    RowException.quote(pattern) + " is no regular expression: " + malformed.getDescription());
        }
    }

    private static boolean has(Matcher matcher, int group) {
        return group >= 0 && group <= matcher.groupCount();
    }

    private static String first(Matcher matcher, int group) {
        return has(matcher, group) && matcher.find() ? matcher.group(group) : null;
    }

    private static List<String> all(Matcher matcher, int group) {
        if (!has(matcher, group)) {
            return null;
        }
        List<String> matches = new ArrayList<>();
        while (matcher.find()) {
            matches.add(matcher.group(group));
        }
        return matches;
    }

    private static String replace(Pattern pattern, CountedText text, String replacement) {
        Matcher matcher = text.matcher(pattern);
        StringBuilder result = new StringBuilder();
        try {
            while (matcher.find()) {
                // even a replacement that comes to nothing is read for each match
                text.evaluation.spend(Math.max(1, replacement.length()));
                matcher.appendReplacement(result, replacement);
            }
        } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
            throw new RowException(RowException.quote(replacement) + " is no replacement: " + malformed.getMessage());
        }
        text.evaluation.requireSize(matcher.appendTail(result).length());
        return result.toString();
    }

    private static List<String> split(Pattern pattern, CountedText text) {
        if (pattern.pattern().isEmpty()) {
            return TextFunctions.split(text.evaluation, text.text, "");
        }
        // As Pattern.split, whose matcher would pass the probes unseen.
        List<String> parts = new ArrayList<>();
        int from = 0;
        for (Matcher matcher = text.matcher(pattern); matcher.find(); from = matcher.end()) {
            if (matcher.end() > 0) {
                parts.add(text.subSequence(from, matcher.start()).toString());
            }
        }
        parts.add(text.text.substring(from));
        boolean dropsEmptyEnd = from > 0
                && new CountedText("", text.evaluation).matcher(pattern).matches();
        while (dropsEmptyEnd && !parts.isEmpty() && parts.get(parts.size() - 1).isEmpty()) {
            parts.remove(parts.size() - 1);
        }
        return parts;
    }
}
