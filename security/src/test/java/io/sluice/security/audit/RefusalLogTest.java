/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.audit;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.sluice.security.TestSecurity;
import io.sluice.testing.LogLines;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

class RefusalLogTest {
    private final LogLines lines = new LogLines(RefusalLog.class.getName());
    private final AtomicLong nanos = new AtomicLong();
    private final RefusalLog log = new RefusalLog(nanos::get);

    @AfterEach
    void detach() {
        lines.close();
    }

    @Test
    void eachCauseHasOneExampleAMinute() {
        log.warn("a", () -> "example 1");
        log.warn("b", () -> "example 2");
        nanos.set(TimeUnit.SECONDS.toNanos(59));
        log.warn("a", () -> "example 3");
        nanos.set(TimeUnit.SECONDS.toNanos(60));
        log.warn("a", () -> "example 4");

        assertThat(lines.containing("example")).containsExactly("example 1", "example 2", "example 4");
    }

    @Test
    void causesAreBoundedAndTheNextMinuteHasRoomAgain() {
        assertThat(IntStream.range(0, 10_000).filter(log::isDue).count()).isEqualTo(RefusalLog.CAUSES_MAX);
        assertThat(lines.containing("More than")).hasSize(1);

        nanos.set(TimeUnit.MINUTES.toNanos(1));

        assertThat(log.isDue("another")).isTrue();
    }

    @Test
    void theTextOfAClientStaysOneShortLine() {
        log.warn("a", () -> "example\r\n\u001b\u0085\u2028\u202e" + "x".repeat(100_000));

        assertThat(lines.containing("example"))
                .singleElement()
                .asString()
                .startsWith("example??????x")
                .hasSize(1_003);
    }

    @ParameterizedTest
    @CsvSource({
        "API 999 is not supported,API -1 is not supported",
        "failed: one,failed: other",
        "no \"one\",no \"other\""
    })
    void numbersAndDetailsAreNoPartOfACause(String one, String other) {
        assertThat(RefusalLog.causeOf(one)).isEqualTo(RefusalLog.causeOf(other)).isNotEmpty();
    }

    @Test
    void aRefusedHandshakeIsLoggedWhileTheAuditLogIsOff() {
        Logger audit = (Logger) LoggerFactory.getLogger("sluice.audit");
        Level before = audit.getLevel();
        audit.setLevel(Level.WARN);
        try {
            new AuditLog(new SimpleMeterRegistry(), InstantSource.system())
                    .refused(TestSecurity.BROWSER, "TLS", "example");
        } finally {
            audit.setLevel(before);
        }

        assertThat(lines.containing("example")).singleElement().asString().startsWith("result=refused");
    }
}
