/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.connect.differential;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The values that Debezium cannot convert. The first of them would stop a source, and no later one would be tried. The
 * test's sources therefore only log them, and {@code create} must have named each column in that log.
 */
final class Unconverted {
    static final String KEEP_RUNNING = "event.converting.failure.handling.mode=warn";

    /** This finds only the columns that are named after their types. Other tests share the log. */
    private static final Pattern LOGGED =
            Pattern.compile("Failed to properly convert data value for '([\\w.]+\\.c_\\w+)'");

    private static final String MAY_STOP = "or stop the source";

    /** Without {@link #KEEP_RUNNING}, a warning has "stops the source" in the place of these words. */
    private static final String STOPS = "becomes NULL;";

    private Unconverted() {}

    static List<String> failures(String log, Pipeline pipeline) {
        List<String> warnings = Stream.of(Route.values())
                .flatMap(route -> pipeline.announcements(route).ofSource().stream())
                .filter(line -> line.contains(MAY_STOP) || line.contains(STOPS))
                .toList();
        List<String> columns = LOGGED.matcher(log)
                .results()
                .map(found -> found.group(1))
                .distinct()
                .toList();
        if (columns.isEmpty() && !warnings.isEmpty()) {
            return List.of("the worker's log shows no value that would stop a source");
        }
        return columns.stream()
                .filter(column ->
                        Announcements.naming(warnings, column).findAny().isEmpty())
                .map(column -> column + " would stop a source")
                .toList();
    }
}
