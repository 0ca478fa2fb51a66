/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.channel.EventLoop;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.mqtt.client.NodeParts;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.session.Clients;
import io.sluice.mqtt.session.Owner;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The connections of one event loop, which share a timer. A connection stays until its session knows that it has ended. */
final class LoopConnections {
    final NodeParts parts;
    final Owner.NodeProcess process;

    private final InstantSource clock;
    private final Map<Long, Connection> connections = new HashMap<>();
    private final ArrayDeque<Connection> waitingForMemory = new ArrayDeque<>();
    private final CompletableFuture<Void> drained = new CompletableFuture<>();
    private boolean draining;
    private boolean timing;
    private long timingSinceNanos;

    LoopConnections(EventLoop loop, NodeParts parts, InstantSource clock, Owner.NodeProcess process) {
        this.parts = parts;
        this.clock = clock;
        this.process = process;
        var unused = loop.scheduleWithFixedDelay(this::tick, 1, 1, TimeUnit.SECONDS);
    }

    void add(long id, Connection connection) {
        connections.put(id, connection);
    }

    void remove(long id) {
        connections.remove(id);
        if (draining && connections.isEmpty()) {
            drained.complete(null);
        }
    }

    private void tick() {
        long nowMs = clock.millis();
        for (Connection connection : connections.values().toArray(Connection[]::new)) {
            connection.tick(nowMs);
        }
        memoryFreed();
    }

    /** False if the time is being measured already, as when a client's PUBACK makes room for its next message. */
    boolean startTiming() {
        if (timing) {
            return false;
        }
        timing = true;
        timingSinceNanos = System.nanoTime();
        return true;
    }

    /** Returns nanoseconds. */
    long stopTiming() {
        timing = false;
        return System.nanoTime() - timingSinceNanos;
    }

    /** Whether further packets may wait for full sockets, beyond a small buffer for each. */
    boolean hasMemory() {
        return parts.metrics().outputBytes.get() < parts.memory().limit(ReaderMemory.Share.PACKETS);
    }

    void awaitMemory(Connection connection) {
        waitingForMemory.add(connection);
    }

    /** Memory that another thread frees is noticed at the next tick. */
    void memoryFreed() {
        for (int left = waitingForMemory.size(); left > 0 && !waitingForMemory.isEmpty() && hasMemory(); left--) {
            waitingForMemory.remove().onMemoryFreed();
        }
    }

    /** Any thread may call it. */
    void evict(Owner owner, int reasonCode) {
        parts.thread().execute(() -> {
            Connection connection = owner.process().equals(process) ? connections.get(owner.connectionId()) : null;
            if (connection != null) {
                connection.fail(new Reason(
                        reasonCode,
                        reasonCode == Reason.SESSION_TAKEN_OVER
                                ? "Another connection has used the same client id."
                                : "An administrator has ended the session."));
            }
        });
    }

    /** Any thread may call it. */
    CompletableFuture<Optional<Clients.Filters>> filters(String clientId) {
        return CompletableFuture.supplyAsync(
                () -> connections.values().stream()
                        .flatMap(connection -> connection.filtersIfOf(clientId).stream())
                        .findFirst(),
                parts.thread());
    }

    /** Any thread may call it. */
    CompletableFuture<Void> drain() {
        parts.thread().execute(() -> {
            draining = true;
            List.copyOf(connections.values()).forEach(each -> each.fail(Connections.SHUTTING_DOWN));
            if (connections.isEmpty()) {
                drained.complete(null);
            }
        });
        return drained;
    }
}
