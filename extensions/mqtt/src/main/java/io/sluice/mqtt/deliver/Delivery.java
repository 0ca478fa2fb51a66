/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.deliver;

import io.sluice.actors.subscription.ReaderMemory;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.route.Rights;
import io.sluice.mqtt.share.SharedSubscription;
import io.sluice.mqtt.state.InFlight;
import io.sluice.mqtt.state.Receipts;
import io.sluice.mqtt.state.Resumption;
import io.sluice.mqtt.state.SessionState;
import io.sluice.mqtt.state.Subscription;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Decides what one connection sends next, without thread or socket. Packets of the previous connection come first. Retained
 * messages follow what waited before their subscription. The log and the shared subscriptions take turns.
 */
public final class Delivery {
    /** Then the other connections of the thread get their turn. */
    private static final int STEPS_MAX = 1_000;

    /** What a delivery needs of its node. */
    public interface Surroundings {
        MessageLog feed();

        Executor thread();

        /** The time of day, as in the timestamps of records. */
        InstantSource clock();

        MqttMetrics metrics();

        ReaderMemory memory();
    }

    private record Member(String name, SharedSubscription group) {}

    private final Surroundings node;
    private final DeliveryPort port;
    private final Rights rights;
    private final SubscriptionSet subscriptions;
    private final Backlog backlog;
    private final Window window;
    private Queue<Member> members = LazyQueue.empty();

    /** Messages with QoS 0 from before these positions were published while the client was away. */
    private Map<PartitionId, Long> resumedAt = Map.of();

    private int counted;
    private boolean running;
    private boolean sending;
    private boolean yielded;
    private boolean reading;
    private boolean readFailed;
    private boolean progressed;
    private boolean groupsFirst;

    /** @param lastPacketId the one before the first that this connection uses */
    public Delivery(
            Surroundings node,
            DeliveryPort port,
            Rights rights,
            String clientId,
            int receiveMax,
            int lastPacketId,
            Resumption resumption) {
        this.node = node;
        this.port = port;
        this.rights = rights;
        this.subscriptions = new SubscriptionSet(clientId, resumption.state().subscriptions());
        this.backlog = new Backlog(resumption);
        this.window = new Window(port, receiveMax, resumption.state().inFlight(), lastPacketId, this::send);
    }

    public SubscriptionSet subscriptions() {
        return subscriptions;
    }

    /** @param positions where the offers for the session's earlier subscriptions begin */
    public void resume(Map<PartitionId, Long> positions) {
        if (subscriptions.all().stream().anyMatch(Subscription::keepsMessages)) {
            backlog.bridge(positions, node.feed()::origin);
        }
        backlog.reached(positions);
        resumedAt = positions;
        List.copyOf(subscriptions.all()).forEach(each -> subscriptions.put(each, positions));
    }

    /** While it is false, nothing is sent and matches go on gathering. */
    public void setRunning(boolean running) {
        this.running = running;
        count();
        send();
    }

    /** @param positions where the offers for a new filter begin */
    public void subscribe(List<Subscription> added, Map<PartitionId, Long> positions) {
        backlog.reached(positions);
        Map<PartitionId, Long> since = SubscriptionSet.beyond(positions, backlog.positions());
        for (Subscription each : added) {
            Subscription replaced = subscriptions.get(each.name());
            String retainedAfter =
                    each.retainedAfter() == null && replaced != null ? replaced.retainedAfter() : each.retainedAfter();
            subscriptions.put(each.with(replaced == null ? since : replaced.since(), retainedAfter), positions);
        }
    }

    public void joined(String name, SharedSubscription group) {
        members = LazyQueue.with(members, new Member(name, group));
    }

    public boolean hasJoined(String name) {
        return members.stream().anyMatch(member -> member.name().equals(name));
    }

    public void unsubscribe(String name) {
        subscriptions.remove(name);
        members.removeIf(member -> member.name().equals(name));
    }

    public void offer(StoredMessage message) {
        backlog.offer(message);
        send();
    }

    public void onPubAck(int packetId, boolean refused) {
        window.onPubAck(packetId, refused);
        send();
    }

    public void onPubRec(int packetId, boolean refused) {
        window.onPubRec(packetId, refused);
        send();
    }

    public void onPubComp(int packetId) {
        window.onPubComp(packetId);
        send();
    }

    /** Call it about once a second. */
    public void tick() {
        if (!progressed) {
            backlog.release();
            window.trim();
            count();
        }
        progressed = false;
        if (readFailed) {
            readFailed = false;
            send();
        }
    }

    public SessionState snapshot(Receipts receipts) {
        Map<PartitionId, Long> positions = backlog.positions();
        return new SessionState(subscriptions.snapshot(positions), positions, window.snapshot(), receipts);
    }

    /** Sends what the window and the socket have room for. */
    public void send() {
        if (sending || yielded) {
            return;
        }
        sending = true;
        for (int steps = 0;
                running && window.write() && window.hasRoom() && port.takes(backlog.nextBytes()) && step();
                steps++) {
            progressed = true;
            if (steps == STEPS_MAX) {
                yielded = true;
                node.thread().execute(() -> {
                    yielded = false;
                    send();
                });
                break;
            }
        }
        sending = false;
        // Above its share of the memory, a node keeps only the offsets of the messages that it can't send at once.
        if (backlog.heldBytes() > 0
                && node.metrics().heldBytes.get() > node.memory().limit(ReaderMemory.Share.MESSAGES)) {
            backlog.release();
        }
        count();
    }

    /** A connection that ends stops running, and so gives its share back. */
    private void count() {
        int held = running ? backlog.heldBytes() : 0;
        if (held != counted) {
            node.metrics().heldBytes.addAndGet(held - counted);
            counted = held;
        }
    }

    /** False if there is nothing to do for now. */
    private boolean step() {
        if (window.nextToRepeat() != null) {
            return repeat(window.nextToRepeat());
        }
        groupsFirst = !groupsFirst;
        return groupsFirst ? fromGroups() || fromLog() : fromLog() || fromGroups();
    }

    private boolean fromLog() {
        SubscriptionSet.DueRetained due = subscriptions.dueRetained();
        if (due != null && !backlog.beginsBefore(due.before())) {
            port.changed();
            deliver(subscriptions.nextRetained(node.feed()), true, null);
            return true;
        }
        StoredMessage next = backlog.poll();
        if (next == null) {
            readBacklog();
            return false;
        } else if (next.message().qos() > 0) {
            port.changed();
        }
        deliver(wanted(next), false, null);
        return true;
    }

    private SubscriptionSet.Match wanted(StoredMessage stored) {
        SubscriptionSet.Match match = subscriptions.match(stored, false);
        return match != null && match.qos() == 0 && stored.offset() < resumedAt.getOrDefault(stored.partition(), 0L)
                ? null
                : match;
    }

    private boolean fromGroups() {
        for (int left = members.size(); left > 0; left--) {
            Member member = members.remove();
            members = LazyQueue.with(members, member);
            SharedSubscription.Lease lease = member.group().poll();
            if (lease != null) {
                Subscription subscription = subscriptions.get(member.name());
                StoredMessage stored = lease.message();
                lease.dropMessage();
                boolean retain =
                        subscription.retainAsPublished() && stored.message().retain();
                deliver(SubscriptionSet.matchOf(subscription, stored, 1, retain), false, lease);
                return true;
            }
        }
        return false;
    }

    private void deliver(SubscriptionSet.Match match, boolean retained, SharedSubscription.Lease lease) {
        if (match == null) {
            return;
        }
        int packetId = match.qos() == 0 ? 0 : window.nextPacketId();
        Outgoing packet =
                new Outgoing(match.stored(), match.qos(), match.retain(), false, packetId, match.identifiers());
        long expiresAtMs = match.stored().expiresAtMs();
        if (expiresAtMs != Long.MAX_VALUE && node.clock().millis() > expiresAtMs) {
            node.metrics()
                    .skipped(MqttMetrics.Skip.EXPIRED, match.stored().message().topic());
            if (lease != null) {
                lease.accept();
            }
        } else if (maySend(packet)) {
            window.add(packet, retained, lease);
        } else if (lease != null) {
            lease.release();
        }
    }

    private boolean maySend(Outgoing packet) {
        String topic = packet.stored().message().topic();
        if (!rights.mayReceive(topic)) {
            node.metrics().skipped(MqttMetrics.Skip.DENIED, topic);
            return false;
        } else if (!port.fits(packet)) {
            node.metrics().skipped(MqttMetrics.Skip.TOO_LARGE, topic);
            return false;
        }
        return true;
    }

    private boolean repeat(InFlight inFlight) {
        StoredMessage retained =
                inFlight.retainedTopic() == null ? null : node.feed().retained(inFlight.retainedTopic());
        if (inFlight.released()) {
            window.repeat(null);
        } else if (retained != null
                && retained.offset() == inFlight.offset()
                && retained.partition().equals(inFlight.partition())) {
            repeat(inFlight, retained);
        } else {
            read(inFlight.partition(), inFlight.offset(), chunk -> {
                if (inFlight.equals(window.nextToRepeat())) {
                    chunk.messages().stream()
                            .findFirst()
                            .filter(first -> first.offset() == inFlight.offset())
                            .ifPresentOrElse(found -> repeat(inFlight, found), () -> {
                                port.missed(inFlight.partition(), inFlight.offset(), chunk.deleted() ? 1 : 0);
                                window.repeat(null);
                            });
                }
            });
            return false;
        }
        return true;
    }

    /** The message is sent even if its subscription has ended meanwhile. */
    private void repeat(InFlight inFlight, StoredMessage stored) {
        boolean retained = inFlight.retainedTopic() != null;
        SubscriptionSet.Match match = Objects.requireNonNullElse(
                subscriptions.match(stored, retained), new SubscriptionSet.Match(stored, 0, retained, List.of()));
        Outgoing packet =
                new Outgoing(stored, inFlight.qos(), match.retain(), true, inFlight.packetId(), match.identifiers());
        window.repeat(maySend(packet) ? packet : null);
    }

    private void readBacklog() {
        PartitionId partition = reading || readFailed ? null : backlog.nextToRead();
        if (partition != null) {
            long from = backlog.firstNoted(partition);
            read(partition, from, chunk -> {
                if (chunk.deleted() || chunk.next() == Long.MAX_VALUE) {
                    boolean routed = chunk.next() != Long.MAX_VALUE
                            && from >= node.feed().origin(partition);
                    port.missed(partition, from, routed ? backlog.notedBefore(partition, chunk.next()) : 0);
                }
                backlog.fill(partition, chunk, message -> wanted(message) != null);
                progressed = true;
                port.changed();
            });
        }
    }

    private void read(PartitionId partition, long offset, Consumer<MessageLog.Chunk> then) {
        if (reading || readFailed) {
            return;
        }
        reading = true;
        node.feed()
                .read(partition, offset)
                .whenComplete((chunk, failure) -> node.thread().execute(() -> {
                    reading = false;
                    readFailed = failure != null;
                    if (!readFailed) {
                        then.accept(chunk);
                        send();
                    }
                }));
    }
}
