/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** Counts connections against their limits. Any thread. */
final class Admission {
    private final HttpLimits limits;
    private final HttpMetrics metrics;
    private final Map<InetAddress, Integer> perAddress = new ConcurrentHashMap<>();

    private final AtomicInteger streams = new AtomicInteger();
    private final Predicate<InetAddress> isProxy;
    private final ToIntFunction<InetAddress> quota;

    /**
     * @param isProxy a proxy connects for many clients, so the limits for one address do not apply to it
     * @param quota counts a connection; more than 0 if its address is over its quota
     */
    Admission(
            HttpLimits limits, HttpMetrics metrics, Predicate<InetAddress> isProxy, ToIntFunction<InetAddress> quota) {
        this.isProxy = isProxy;
        this.quota = quota;
        this.limits = limits;
        this.metrics = metrics;
    }

    /** A connection is there. @return null if it is welcome, else why it is not; it counts either way, until it has left */
    String enter() {
        return metrics.connections.incrementAndGet() - streams.get() <= limits.connectionsMax()
                ? null
                : refused("There are already " + limits.connectionsMax()
                        + " connections, the most allowed (sluice.http.connections.max).");
    }

    /** Whether connections run short, so that none is kept open for a further request. */
    boolean isCrowded() {
        return metrics.connections.get() - streams.get() > limits.connectionsMax() - limits.connectionsMax() / 4;
    }

    /**
     * A connection has become a stream, which the limits of readers bound. It still counts for its address.
     *
     * @return takes the place of {@link #leave}
     */
    Runnable becameStream(InetAddress address) {
        streams.incrementAndGet();
        return () -> {
            leave(address);
            streams.decrementAndGet();
        };
    }

    /** The address of a connection is known: likewise. */
    String enter(InetAddress address) {
        return check(address, perAddress.merge(address, 1, Integer::sum));
    }

    /** Likewise, for a caller that has counted the connections of the address, with the new one. */
    String check(InetAddress address, int open) {
        if (isProxy.test(address)) {
            return null;
        }
        if (quota.applyAsInt(address) > 0) {
            return refused("This address opens connections too fast (quota connection_creation_rate): reuse them.");
        }
        return open <= limits.connectionsPerAddressMax()
                ? null
                : refused(
                        "There are already " + limits.connectionsPerAddressMax()
                                + " connections from this address, the most allowed (sluice.http.connections.per.address.max).");
    }

    private String refused(String why) {
        metrics.refusedConnection(why);
        return why;
    }

    /** @param address null if it was never known */
    void leave(InetAddress address) {
        metrics.connections.decrementAndGet();
        if (address != null) {
            perAddress.computeIfPresent(address, (same, count) -> count == 1 ? null : count - 1);
        }
    }

    /** Addresses that are remembered. */
    int addresses() {
        return perAddress.size();
    }
}
