/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.overview;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reduces a stack trace to the one line that users need. */
final class RootCause {
    private static final String CAUSE = "Caused by: ";
    private static final int LENGTH_MAX = 1000;
    private static final Pattern PACKAGE = Pattern.compile("^(?:[a-z]\\w*+\\.)++(?=[A-Z])");
    private static final Pattern FRAME = Pattern.compile("\\t+(at |\\.\\.\\. |Suppressed: ).*");

    private RootCause() {}

    /** The class stays, because a message such as a host name alone says nothing. */
    static String of(String trace) {
        List<String> lines = trace.lines().toList();
        int last = 0;
        for (int i = 0; i < lines.size(); i++) {
            last = lines.get(i).startsWith(CAUSE) ? i : last;
        }
        String text = lines.stream()
                .skip(last)
                .takeWhile(line -> !FRAME.matcher(line).matches())
                .map(String::strip)
                .filter(line -> !line.isEmpty())
                .collect(Collectors.joining(" "));
        String cause = PACKAGE.matcher(text.substring(text.startsWith(CAUSE) ? CAUSE.length() : 0))
                .replaceFirst("")
                .replaceAll("\\p{Cc}", " ");
        return cause.length() <= LENGTH_MAX ? cause : cause.substring(0, LENGTH_MAX) + "...";
    }
}
