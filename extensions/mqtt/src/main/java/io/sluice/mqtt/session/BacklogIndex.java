/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.actors.coordinator.Outbox;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.feed.StoredMessage;
import io.sluice.mqtt.message.FilterTree;
import io.sluice.mqtt.message.TopicFilter;
import io.sluice.mqtt.state.OffsetRanges;
import io.sluice.mqtt.state.Resumption;
import io.sluice.mqtt.state.SessionState;
import io.sluice.mqtt.state.StateFields;
import io.sluice.mqtt.state.Subscription;
import io.sluice.node.retention.Need;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Follows the routed partitions, and notes for each session of a shard where its messages are, whether it is connected or
 * not. A client that returns then reads only those offsets, and a session without messages causes no write.
 *
 * <p>A checkpoint stores the sessions that have changed, and then the positions of the index. The next coordinator reads
 * on from there. A session's own positions are kept only while they are beyond the checkpoint, where they stop that
 * second reading from noting what was already acknowledged.
 */
final class BacklogIndex {
    private static final long POLL_MS = 250;
    private static final long CHECKPOINT_MS = 5_000;

    /** A partition that this node has not read for so long is no longer routed; for a shorter time it may just be new. */
    private static final long FORGET_MS = 600_000;

    private final ShardPorts ports;
    private final Outbox<SessionEvent> outbox;
    private final Consumer<StoredSession> store;
    private final FilterTree<StoredSession> filters = new FilterTree<>();
    private final Map<PartitionId, Long> positions = new HashMap<>();
    private final Map<PartitionId, Long> unreadSinceMs = new HashMap<>();
    private final Set<PartitionId> reading = new HashSet<>();
    private final Set<StoredSession> changed = new LinkedHashSet<>();
    private final Set<StoredSession> ahead = new HashSet<>();
    private Map<PartitionId, Long> checkpoint = Map.of();
    private long pollAtMs;
    private long checkpointAtMs;

    /** @param store emits the record of a session */
    BacklogIndex(ShardPorts ports, Outbox<SessionEvent> outbox, Consumer<StoredSession> store) {
        this.ports = ports;
        this.outbox = outbox;
        this.store = store;
    }

    void replay(byte[] stored) {
        checkpoint = ByteReader.readAll(stored, StateFields::readPositions);
        positions.clear();
        positions.putAll(checkpoint);
    }

    Stream<Need> unread() {
        return positions.entrySet().stream()
                .map(each -> new Need(each.getKey().key(), each.getValue(), "the index of MQTT sessions"));
    }

    void loaded(StoredSession session) {
        keeping(session.state).forEach(each -> filters.add(each.filter(), session));
        prune(session);
    }

    /** Takes a new state of the session, which the caller then stores. */
    void update(StoredSession session, SessionState state) {
        Set<TopicFilter> dropped = new HashSet<>();
        keeping(session.state).forEach(each -> dropped.add(each.filter()));
        for (Subscription subscription : keeping(state)) {
            if (!dropped.remove(subscription.filter())) {
                follow(session, subscription, state.positions());
            }
        }
        dropped.forEach(filter -> filters.remove(filter, session));
        session.state = state;
        if (keeping(state).isEmpty()) {
            session.backlog = Map.of();
        } else if (!session.backlog.isEmpty()) {
            session.backlog.forEach(
                    (partition, ranges) -> ranges.dropBefore(state.positions().getOrDefault(partition, 0L)));
            session.backlog.values().removeIf(OffsetRanges::isEmpty);
        }
        prune(session);
    }

    /** The next checkpoint stores the session. */
    void dropBefore(StoredSession session, PartitionId partition, long offset) {
        session.backlog.get(partition).dropBefore(offset);
        session.backlog.values().removeIf(OffsetRanges::isEmpty);
        changed.add(session);
    }

    /** The session's record has been emitted, or removed. */
    void stored(StoredSession session) {
        changed.remove(session);
    }

    Resumption resumption(StoredSession session) {
        if (keeping(session.state).isEmpty()) {
            return new Resumption(session.state, Map.of());
        }
        Map<PartitionId, Long> complete = new HashMap<>(positions);
        session.state.positions().forEach((partition, offset) -> complete.merge(partition, offset, Math::max));
        Map<PartitionId, OffsetRanges> backlog = new HashMap<>();
        session.backlog.forEach((partition, ranges) -> {
            backlog.put(partition, new OffsetRanges(ranges.bounds()));
            // The previous coordinator may have come further than this one.
            complete.merge(partition, ranges.end(), Math::max);
        });
        return new Resumption(session.state.withPositions(Map.copyOf(complete)), backlog);
    }

    long nextDeadlineMs() {
        return filters.isEmpty() ? Long.MAX_VALUE : pollAtMs;
    }

    void advance(long nowMs) {
        if (nowMs < nextDeadlineMs()) {
            return;
        }
        pollAtMs = nowMs + POLL_MS;
        ports.needsLog();
        Map<PartitionId, Long> ends = ports.log().positions();
        ends.forEach(this::read);
        if (nowMs >= checkpointAtMs && !ends.isEmpty()) {
            checkpointAtMs = nowMs + CHECKPOINT_MS;
            unreadSinceMs.keySet().removeIf(each -> ends.containsKey(each) || !positions.containsKey(each));
            positions
                    .keySet()
                    .removeIf(each -> !ends.containsKey(each)
                            && nowMs - unreadSinceMs.computeIfAbsent(each, first -> nowMs) > FORGET_MS);
            checkpoint();
        }
    }

    private void follow(StoredSession session, Subscription subscription, Map<PartitionId, Long> reached) {
        if (filters.isEmpty()) {
            positions.clear();
            positions.putAll(reached);
            checkpoint();
        }
        filters.add(subscription.filter(), session);
        // What the index has passed since the subscription began was not compared with its filter.
        positions.forEach((partition, position) -> {
            long from = Math.max(
                    reached.getOrDefault(partition, ports.log().origin(partition)),
                    subscription.since().getOrDefault(partition, 0L));
            if (from < position) {
                note(session, partition, from, position);
            }
        });
    }

    private void checkpoint() {
        List.copyOf(changed).forEach(store);
        if (!positions.equals(checkpoint)) {
            checkpoint = Map.copyOf(positions);
            ByteWriter out = new ByteWriter();
            StateFields.writePositions(out, checkpoint);
            outbox.emit(new SessionEvent(SessionEvent.POSITIONS, "", out.toBytes()));
            List.copyOf(ahead).forEach(this::prune);
        }
    }

    private void prune(StoredSession session) {
        Map<PartitionId, Long> beyond = new HashMap<>();
        if (!keeping(session.state).isEmpty()) {
            session.state.positions().forEach((partition, offset) -> {
                if (offset > checkpoint.getOrDefault(partition, -1L)) {
                    beyond.put(partition, offset);
                }
            });
        }
        if (beyond.size() < session.state.positions().size()) {
            session.state = session.state.withPositions(Map.copyOf(beyond));
        }
        if (beyond.isEmpty()) {
            ahead.remove(session);
        } else {
            ahead.add(session);
        }
    }

    private void read(PartitionId partition, long end) {
        long from = positions.merge(partition, ports.log().origin(partition), Math::max);
        if (from < end && reading.add(partition)) {
            var unused = ports.log()
                    .read(partition, from)
                    .whenCompleteAsync((chunk, failure) -> onRead(partition, from, end, chunk), ports.thread());
        }
    }

    /** @param chunk null after a failure, which the next poll repeats */
    private void onRead(PartitionId partition, long from, long end, MessageLog.Chunk chunk) {
        reading.remove(partition);
        if (chunk == null || chunk.next() == Long.MAX_VALUE || positions.getOrDefault(partition, -1L) != from) {
            return;
        } else if (chunk.deleted()) {
            ports.missed(partition, from, chunk.next());
        }
        for (StoredMessage each : chunk.messages()) {
            if (each.message().qos() > 0) {
                filters.match(each.message().topic(), session -> matched(session, partition, each.offset()));
            }
        }
        positions.put(partition, chunk.next());
        read(partition, end);
    }

    private void matched(StoredSession session, PartitionId partition, long offset) {
        OffsetRanges known = session.backlog.get(partition);
        if (offset >= session.state.positions().getOrDefault(partition, 0L)
                && (known == null || offset >= known.end())) {
            note(session, partition, offset, offset + 1);
            changed.add(session);
        }
    }

    private static void note(StoredSession session, PartitionId partition, long from, long to) {
        if (session.backlog.isEmpty()) {
            session.backlog = new HashMap<>(2);
        }
        boolean haveRoom = OffsetRanges.haveRoom(session.backlog.values());
        session.backlog.computeIfAbsent(partition, none -> new OffsetRanges()).add(from, to, haveRoom);
    }

    private static List<Subscription> keeping(SessionState state) {
        return state.subscriptions().stream()
                .filter(Subscription::keepsMessages)
                .toList();
    }
}
