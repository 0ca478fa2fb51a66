/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.mirror;

import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Topics or groups, as the list of regular expressions that MirrorMaker takes. */
record Selection(List<String> patterns) {
    private static final Pattern NAME = Pattern.compile("[\\w.-]+");

    /** From the command line, where a plain name stands only for itself. No entries select everything. */
    static Selection of(String option, List<String> entries) {
        if (entries == null) {
            return new Selection(List.of(".*"));
        }
        List<String> patterns = entries.stream()
                .map(String::strip)
                .map(entry -> isName(entry) ? entry.replace(".", "\\.") : entry)
                .distinct()
                .toList();
        if (patterns.isEmpty() || patterns.contains("")) {
            throw CommandFailure.usage(option + ": a name is empty");
        }
        try {
            patterns.forEach(Pattern::compile);
        } catch (PatternSyntaxException e) {
            throw CommandFailure.usage(option + ": \"" + e.getPattern()
                    + "\" is neither a name nor a regular expression such as 'shop\\..*'");
        }
        return new Selection(patterns);
    }

    static Selection parse(String setting) {
        return new Selection(List.of(setting.split("\\s*,\\s*", -1)));
    }

    static boolean isName(String entry) {
        return NAME.matcher(entry).matches();
    }

    String setting() {
        return String.join(",", patterns);
    }

    Predicate<String> matcher() {
        return Pattern.compile(String.join("|", patterns)).asMatchPredicate();
    }
}
