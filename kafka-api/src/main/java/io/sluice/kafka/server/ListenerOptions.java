/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.server;

import io.micrometer.core.instrument.MeterRegistry;
import io.sluice.kafka.api.AdvertisedAddress.HostPort;
import io.sluice.node.net.Transport;
import io.sluice.settings.BrokerSettings;
import io.sluice.settings.Listener;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How to listen. But for their addresses all listeners of a broker share everything.
 *
 * @param listeners where to listen: an empty host is all addresses, port 0 any free one
 * @param advertised what clients are told, by the listener's name; without one it is the address that they reached
 * @param eventLoops threads for sockets
 * @param blockingThreads threads for work that reads files (ListOffsets by timestamp)
 * @param transport what sockets are served with
 * @param clock the time
 * @param meters metrics
 */
public record ListenerOptions(
        List<Listener> listeners,
        Map<String, HostPort> advertised,
        int eventLoops,
        int blockingThreads,
        ListenerLimits limits,
        Transport transport,
        InstantSource clock,
        MeterRegistry meters) {

    private static final int BLOCKING_THREADS = 2;

    private static final String DEFAULT_NAME = "PLAINTEXT";

    /** What the broker's settings say. */
    public static ListenerOptions of(BrokerSettings settings, MeterRegistry meters) {
        return of(settings, settings.listeners(), meters);
    }

    /** What the broker's settings say for one of its listeners. */
    public static ListenerOptions of(BrokerSettings settings, Listener listener, MeterRegistry meters) {
        return of(settings, List.of(listener), meters);
    }

    private static ListenerOptions of(BrokerSettings settings, List<Listener> listeners, MeterRegistry meters) {
        Map<String, HostPort> advertised = new HashMap<>();
        listeners.forEach(listener -> settings.advertisedHostOrPort(listener.name())
                .ifPresent(told -> advertised.put(listener.name(), new HostPort(told.host(), told.port()))));
        return new ListenerOptions(
                listeners,
                advertised,
                Transport.eventLoops(settings),
                BLOCKING_THREADS,
                ListenerLimits.of(settings),
                Transport.best(),
                InstantSource.system(),
                meters);
    }

    /** One listener, with default settings. */
    public static ListenerOptions of(String host, int port, MeterRegistry meters) {
        return of(BrokerSettings.defaults(), List.of(new Listener(DEFAULT_NAME, host, port)), meters);
    }

    public ListenerOptions withLimits(ListenerLimits newLimits) {
        return new ListenerOptions(
                listeners, advertised, eventLoops, blockingThreads, newLimits, transport, clock, meters);
    }

    public ListenerOptions withClock(InstantSource other) {
        return new ListenerOptions(
                listeners, advertised, eventLoops, blockingThreads, limits, transport, other, meters);
    }

    /** With another number of network threads. */
    public ListenerOptions withEventLoops(int count) {
        return new ListenerOptions(listeners, advertised, count, blockingThreads, limits, transport, clock, meters);
    }

    /** With another transport than the best one. */
    public ListenerOptions withTransport(Transport other) {
        return new ListenerOptions(listeners, advertised, eventLoops, blockingThreads, limits, other, clock, meters);
    }
}
