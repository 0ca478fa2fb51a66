/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.ContextInitializer;
import ch.qos.logback.core.joran.spi.JoranException;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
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
}
