/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps the warnings of Kafka Streams from flooding the log: some of its classes warn of each record. Thread-safe. */
final class StreamsWarnings extends Filter<ILoggingEvent> {
    /** For each class and level, so that a flood hides no other warning. */
    static final int LINES_PER_MINUTE = 5;

    /** These come with every start or stop, and ask for nothing that a user could do. */
    private static final List<String> ROUTINE = List.of(
            "Using an OS temp directory",
            "Processing exception handler is not enabled for the GlobalThread",
            "did transition to a terminal state");

    private final Map<String, Integer> lines = new HashMap<>();
    private long minute;

    @Override
    public synchronized FilterReply decide(ILoggingEvent event) {
        if (ROUTINE.stream().anyMatch(String.valueOf(event.getMessage())::contains)) {
            return FilterReply.DENY;
        }
        long now = Duration.ofMillis(event.getTimeStamp()).toMinutes();
        if (now != minute) {
            minute = now;
            lines.clear();
        }
        return lines.merge(event.getLevel() + event.getLoggerName(), 1, Integer::sum) > LINES_PER_MINUTE
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
