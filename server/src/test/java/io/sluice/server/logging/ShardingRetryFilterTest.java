/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.core.spi.FilterReply;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShardingRetryFilterTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "unable to update a distributed state within 'updating-state-timeout': 500 millis (retrying) | DENY",
                "unable to get an initial state within 'waiting-for-state-timeout': 500 millis (retrying) | DENY",
                "unable to update a distributed state s with error e and event v | NEUTRAL"
            })
    void onlyRetriesAreDropped(String message, FilterReply expected) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName("akka.cluster.sharding.DDataShardCoordinator");
        event.setMessage("The ShardCoordinator was " + message);

        assertThat(new ShardingRetryFilter().decide(event)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({"no broker with a replica of shard metadata is available, DENY", "another cause, NEUTRAL", ", NEUTRAL"})
    void aFailedAllocationIsDroppedOnlyIfTheReplicasAreAway(String cause, FilterReply expected) {
        LoggingEvent event = new LoggingEvent();
        event.setLoggerName("akka.cluster.sharding.DDataShardCoordinator");
        event.setMessage("partition: Shard [metadata] allocation failed.");
        event.setThrowableProxy(new ThrowableProxy(new IllegalStateException(cause)));

        assertThat(new ShardingRetryFilter().decide(event)).isEqualTo(expected);
    }
}
