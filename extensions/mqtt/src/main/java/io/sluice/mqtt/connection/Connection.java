/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.connection;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.mqtt.MqttConnectMessage;
import io.netty.handler.codec.mqtt.MqttFixedHeader;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageIdVariableHeader;
import io.netty.handler.codec.mqtt.MqttProperties;
import io.netty.handler.codec.mqtt.MqttPubReplyMessageVariableHeader;
import io.netty.handler.codec.mqtt.MqttPublishMessage;
import io.netty.handler.codec.mqtt.MqttPublishVariableHeader;
import io.netty.handler.codec.mqtt.MqttReasonCodeAndPropertiesVariableHeader;
import io.netty.handler.codec.mqtt.MqttSubscribeMessage;
import io.netty.handler.codec.mqtt.MqttUnsubscribeMessage;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Future;
import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.client.ClientSession;
import io.sluice.mqtt.client.SubscriptionRequest;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.route.AclRights;
import io.sluice.mqtt.route.Rights;
import io.sluice.mqtt.session.Client;
import io.sluice.mqtt.session.Clients;
import io.sluice.mqtt.session.Owner;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.Will;
import io.sluice.security.Security;
import io.sluice.security.access.Access;
import io.sluice.security.identity.Identity;
import io.sluice.security.identity.Session;
import io.sluice.security.identity.UserText;
import io.sluice.security.quota.QuotaType;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last handler of a client's channel. It admits the client, passes its packets to a {@link ClientSession}, and decides
 * when the socket is read.
 */
final class Connection extends ChannelInboundHandlerAdapter implements TimedHandler {
    private static final Logger LOG = LoggerFactory.getLogger(Connection.class);
    /** Mosquitto's bridges leave a will below this topic without being asked to. */
    private static final String BRIDGE_STATES = "$SYS/broker/connection/";

    /** The state of a connection, as {@code bench/mqtt.sh --what idle} measures it, and the output that it may always hold. */
    private static final int STATE_BYTES = (4 << 10) + ReaderMemory.SMALL_BYTES;

    final Connections node;
    final LoopConnections loop;
    final Peer peer;

    private final Channel channel;
    private final long id;

    /** Null before the first packet. */
    private Output output;

    private Terms terms;
    /** Null until the client is admitted. */
    private ClientSession session;

    private Identity identity;
    private Map<Integer, String> aliases = Map.of();

    /** What has arrived between CONNECT and CONNACK: packets, and last perhaps a {@link Reason}. Null afterwards. */
    private List<Object> early = List.of();

    private long lastPacketMs;
    private boolean busy;
    private boolean throttled;
    private boolean hasMemory;

    /** Whether the client had a {@code request_percentage} at the last tick. Others need no clock and no lookup. */
    private boolean timed;

    Connection(Connections node, LoopConnections loop, Channel channel, Peer peer, long id) {
        this.node = node;
        this.loop = loop;
        this.channel = channel;
        this.peer = peer;
        this.id = id;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object packet) {
        lastPacketMs = node.steadyClock.millis();
        if (output == null) {
            onConnect((MqttConnectMessage) packet);
        } else if (early != null && !output.isClosed()) {
            holdBack(packet instanceof MqttPublishMessage publish ? onHeap(publish) : packet);
        } else {
            handle((MqttMessage) packet);
        }
    }

    /** It then outlives the read, and needs no release, wherever the connection ends. */
    private static MqttMessage onHeap(MqttPublishMessage publish) {
        byte[] payload = ByteBufUtil.getBytes(publish.payload());
        publish.release();
        return publish.replace(Unpooled.wrappedBuffer(payload));
    }

    private void holdBack(Object packet) {
        early = early.isEmpty() ? new ArrayList<>() : early;
        early.add(packet);
        updateReading();
    }

    private void onConnect(MqttConnectMessage connect) {
        terms = Terms.of(connect, node.limits);
        output = new Output(this, channel, terms);
        loop.add(id, this);
        int holdMs = node.node.quotas().admitConnection(peer.address().getAddress());
        hasMemory = loop.parts.memory().tryAdmit(STATE_BYTES);
        if (node.metrics.connections.incrementAndGet() > node.limits.connectionsMax()) {
            node.metrics.reached(MqttMetrics.Limit.CONNECTIONS);
            fail(new Reason(Reason.QUOTA_EXCEEDED, "The node has reached sluice.mqtt.connections.max."));
        } else if (!hasMemory) {
            fail(new Reason(
                    Reason.QUOTA_EXCEEDED,
                    "The node has no memory for another client (" + ReaderMemory.SETTING + ")."));
        } else if (holdMs > 0) {
            Reason refusal = new Reason(
                    Reason.CONNECTION_RATE_EXCEEDED, "The address has exceeded its quota of new connections.");
            var unused = channel.eventLoop().schedule(() -> fail(refusal), holdMs, TimeUnit.MILLISECONDS);
        } else {
            Admission.check(node, peer, connect, terms)
                    .thenAccept(verdict -> loop.parts.thread().execute(() -> onVerdict(connect, verdict)));
        }
    }

    private void onVerdict(MqttConnectMessage connect, Admission.Verdict verdict) {
        if (verdict.refusal() != null || output.isClosed()) {
            fail(verdict.refusal());
            return;
        }
        identity = verdict.identity();
        timed = hasRequestQuota();
        Session login = new Session(identity, peer.address().getAddress(), peer.listener());
        Access access = node.node.security().access(login);
        Rights rights = new AclRights(access, node.routes);
        Will will = terms.willOf(connect);
        Reason refusal = will == null ? null : ClientSession.refusal(will, rights, node.parts.feed());
        if (refusal != null && will.message().topic().startsWith(BRIDGE_STATES)) {
            node.metrics.log.warn(
                    BRIDGE_STATES,
                    () -> "Ignoring the will of the MQTT bridge " + UserText.quoted(terms.clientId()) + ": "
                            + refusal.text());
            will = null;
        } else if (refusal != null) {
            fail(refusal);
            return;
        }
        if (terms.expiryLowered()) {
            node.metrics.reached(MqttMetrics.Limit.SESSION_EXPIRY);
        }
        if (terms.keepAliveLowered()) {
            node.metrics.reached(MqttMetrics.Limit.KEEP_ALIVE);
        }
        session = new ClientSession(
                loop.parts,
                output,
                rights,
                (shareName, filter, started, available, failed) -> node.shared
                        .joiner(access, terms.clientId(), loop.parts.thread(), node::origin)
                        .join(shareName, filter, started, available, failed),
                new SessionRequest.Connect(
                        terms.clientId(),
                        new Owner(loop.process, id),
                        new Client(login, connect.variableHeader().version()),
                        connect.variableHeader().isCleanSession(),
                        terms.expirySeconds(),
                        will),
                terms.receiveMax());
    }

    void onAccepted() {
        List<Object> packets = early;
        early = null;
        lastPacketMs = node.steadyClock.millis();
        for (Object each : packets) {
            if (each instanceof Reason reason) {
                fail(reason);
            } else {
                handle((MqttMessage) each);
            }
        }
        updateReading();
        if (!channel.isActive()) {
            session.onClosed();
        }
    }

    private void handle(MqttMessage packet) {
        try {
            if (!output.isClosed()) {
                dispatch(packet);
            }
        } finally {
            ReferenceCountUtil.release(packet);
        }
    }

    private void dispatch(MqttMessage packet) {
        switch (packet.fixedHeader().messageType()) {
            case PUBLISH -> onPublish((MqttPublishMessage) packet);
            case PUBACK -> session.onPubAck(packetId(packet), isRefusal(packet));
            case PUBREC -> session.onPubRec(packetId(packet), isRefusal(packet));
            case PUBREL -> session.onPubRel(packetId(packet));
            case PUBCOMP -> session.onPubComp(packetId(packet));
            case SUBSCRIBE -> onSubscribe((MqttSubscribeMessage) packet);
            case UNSUBSCRIBE ->
                session.onUnsubscribe(
                        packetId(packet),
                        ((MqttUnsubscribeMessage) packet).payload().topics());
            case PINGREQ -> output.answer(MqttMessage.PINGRESP);
            case DISCONNECT -> onDisconnect(packet);
            default ->
                fail(new Reason(
                        Reason.PROTOCOL_ERROR,
                        "Unexpected packet " + packet.fixedHeader().messageType() + "."));
        }
    }

    private static int packetId(MqttMessage packet) {
        return ((MqttMessageIdVariableHeader) packet.variableHeader()).messageId();
    }

    private static boolean isRefusal(MqttMessage packet) {
        return packet.variableHeader() instanceof MqttPubReplyMessageVariableHeader reply && reply.reasonCode() < 0;
    }

    private void onPublish(MqttPublishMessage packet) {
        MqttPublishVariableHeader header = packet.variableHeader();
        String topic = header.topicName();
        int alias = (int) Properties.unsigned(header.properties(), MqttProperties.TOPIC_ALIAS, 0);
        if (alias > node.limits.topicAliasesMax()) {
            node.metrics.reached(MqttMetrics.Limit.TOPIC_ALIASES);
            fail(new Reason(Reason.TOPIC_ALIAS_INVALID, "The alias is above sluice.mqtt.topic.aliases.max."));
            return;
        } else if (topic.isEmpty()) {
            topic = aliases.get(alias);
        } else if (alias > 0) {
            aliases = aliases.isEmpty() ? new HashMap<>() : aliases;
            aliases.put(alias, topic);
        }
        if (topic == null) {
            fail(new Reason(Reason.PROTOCOL_ERROR, "The message has neither a topic nor a known alias."));
            return;
        }
        MqttFixedHeader flags = packet.fixedHeader();
        Message message = new Message(
                topic,
                ByteBufUtil.getBytes(packet.payload()),
                flags.qosLevel().value(),
                flags.isRetain(),
                terms.clientId(),
                Properties.ofMessage(header.properties()));
        int bytes = 1 + Properties.varIntSize(flags.remainingLength()) + flags.remainingLength();
        if (bytes > node.limits.packetMaxBytes()) {
            session.onOversized(header.packetId(), message);
        } else {
            session.onPublish(header.packetId(), message);
        }
        // The topic is stored with each record, also if an alias stands for it.
        int aliasedBytes = header.topicName().isEmpty() ? ByteBufUtil.utf8Bytes(topic) : 0;
        throttle(charge(QuotaType.PRODUCE, flags.remainingLength() + aliasedBytes));
    }

    @Override
    public boolean beginRead() {
        return beginWork();
    }

    @Override
    public void endRead() {
        throttle(endWork());
    }

    private void throttle(int pauseMs) {
        if (pauseMs > 0 && !throttled) {
            throttled = true;
            afterPause(pauseMs, this::endThrottle);
            updateReading();
        }
    }

    /** The packets that were already read have added to the debt. */
    private void endThrottle() {
        throttled = false;
        throttle(charge(QuotaType.PRODUCE, 0));
        updateReading();
    }

    private void onSubscribe(MqttSubscribeMessage packet) {
        int identifier = (int) Properties.unsigned(
                packet.idAndPropertiesVariableHeader().properties(), MqttProperties.SUBSCRIPTION_IDENTIFIER, 0);
        // A bridge would send its own messages round in a circle, and must pass the retain flag on.
        boolean bridge = channel.hasAttr(Connections.BRIDGE);
        session.onSubscribe(
                packetId(packet),
                packet.payload().topicSubscriptions().stream()
                        .map(each -> new SubscriptionRequest(
                                each.topicFilter(),
                                each.option().qos().value(),
                                bridge || each.option().isNoLocal(),
                                bridge || each.option().isRetainAsPublished(),
                                each.option().retainHandling().value(),
                                identifier))
                        .toList());
    }

    private void onDisconnect(MqttMessage packet) {
        if (packet.variableHeader() instanceof MqttReasonCodeAndPropertiesVariableHeader header) {
            Long expiry = Properties.unsigned(header.properties(), MqttProperties.SESSION_EXPIRY_INTERVAL);
            session.onDisconnect(
                    header.reasonCode() != 0,
                    expiry == null ? null : Long.valueOf(Math.min(expiry, node.limits.sessionExpiryMaxSeconds())));
        } else {
            session.onDisconnect(false, null);
        }
        output.close();
    }

    /** Counts against a quota, and returns the client's pause in milliseconds. */
    int charge(QuotaType type, long amount) {
        return node.node.quotas().record(type, identity.principal().quotaUser(), terms.clientId(), amount);
    }

    private boolean hasRequestQuota() {
        String user = identity.principal().quotaUser();
        return Double.isFinite(node.node.quotas().rate(QuotaType.REQUEST, user, terms.clientId()));
    }

    /** Returns false if nothing is measured. Otherwise {@link #endWork} must follow. */
    boolean beginWork() {
        return timed && loop.startTiming();
    }

    /** Returns the client's pause in milliseconds. */
    int endWork() {
        return charge(QuotaType.REQUEST, loop.stopTiming());
    }

    /** A pause can last for days, so its timer must not keep a closed connection in memory. */
    void afterPause(int pauseMs, Runnable task) {
        Future<?> timer = channel.eventLoop().schedule(task, pauseMs, TimeUnit.MILLISECONDS);
        ChannelFutureListener cancel = closed -> timer.cancel(false);
        var unusedClose = channel.closeFuture().addListener(cancel);
        var unusedTimer = timer.addListener(ended -> {
            var unused = channel.closeFuture().removeListener(cancel);
        });
    }

    void setBusy(boolean busy) {
        if (this.busy != busy) {
            this.busy = busy;
            updateReading();
        }
    }

    void updateReading() {
        boolean reads = !busy && !throttled && (early == null || early.isEmpty()) && !output.isIgnored();
        if (reads != channel.config().isAutoRead()) {
            channel.config().setAutoRead(reads);
        }
    }

    void tick(long nowMs) {
        if (output.isClosed() || !output.isAccepted()) {
            return;
        } else if (busy || throttled) {
            // The client's packets are not read, which is not its fault.
            lastPacketMs = nowMs;
        }
        timed = hasRequestQuota();
        Security security = node.node.security();
        if (terms.keepAliveSeconds() > 0 && nowMs - lastPacketMs > terms.keepAliveSeconds() * 1_500L) {
            fail(new Reason(Reason.KEEP_ALIVE_TIMEOUT, "No packet has come within the keep-alive time."));
        } else if (security.isOutdated(identity)) {
            fail(new Reason(Reason.NOT_AUTHORIZED, "The user has been deleted or has a new password."));
        } else if (security.isExpired(identity)) {
            fail(new Reason(Reason.MAXIMUM_CONNECT_TIME, "The token has expired. Connect with a new one."));
        } else if (output.hasStalled()) {
            fail(new Reason(Reason.QUOTA_EXCEEDED, "The client does not read, and the node needs the memory."));
        } else {
            session.tick();
        }
    }

    void sendMore() {
        if (session != null) {
            session.onWritable();
        }
    }

    void onMemoryFreed() {
        output.onMemoryFreed();
        sendMore();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext context) {
        if (output != null && channel.isWritable()) {
            output.onDrained();
            updateReading();
            sendMore();
        }
    }

    /** A client that has sent packets behind its CONNECT need not wait for CONNACK, so those are still carried out. */
    @Override
    public void channelInactive(ChannelHandlerContext context) {
        if (output == null) {
            return;
        }
        output.onDrained();
        if (output.isClosed() || early == null || early.isEmpty()) {
            output.close();
            if (session == null) {
                onEnded();
            } else {
                session.onClosed();
            }
        }
        if (terms != null) {
            node.metrics.connections.decrementAndGet();
        }
        if (hasMemory) {
            hasMemory = false;
            loop.parts.memory().leave(STATE_BYTES);
        }
    }

    void onEnded() {
        loop.remove(id);
    }

    void fail(Reason reason) {
        if (session != null) {
            session.close(reason);
        } else {
            output.close(reason);
            onEnded();
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (!(cause instanceof PacketException refused)) {
            if (!(cause instanceof IOException || cause.getCause() instanceof IOException)) {
                LOG.warn("Closing the MQTT connection from {} after an error", peer.address(), cause);
            }
            var unused = channel.close();
            return;
        }
        Reason reason = new Reason(refused.reasonCode(), refused.getMessage());
        if (output == null) {
            output = new Output(this, channel, Terms.unknown(refused.isVersion5()));
            fail(reason);
        } else if (early == null) {
            fail(reason);
        } else {
            holdBack(reason);
        }
    }

    Optional<Clients.Filters> filtersIfOf(String clientId) {
        return session == null ? Optional.empty() : session.filtersIfOf(clientId);
    }
}
