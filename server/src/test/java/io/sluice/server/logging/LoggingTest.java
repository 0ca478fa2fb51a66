/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

class LoggingTest {
    @AfterEach
    void restoreTheLoggingOfTests() throws JoranException {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        new ContextInitializer(context).autoConfig();
    }

    @Test
    void aBrokerLogsTheErrorsOfShardingButNotItsRetries(@TempDir Path folder) {
        // Given
        Path file = folder.resolve("log");
        Logging.broker("warn", file);
        Logger coordinator = LoggerFactory.getLogger("akka.cluster.sharding.DDataShardCoordinator");

        // When
        coordinator.error("unable to update a distributed state within 'updating-state-timeout' (retrying)");
        coordinator.error("another error, written by a test");

        // Then
        assertThat(file).content().contains("another error").doesNotContain("retrying");
    }

    @ParameterizedTest
    @ValueSource(strings = {"info", "warn", "error"})
    void failedAcceptsCostOneLine(String level, @TempDir Path folder) throws IOException {
        Path file = folder.resolve("log");
        Logging.broker(level, file);
        Logger listener = LoggerFactory.getLogger("akka.io.TcpListener");

        listener.error("Bind failed for TCP channel", new IOException("Address already in use"));
        failToAccept(listener);
        failToAccept(listener);

        assertThat(Files.readAllLines(file))
                .filteredOn(line -> line.contains("Listener"))
                .singleElement()
                .asString()
                .contains("port can't accept connections: Too many open files. Raise the limit");
    }

    @Test
    void failedAcceptsAreReportedAgainLater() {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        context.reset();
        List<Runnable> later = new ArrayList<>();
        AcceptFailureAppender.install(context, later::add);
        Logger listener = context.getLogger("akka.io.TcpListener");
        failToAccept(listener);
        assertThat(listener.isErrorEnabled()).isFalse();

        later.forEach(Runnable::run);

        assertThat(listener.isErrorEnabled()).isTrue();
    }

    private static void failToAccept(Logger listener) {
        listener.error("Accept error: could not accept new connection", new IOException("Too many open files"));
    }
}
