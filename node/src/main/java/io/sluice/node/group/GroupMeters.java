/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.group;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.actors.group.GroupMetrics;
import io.sluice.actors.group.GroupState;
import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

/** The group coordinators' metrics, as they are published. */
final class GroupMeters {
    private GroupMeters() {}

    static void register(GroupMetrics metrics, MeterRegistry registry) {
        for (GroupState state : GroupState.values()) {
            Gauge.builder("sluice.groups", metrics, groups -> groups.groups(state))
                    .tag("state", state.name().toLowerCase(Locale.ROOT))
                    .description("consumer groups that this broker coordinates")
                    .register(registry);
        }
        Gauge.builder("sluice.group.memory", metrics.memoryBytes(), LongAdder::sum)
                .baseUnit("bytes")
                .description("approximate memory used by groups, members and offsets")
                .register(registry);
        Gauge.builder("sluice.group.requests.waiting", metrics.waitingRequests(), LongAdder::sum)
                .description("requests waiting in the mailboxes of group coordinators")
                .register(registry);
        count(
                registry,
                "sluice.group.memory.refused",
                "members and offsets refused because groups used too much memory",
                metrics.refusedForMemory());
        count(registry, "sluice.group.rebalances", "rebalances started", metrics.rebalances());
        count(
                registry,
                "sluice.group.rebalance.timeouts",
                "members of consumer and streams groups removed because they exceeded their rebalance timeout",
                metrics.rebalanceTimeouts());
        count(
                registry,
                "sluice.group.migrations",
                "running groups converted between the classic and the consumer protocol",
                metrics.migrations());
        count(
                registry,
                "sluice.group.limit.refused",
                "requests refused by a limit of one group",
                metrics.refusedForLimit());
        count(
                registry,
                "sluice.group.sessions.expired",
                "members removed because they sent nothing within their session timeout",
                metrics.expiredSessions());
        count(registry, "sluice.group.offsets.committed", "offsets committed", metrics.committedOffsets());
        count(
                registry,
                "sluice.group.offsets.expired",
                "offsets removed after offsets.retention.minutes",
                metrics.expiredOffsets());
        count(
                registry,
                "sluice.group.requests.refused",
                "requests refused because too many were waiting for the log",
                metrics.refusedRequests());
        count(
                registry,
                "sluice.group.reloads",
                "coordinators that reloaded their groups after a failed write",
                metrics.reloads());
    }

    private static void count(MeterRegistry registry, String name, String description, LongAdder adder) {
        FunctionCounter.builder(name, adder, LongAdder::sum)
                .description(description)
                .register(registry);
    }
}
