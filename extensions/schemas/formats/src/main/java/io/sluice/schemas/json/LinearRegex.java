/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.google.re2j.PatternSyntaxException;
import io.sluice.schemas.SchemaException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A pattern in RE2/J. That matches in linear time, but does not limit the work of compiling, so this class does. */
final class LinearRegex implements Regex {

    private static final int STEPS_PER_UNICODE_CLASS = 500;
    private static final int TRANSITIONS_PER_STEP = 128;

    private static final Pattern TOKEN = Pattern.compile(
            "\\\\[pPx]\\{\\^?\\w+}|\\\\.|\\{(?:\\d+,)?(?<count>\\d+),?}|(?<flags>\\(\\?[a-zA-Z-]*\\))|.",
            Pattern.DOTALL);
    private static final Pattern IGNORES_CASE = Pattern.compile("\\(\\?[a-zA-Z]*i");
    private static final Pattern BEYOND_LATIN_1 = Pattern.compile("[^\\x00-\\xff]|\\\\x\\{");

    private final com.google.re2j.Pattern compiled;

    /** @throws PatternSyntaxException if RE2/J cannot compile it, or not cheaply */
    LinearRegex(String source, Steps steps) {
        steps.take(source.length());
        String translated = translate(UnicodeEscapes.normalize(source), steps);
        // RE2/J 1.8 loops forever when it folds the case of a letter that its tables lack, such as U+1C80.
        if (IGNORES_CASE.matcher(translated).find()
                && BEYOND_LATIN_1.matcher(translated).find()) {
            throw new PatternSyntaxException("case can be ignored only for Latin-1 characters");
        }
        try {
            compiled = com.google.re2j.Pattern.compile(translated);
        } catch (StackOverflowError tooDeep) {
            throw new PatternSyntaxException("it is nested too deeply");
        }
    }

    @Override
    public void charge(String text, Steps steps) {
        steps.take(1 + (text.length() + 1L) * compiled.programSize() / TRANSITIONS_PER_STEP);
    }

    @Override
    public boolean isFoundIn(String text, Steps steps) {
        charge(text, steps);
        try {
            return compiled.matcher(text).find();
        } catch (StackOverflowError tooDeep) {
            throw new SchemaException("The pattern " + Values.brief(compiled) + " has too many optional parts");
        }
    }

    /** From ECMAScript's syntax to RE2's, measuring the length on the way. */
    private static String translate(String source, Steps steps) {
        StringBuilder out = new StringBuilder();
        Deque<Double> groupStarts = new ArrayDeque<>();
        double length = 0;
        double operandStart = 0;
        Matcher token = TOKEN.matcher(source);
        while (token.find()) {
            String text = token.group();
            if (token.group("flags") != null && token.start() > 0) {
                throw new PatternSyntaxException("flags must be at its start");
            } else if (token.group("count") != null) {
                length += (length - operandStart)
                        * Math.max(0, Math.min(LENGTH_MAX, Double.parseDouble(token.group("count")) - 1));
            } else {
                if (text.equals("(")) {
                    groupStarts.push(length);
                }
                operandStart = text.equals(")") && !groupStarts.isEmpty() ? groupStarts.pop() : length;
                length++;
            }
            requireLength(length);
            out.append(text.equals("[") ? characterClass(token, steps) : character(token, steps));
        }
        steps.take((long) (length * STEPS_PER_CHARACTER));
        return out.toString();
    }

    private static String characterClass(Matcher token, Steps steps) {
        StringBuilder members = new StringBuilder();
        while (token.find()) {
            if (token.group().equals("]")) {
                return switch (members.toString()) {
                    case "" -> "[^\\s\\S]";
                    case "^" -> "[\\s\\S]";
                    default -> "[" + members + "]";
                };
            }
            members.append(token.group().equals("[") ? "\\[" : character(token, steps));
        }
        throw new PatternSyntaxException("missing closing ]");
    }

    private static String character(Matcher token, Steps steps) {
        String text = token.group();
        if (text.equals("\\Q")) {
            throw new PatternSyntaxException("\\Q is not part of JSON Schema");
        } else if (text.startsWith("\\p") || text.startsWith("\\P")) {
            steps.take(STEPS_PER_UNICODE_CLASS);
        }
        return text;
    }

    private static void requireLength(double length) {
        if (length > LENGTH_MAX) {
            throw new PatternSyntaxException("with its repetitions, it has more than " + LENGTH_MAX + " characters");
        }
    }
}
