/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import java.util.regex.PatternSyntaxException;

/** A pattern of a JSON Schema, whose work counts as steps. Thread-safe. */
interface Regex {
    int LENGTH_MAX = 10_000;

    /** A compiled pattern stays in memory. */
    int STEPS_PER_CHARACTER = 10;

    /**
     * Prefers the engine that no text can make slow.
     *
     * @throws PatternSyntaxException if neither engine can run it
     */
    static Regex compile(String source, Steps steps) {
        if (source.length() > LENGTH_MAX) {
            throw new PatternSyntaxException("it has more than " + LENGTH_MAX + " characters", source, -1);
        }
        try {
            return new LinearRegex(source, steps);
        } catch (com.google.re2j.PatternSyntaxException unsupported) {
            return new BacktrackingRegex(source, steps);
        }
    }

    boolean isFoundIn(String text, Steps steps);

    /** Takes the steps of a search that the library is about to make. */
    void charge(String text, Steps steps);
}
