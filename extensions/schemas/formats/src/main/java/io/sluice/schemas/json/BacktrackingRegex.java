/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import io.sluice.schemas.SchemaException;
import io.sluice.schemas.regex.ProbedPattern;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** A pattern in Java's engine, which has lookaround and backreferences. Its time can be exponential, so it is counted as it runs. */
final class BacktrackingRegex implements Regex {
    private static final int WORK_PER_STEP = 64;
    private static final int WORK_PER_ACCESS = 8;

    private final String source;
    private final Pattern compiled;
    private final int workPerCharacter;

    /** @throws PatternSyntaxException if it is invalid */
    BacktrackingRegex(String source, Steps steps) {
        this.source = source;
        JavaPattern translated = new JavaPattern(source);
        steps.take((long) translated.text().length() * STEPS_PER_CHARACTER);
        // The group puts a probe at each position where a search begins.
        compiled = ProbedPattern.compile(
                Pattern.compile("(?:" + translated.text() + ")").pattern());
        // Java compares a character with the members of a class one by one.
        workPerCharacter = WORK_PER_ACCESS + translated.largestClass();
    }

    @Override
    public boolean isFoundIn(String text, Steps steps) {
        steps.take(1 + source.length() / WORK_PER_STEP);
        try {
            return compiled.matcher(new CountedText(text, steps))
                    .useTransparentBounds(true)
                    .find();
        } catch (StackOverflowError | IndexOutOfBoundsException overflow) {
            // Java reads beyond the text if the least length of a match overflows an int.
            throw new SchemaException("The pattern " + Values.brief(source) + " repeats a part too often for a text of "
                    + text.length() + " characters");
        }
    }

    @Override
    public void charge(String text, Steps steps) {
        isFoundIn(text, steps);
    }

    private final class CountedText implements CharSequence {
        private final String text;
        private final Steps steps;
        private int work;

        CountedText(String text, Steps steps) {
            this.text = text;
            this.steps = steps;
        }

        /** Each probe of a {@link ProbedPattern} calls this. */
        @Override
        public int length() {
            count(WORK_PER_ACCESS);
            return text.length();
        }

        @Override
        public char charAt(int index) {
            count(workPerCharacter);
            return text.charAt(index);
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }

        private void count(int more) {
            work += more;
            steps.take(work / WORK_PER_STEP);
            work %= WORK_PER_STEP;
        }
    }
}
