/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/**
 * Drops what Akka's sharding coordinator logs each time it repeats a read or write. Its timeouts are half a second, for quick failovers, so a busy machine
 * misses them without harm. If that lasts, the node's health says that replicas have no leader.
 */
final class ShardingRetryFilter extends Filter<ILoggingEvent> {
    @Override
    public FilterReply decide(ILoggingEvent event) {
        return event.getLoggerName().equals("akka.cluster.sharding.DDataShardCoordinator")
                        && (event.getFormattedMessage().contains("-state-timeout'") || lacksReplica(event))
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }

    /** While all replicas of a shard are away, its allocation is repeated several times a second. */
    private static boolean lacksReplica(ILoggingEvent event) {
        return event.getThrowableProxy() != null
                && String.valueOf(event.getThrowableProxy().getMessage()).startsWith("no broker with a replica");
    }
}
