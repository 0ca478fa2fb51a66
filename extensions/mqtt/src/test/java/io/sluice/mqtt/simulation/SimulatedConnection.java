/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

import io.sluice.mqtt.client.ClientSession;
import io.sluice.mqtt.client.Replies;
import io.sluice.mqtt.deliver.Outgoing;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.route.Rights;
import io.sluice.mqtt.session.Client;
import io.sluice.mqtt.session.Owner;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.SessionResponse;
import io.sluice.mqtt.session.Will;
import io.sluice.security.identity.Session;
import java.net.InetAddress;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** A socket between a client and its {@link ClientSession}. Either end may be gone before the other knows. */
final class SimulatedConnection implements Replies, Rights {
    private static final Client LOGIN = new Client(Session.anonymous(InetAddress.getLoopbackAddress(), "mqtt"), 5);

    final SimulatedNode node;
    final Publication will;

    /** Its session is offline from some time between these two. */
    long endingAtMs = Long.MAX_VALUE;

    long endedAtMs = Long.MAX_VALUE;

    /** Null until the coordinator has answered so. */
    SessionResponse.Accepted accepted;

    private final Scheduler time;
    private final ModelClient client;
    private final Owner owner;
    private final Executor up;
    private final Executor down;
    private final int receiveMax;
    private final ClientSession session;
    private final Queue<Consumer<ClientSession>> unread = new ArrayDeque<>();
    private final Set<Integer> inFlight = new HashSet<>();
    private long connAckAtMs;
    private boolean open = true;
    private boolean busy;
    private boolean full;

    SimulatedConnection(Simulation world, ModelClient client, Publication will) {
        this.time = world.time;
        this.client = client;
        this.will = will;
        this.node = time.oneOf(world.nodes);
        this.owner = new Owner(node.process, world.nextId());
        this.up = time.link();
        this.down = time.link();
        this.receiveMax = 1 + time.below(4);
        world.connections.put(owner, this);
        var request = new SessionRequest.Connect(
                client.id,
                owner,
                new Client(LOGIN.login(), client.version),
                client.cleanStart,
                client.expirySeconds,
                new Will(will.message, client.willDelaySeconds));
        this.session = new ClientSession(node.parts, this, this, null, request, receiveMax);
        time.after(time.below(1_000), this::tick);
    }

    private void tick() {
        if (node.alive && !hasEnded()) {
            session.tick();
            time.after(1_000, this::tick);
        }
    }

    boolean hasEnded() {
        return endedAtMs <= time.nowMs;
    }

    void onEnding() {
        endingAtMs = Math.min(endingAtMs, time.nowMs);
    }

    void send(Consumer<ClientSession> packet) {
        up.execute(() -> {
            unread.add(packet);
            read();
        });
    }

    void sendLastAcknowledgement(int packetId, Consumer<ClientSession> packet) {
        send(to -> {
            inFlight.remove(packetId);
            packet.accept(to);
        });
    }

    /** @param normally whether DISCONNECT comes first */
    void hangUp(boolean normally) {
        send(to -> {
            open = false;
            if (normally) {
                to.onDisconnect(false, null);
            }
            to.onClosed();
        });
    }

    private void read() {
        while (node.alive && open && !busy && !unread.isEmpty()) {
            unread.remove().accept(session);
        }
    }

    void evict(int reasonCode) {
        node.run(() -> session.close(Reason.of(reasonCode)));
    }

    private void reply(String name, Object detail, Runnable packet) {
        if (open) {
            down.execute(() -> {
                if (equals(client.connection)) {
                    time.note(this, name, detail);
                    packet.run();
                }
            });
        }
    }

    @Override
    public void connAck(boolean sessionPresent) {
        connAckAtMs = time.nowMs;
        reply("CONNACK", sessionPresent, () -> client.onConnAck(sessionPresent));
    }

    @Override
    public void pubAck(int packetId, Reason reason) {
        reply("PUBACK", packetId, () -> client.onAcknowledged(packetId, reason));
    }

    @Override
    public void pubRec(int packetId, Reason reason) {
        reply("PUBREC", packetId, () -> client.onAcknowledged(packetId, reason));
    }

    @Override
    public void pubRel(int packetId, Reason reason) {
        reply("PUBREL", packetId, () -> client.onPubRel(packetId));
    }

    @Override
    public void pubComp(int packetId, Reason reason) {
        reply("PUBCOMP", packetId, () -> client.onPubComp(packetId));
    }

    @Override
    public void subAck(int packetId, List<Integer> codes) {
        reply("SUBACK", codes, client::onChanged);
    }

    @Override
    public void unsubAck(int packetId, List<Integer> codes) {
        reply("UNSUBACK", codes, client::onChanged);
    }

    @Override
    public boolean takes(long bytes) {
        return !full;
    }

    @Override
    public boolean publish(Outgoing packet) {
        Violation.unless(packet.duplicate() || packet.stored().expiresAtMs() >= connAckAtMs, "has expired", packet);
        if (!full && time.fault(5)) {
            full = true;
            time.after(
                    time.below(1_500),
                    () -> node.run(() -> {
                        full = false;
                        session.onWritable();
                    }));
        }
        if (full) {
            return false;
        } else if (open && packet.qos() > 0) {
            inFlight.add(packet.packetId());
            Violation.unless(inFlight.size() <= receiveMax, "the receive maximum is exceeded", this);
        }
        reply("PUBLISH", packet, () -> client.onPublish(packet));
        return true;
    }

    @Override
    public void setBusy(boolean now) {
        if (busy && !now) {
            node.run(this::read);
        }
        busy = now;
    }

    @Override
    public void close(Reason reason) {
        Violation.unless(reason.code() != Reason.RECEIVE_MAXIMUM_EXCEEDED, "a correct client is blamed", this);
        onEnding();
        reply("is closed", reason, client::onLost);
        open = false;
    }

    @Override
    public void ended() {
        endedAtMs = time.nowMs;
    }

    @Override
    public boolean fits(Outgoing packet) {
        return true;
    }

    @Override
    public boolean mayPublish(String topic) {
        return true;
    }

    @Override
    public boolean maySubscribe(TopicFilter filter) {
        return true;
    }

    @Override
    public boolean mayReceive(String topic) {
        return true;
    }

    @Override
    public String toString() {
        return client.id + "/" + owner.connectionId();
    }
}
