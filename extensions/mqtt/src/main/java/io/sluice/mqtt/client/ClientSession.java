/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.client;

import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.deliver.Delivery;
import io.sluice.mqtt.deliver.DeliveryPort;
import io.sluice.mqtt.deliver.Outgoing;
import io.sluice.mqtt.feed.Feed;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.route.Rights;
import io.sluice.mqtt.session.Clients;
import io.sluice.mqtt.session.Owner;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.SessionResponse;
import io.sluice.mqtt.session.Will;
import io.sluice.mqtt.share.SharedSubscription;
import io.sluice.mqtt.state.SessionState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/**
 * The state machine of one connection, from its CONNECT on. All calls are made on the connection's thread.
 *
 * <pre>
 *   CONNECTING --- the coordinator accepts ---> CONNECTED --- the socket closes ---> ENDING ---> ENDED
 * </pre>
 *
 * While it is ending, the client's last requests finish. Only then is the coordinator told, so that a will follows them.
 */
public final class ClientSession implements Feed.Subscriber {
    static final Reason RETAINED_FULL =
            new Reason(Reason.QUOTA_EXCEEDED, "The retained messages have reached sluice.mqtt.retained.bytes.");

    private enum Phase {
        CONNECTING,
        CONNECTED,
        ENDING,
        ENDED
    }

    final NodeParts node;
    final Replies replies;
    final Rights rights;
    final SharedSubscription.Joiner joiner;
    final RequestQueue requests;

    private final String clientId;
    private final Owner owner;
    private final boolean version5;
    private long expirySeconds;
    private boolean withWill = true;
    private Phase phase = Phase.CONNECTING;

    /** Null when it has been answered. */
    private CompletableFuture<SessionResponse> connecting;
    /** Null unless the session outlives the connection. */
    private StateSaver saver;

    private Delivery delivery;
    private Receiver receiver;
    private SubscriptionChanges changes;

    /**
     * Asks for the session. The caller passes no further packets before {@link Replies#connAck}.
     *
     * @param receiveMax the client's
     */
    public ClientSession(
            NodeParts node,
            Replies replies,
            Rights rights,
            SharedSubscription.Joiner joiner,
            SessionRequest.Connect request,
            int receiveMax) {
        this.node = node;
        this.replies = replies;
        this.rights = rights;
        this.joiner = joiner;
        this.requests = new RequestQueue(replies, node.limits().receiveMax());
        this.clientId = request.clientId();
        this.owner = request.owner();
        this.version5 = request.client().version() == 5;
        this.expirySeconds = request.expirySeconds();
        this.connecting = node.ask(request, response -> onResponse(response, receiveMax));
    }

    /** Why a client may not leave this will; null if it may. */
    public static Reason refusal(Will will, Rights rights, Feed feed) {
        if (!rights.mayPublish(will.message().topic())) {
            return new Reason(Reason.NOT_AUTHORIZED, "The user may not publish to the topic of the will.");
        }
        return will.message().retain() && !feed.admitsRetained(will.message()) ? RETAINED_FULL : null;
    }

    private void onResponse(SessionResponse response, int receiveMax) {
        connecting = null;
        if (phase != Phase.CONNECTING) {
            return;
        } else if (response instanceof SessionResponse.Accepted accepted) {
            onAccepted(accepted, receiveMax);
        } else if (response instanceof SessionResponse.Refused refused) {
            close(refused.reason());
        } else {
            close(new Reason(Reason.SERVER_UNAVAILABLE, "The coordinator of the session is not available. Try again."));
        }
    }

    private void onAccepted(SessionResponse.Accepted accepted, int receiveMax) {
        Port port = new Port();
        // Some clients acknowledge packets of their previous connection, whose latest ids may not have been saved.
        int lastPacketId = accepted.sessionPresent() ? Math.floorMod(owner.hashCode() * 40_503, 65_535) : 0;
        saver = expirySeconds > 0 ? new StateSaver(node, port) : null;
        receiver = new Receiver(this, accepted.resumption().state().receipts());
        delivery = new Delivery(node, port, rights, clientId, receiveMax, lastPacketId, accepted.resumption());
        changes = new SubscriptionChanges(this, delivery);
        changes.resume(() -> {
            phase = Phase.CONNECTED;
            replies.connAck(accepted.sessionPresent());
            delivery.setRunning(!isEnding());
        });
    }

    public void onPublish(int packetId, Message message) {
        receiver.onPublish(packetId, message, null);
    }

    /** @param message its payload may lack its end */
    public void onOversized(int packetId, Message message) {
        receiver.onPublish(
                packetId,
                message,
                new Reason(
                        Reason.IMPLEMENTATION_SPECIFIC_ERROR,
                        "The packet is larger than sluice.mqtt.packet.max.bytes ("
                                + node.limits().packetMaxBytes() + "), where it was cut off."));
    }

    public void onPubRel(int packetId) {
        receiver.onPubRel(packetId);
    }

    public void onPubAck(int packetId, boolean refused) {
        delivery.onPubAck(packetId, refused);
    }

    public void onPubRec(int packetId, boolean refused) {
        delivery.onPubRec(packetId, refused);
    }

    public void onPubComp(int packetId) {
        delivery.onPubComp(packetId);
    }

    public void onSubscribe(int packetId, List<SubscriptionRequest> filters) {
        int weight = weight(filters.stream().map(SubscriptionRequest::name));
        requests.add(true, weight, done -> changes.subscribe(packetId, filters, done));
    }

    public void onUnsubscribe(int packetId, List<String> filters) {
        requests.add(true, weight(filters.stream()), done -> changes.unsubscribe(packetId, filters, done));
    }

    private static int weight(Stream<String> filters) {
        return filters.mapToInt(filter -> 100 + filter.length()).sum();
    }

    /**
     * The caller closes the socket, unless this method does.
     *
     * @param newExpirySeconds null to keep that of CONNECT
     */
    public void onDisconnect(boolean publishWill, Long newExpirySeconds) {
        if (newExpirySeconds != null && newExpirySeconds > 0 && expirySeconds == 0) {
            close(new Reason(Reason.PROTOCOL_ERROR, "A session that ends with its connection cannot be prolonged."));
            return;
        }
        withWill = publishWill;
        expirySeconds = newExpirySeconds == null ? expirySeconds : newExpirySeconds;
        onClosed();
    }

    public void onWritable() {
        if (delivery != null) {
            delivery.send();
        }
    }

    /** Empty unless this is the session of that client, and it is connected. */
    public Optional<Clients.Filters> filtersIfOf(String id) {
        return phase == Phase.CONNECTED && clientId.equals(id)
                ? Optional.of(Clients.Filters.of(delivery.subscriptions().all()))
                : Optional.empty();
    }

    /** The client has left. What it has sent before is still carried out. */
    public void onClosed() {
        if (phase == Phase.CONNECTING) {
            end(false);
        } else if (phase == Phase.CONNECTED) {
            phase = Phase.ENDING;
            delivery.setRunning(false);
            requests.add(true, 0, done -> end(true));
        }
    }

    /** Ends the connection from this side. Requests that have not started are not acknowledged, so they are dropped. */
    public void close(Reason reason) {
        if (!isEnding()) {
            replies.close(reason);
            requests.dropWaiting();
            onClosed();
        }
    }

    /** Call it about once a second. */
    public void tick() {
        if (phase == Phase.CONNECTED) {
            delivery.tick();
            if (saver != null) {
                saver.tick();
            }
        }
    }

    private void end(boolean withState) {
        if (phase == Phase.ENDED) {
            return;
        }
        phase = Phase.ENDED;
        requests.dropWaiting();
        if (connecting != null) {
            connecting.cancel(false);
        }
        if (changes != null) {
            changes.close();
        }
        if (saver != null) {
            saver.stop();
        }
        SessionState state = withState && saver != null ? snapshot() : null;
        var unused = node.ask(
                new SessionRequest.Disconnect(clientId, owner, state, expirySeconds, withWill),
                response -> replies.ended());
    }

    private SessionState snapshot() {
        return delivery.snapshot(receiver.snapshot());
    }

    boolean isEnding() {
        return phase == Phase.ENDING || phase == Phase.ENDED;
    }

    String clientId() {
        return clientId;
    }

    boolean isVersion5() {
        return version5;
    }

    boolean isPersistent() {
        return saver != null;
    }

    void commit(Runnable action) {
        if (phase == Phase.ENDED) {
            return;
        } else if (saver == null) {
            action.run();
        } else {
            saver.commit(action);
        }
    }

    @Override
    public Executor executor() {
        return node.thread();
    }

    @Override
    public void offer(StoredMessage message) {
        delivery.offer(message);
    }

    private final class Port implements DeliveryPort, StateSaver.Source {
        @Override
        public boolean fits(Outgoing packet) {
            return replies.fits(packet);
        }

        @Override
        public boolean takes(long bytes) {
            return replies.takes(bytes);
        }

        @Override
        public boolean publish(Outgoing packet) {
            return replies.publish(packet);
        }

        @Override
        public void pubRel(int packetId, Reason reason) {
            replies.pubRel(packetId, reason);
        }

        @Override
        public void changed() {
            if (saver != null) {
                saver.changed();
            }
        }

        @Override
        public void commit(Runnable action) {
            ClientSession.this.commit(action);
        }

        @Override
        public void missed(PartitionId partition, long fromOffset, long deletedRecords) {
            node.metrics().missed(clientId, partition, fromOffset, deletedRecords);
        }

        @Override
        public SessionRequest.Save save(long version) {
            return new SessionRequest.Save(clientId, owner, version, snapshot());
        }

        @Override
        public void setFull(boolean full) {
            requests.setSaverFull(full);
        }

        /** A request that waits for the save would never end, so the session does not wait for its requests. */
        @Override
        public void fail(Reason reason) {
            close(reason);
            end(true);
        }
    }
}
