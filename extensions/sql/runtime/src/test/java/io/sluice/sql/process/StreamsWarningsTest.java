/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.spi.FilterReply;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Which warnings of Kafka Streams reach the log. */
class StreamsWarningsTest {
    private final StreamsWarnings filter = new StreamsWarnings();

    @Test
    void aWarningForEachRecordHidesNeitherOtherNorLaterWarnings() {
        long passed = LongStream.range(0, 1_000)
                .filter(ms -> passes("KTableSource", ms))
                .count();

        assertThat(passed).isEqualTo(StreamsWarnings.LINES_PER_MINUTE);
        assertThat(passes("StreamThread", 1_000)).isTrue();
        assertThat(passes("KTableSource", 60_000)).isTrue();
    }

    private boolean passes(String logger, long ms) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName(logger);
        event.setLevel(Level.WARN);
        event.setMessage("Skipping record " + ms);
        event.setTimeStamp(ms);
        return filter.decide(event) != FilterReply.DENY;
    }
}
