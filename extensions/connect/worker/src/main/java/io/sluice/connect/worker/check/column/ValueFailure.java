/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.check.column;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Adds the remedy to the trace of a task that one value has stopped. */
public final class ValueFailure {
    private record Remedy(Pattern cause, String text) {
        static Remedy of(String cause, String text) {
            return new Remedy(Pattern.compile("(?m)^(?:Caused by: )?([\\w.]+\\." + cause + ".*?)\\.?$"), text);
        }
    }

    private static final String NOT_CONVERTED = "DebeziumException: Failed to properly convert data value for ";
    private static final String SKIP =
            "leave the column out with column.exclude.list, or send NULL for such values with"
                    + " event.converting.failure.handling.mode=warn";

    private static final List<Remedy> REMEDIES = List.of(
            Remedy.of(NOT_CONVERTED + ".* of type numeric", "Set decimal.handling.mode=string, " + SKIP),
            Remedy.of(NOT_CONVERTED, "To continue, " + SKIP),
            Remedy.of(
                    "PSQLException: Conversion of interval failed",
                    "Correct the intervals of 2^31 hours or more. If the source still fails, drop its slot, and start it"
                            + " again with sluice connect offsets --reset"),
            Remedy.of(
                    "RecordTooLargeException: ",
                    "Raise the topic's max.message.bytes and the connector's producer.override.max.request.size, and"
                            + " above 32 MiB also producer.override.buffer.memory"));

    private ValueFailure() {}

    /** Users see only the last cause of a trace, so the line that names the value is repeated there. */
    public static String explain(String trace) {
        for (Remedy remedy : REMEDIES) {
            Matcher cause = remedy.cause().matcher(trace);
            if (cause.find()) {
                return trace.stripTrailing() + "\nCaused by: " + cause.group(1) + ". " + remedy.text() + "\n";
            }
        }
        return trace;
    }
}
