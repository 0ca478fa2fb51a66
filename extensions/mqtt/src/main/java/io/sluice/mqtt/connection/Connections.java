/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.EventLoop;
import io.netty.util.AttributeKey;
import io.sluice.mqtt.MqttLimits;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.client.NodeParts;
import io.sluice.mqtt.feed.NodeFeed;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.route.Routes;
import io.sluice.mqtt.session.Clients;
import io.sluice.mqtt.session.Owner;
import io.sluice.mqtt.session.SessionCoordinators;
import io.sluice.mqtt.share.SharedSubscriptions;
import io.sluice.node.Node;
import io.sluice.node.ServiceContext;
import io.sluice.node.lag.GroupLags;
import io.sluice.security.audit.RefusalLog;
import io.sluice.security.identity.UserText;
import java.net.SocketAddress;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The MQTT connections of one node, on all its ports. Thread-safe. */
public final class Connections {
    /** The channel of a bridge has this attribute. */
    public static final AttributeKey<Boolean> BRIDGE = AttributeKey.valueOf("sluice.mqtt.bridge");

    static final Reason SHUTTING_DOWN = new Reason(Reason.SERVER_SHUTTING_DOWN, "The node is stopping.");

    private static final Logger LOG = LoggerFactory.getLogger(Connections.class);

    final Node node;
    final SessionCoordinators.Parts parts;
    final Supplier<Routes> routes;
    final SharedSubscriptions shared;
    final MqttLimits limits;
    final MqttMetrics metrics;
    final InstantSource steadyClock;

    private final InstantSource clock;
    private final Runnable onUse;
    private final CompletionStage<Void> stopped;
    private final Map<EventLoop, LoopConnections> loops = new ConcurrentHashMap<>();
    private final AtomicLong nextId = new AtomicLong();
    private volatile boolean draining;

    /** @param onUse called for each connection */
    public Connections(
            Node node,
            ServiceContext context,
            SessionCoordinators.Parts parts,
            SharedSubscriptions shared,
            MqttLimits limits,
            Runnable onUse) {
        this.node = node;
        this.parts = parts;
        this.routes = parts.routes()::current;
        this.shared = shared;
        this.limits = limits;
        this.metrics = parts.metrics();
        this.clock = context.options().clock();
        this.steadyClock = context.steadyClock();
        this.onUse = onUse;
        this.stopped = context.system().getWhenTerminated().thenAccept(done -> {});
    }

    /** The last handler of a channel that is active. Call it on the channel's thread. */
    public ChannelHandler open(Channel channel, Peer peer) {
        onUse.run();
        LoopConnections loop = loops.computeIfAbsent(channel.eventLoop(), this::newLoop);
        return new Connection(this, loop, channel, peer, nextId.incrementAndGet());
    }

    long origin(PartitionId partition) {
        return parts.feed().positions().containsKey(partition)
                ? parts.feed().origin(partition)
                : SharedSubscriptions.Origins.UNKNOWN;
    }

    private LoopConnections newLoop(EventLoop loop) {
        Executor thread = task -> {
            try {
                loop.execute(task);
            } catch (RejectedExecutionException stopped) {
                LOG.debug("Dropping a task of an MQTT connection, because its thread has ended");
            }
        };
        NodeParts own = new NodeParts(
                parts.feed(),
                parts.publisher(),
                parts.relay(),
                limits,
                metrics,
                node.subscriptions().memory(),
                thread,
                clock,
                UUID::randomUUID);
        return new LoopConnections(loop, own, steadyClock, parts.relay().self());
    }

    /** Closes a connection, unless it is gone. */
    public void evict(Owner owner, int reasonCode) {
        loops.values().forEach(loop -> loop.evict(owner, reasonCode));
    }

    /** Empty unless the client is connected to this node. */
    public CompletionStage<Optional<Clients.Filters>> filters(String clientId) {
        return GroupLags.all(loops.values().stream()
                        .map(loop -> loop.filters(clientId))
                        .toList())
                .thenApply(all -> all.stream().flatMap(Optional::stream).findFirst());
    }

    /** Disconnects all clients. Completes when their sessions are saved, or when the node has stopped and cannot save them. */
    public CompletionStage<Void> drain() {
        draining = true;
        return CompletableFuture.allOf(
                        loops.values().stream().map(LoopConnections::drain).toArray(CompletableFuture[]::new))
                .acceptEither(stopped, done -> {});
    }

    /** Why this node takes no clients at the moment; null if it does. */
    Reason unavailable() {
        if (draining || !node.isReady()) {
            return new Reason(Reason.SERVER_UNAVAILABLE, "The node is starting or stopping.");
        }
        return Stream.of(SessionCoordinators.TOPIC, NodeFeed.TOPIC)
                .filter(topic -> !topic.isInUse(node.metadata()))
                .map(topic -> new Reason(Reason.SERVER_UNAVAILABLE, topic.taken()))
                .findFirst()
                .orElse(null);
    }

    /** Logs why the handshake of a WebSocket is refused. */
    public void reportHandshake(SocketAddress client, String reason) {
        metrics.log.warn(reason, () -> "Refusing the MQTT WebSocket from " + client + ": " + reason);
    }

    /** Counts and logs a connection that this node has refused or ended. */
    void report(Peer peer, String clientId, Reason reason) {
        metrics.disconnects.increment();
        Supplier<String> line = () -> "Closing the MQTT connection of "
                + (clientId == null ? "a client" : UserText.quoted(clientId)) + " from " + peer.address() + " with 0x"
                + Integer.toHexString(reason.code()) + ": " + reason.text();
        switch (reason.code()) {
            case Reason.SERVER_SHUTTING_DOWN -> {}
            // Healthy devices vanish and come back, and tokens expire.
            case Reason.KEEP_ALIVE_TIMEOUT, Reason.SESSION_TAKEN_OVER, Reason.MAXIMUM_CONNECT_TIME -> {
                if (metrics.log.isDue(reason.code())) {
                    LOG.info("{}", line.get());
                }
            }
            // Several limits share this code.
            case Reason.QUOTA_EXCEEDED -> metrics.log.warn(RefusalLog.causeOf(String.valueOf(reason.text())), line);
            default -> metrics.log.warn(reason.code(), line);
        }
    }
}
