/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.assembly;

import io.sluice.actors.Limits;
import io.sluice.actors.subscription.SubscriptionSettings;
import io.sluice.settings.BrokerSettings;
import java.time.Duration;

/** The limits that a configuration sets. */
public final class NodeLimits {
    private NodeLimits() {}

    /** Those of subscriptions. */
    public static SubscriptionSettings subscriptions(BrokerSettings settings) {
        return new SubscriptionSettings(
                settings.subscriptionBufferBytes(),
                settings.subscriptionSharedBytes(),
                readerBytes(settings),
                settings.subscriptionsMax(),
                Duration.ofMillis(settings.subscriptionSlowMs()),
                Duration.ofMillis(settings.subscriptionLingerMs()),
                settings.decompressedBatchMaxBytes());
    }

    /** The memory for snapshots. By default it is a third of the heap. */
    static long snapshotBytes(BrokerSettings settings) {
        long bytes = settings.longValue("sluice.snapshot.max.bytes");
        return bytes > 0 ? bytes : Runtime.getRuntime().maxMemory() / 3;
    }

    /** Every limit, from the keys that {@link Limits} names. */
    public static Limits of(BrokerSettings settings) {
        return new Limits(
                settings.socketRequestMaxBytes(),
                settings.inflightMaxBytes(),
                settings.connectionInflightMaxBytes(),
                settings.maxConnections(),
                settings.maxConnectionsPerIp(),
                settings.waitingFetchesMax(),
                settings.partitionMailboxMaxBytes(),
                settings.inflightMaxBytes(),
                Limits.DEFAULTS.partitionWaiters(),
                settings.topicPartitionsMax(),
                settings.partitionsMax(),
                Math.max(1, settings.logCleanerThreads()),
                settings.intValue("sluice.controller.requests.max"));
    }

    private static long readerBytes(BrokerSettings settings) {
        long bytes = settings.longValue("sluice.subscription.memory.bytes");
        return bytes > 0 ? Math.max(bytes, 1 << 20) : Runtime.getRuntime().maxMemory() / 5 * 3;
    }
}
