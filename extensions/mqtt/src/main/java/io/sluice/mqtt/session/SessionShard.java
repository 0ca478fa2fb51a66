/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.session;

import io.sluice.actors.coordinator.Deadlines;
import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.coordinator.Outbox;
import io.sluice.actors.coordinator.Shard;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.log.ErrorCode;
import io.sluice.log.format.ByteReader;
import io.sluice.log.format.ByteWriter;
import io.sluice.log.format.MetadataFormatException;
import io.sluice.mqtt.MqttMetrics;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.message.Reason;
import io.sluice.mqtt.state.OffsetRanges;
import io.sluice.mqtt.state.SessionState;
import io.sluice.node.retention.Need;
import io.sluice.security.identity.UserText;
import io.sluice.settings.value.Principal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The sessions of one partition of {@code __mqtt_sessions}, without clock, thread or disk.
 *
 * <pre>
 *               Connect                  Disconnect, a lost node, or a second after a successor has come
 *   (none) ------------> connected -----------------------------------------------------------------> offline
 *                            ^                                                                           |
 *                            +------------- Connect, once a will that is due has been published ---------+
 *   offline ---> (none) when it has expired, and its will has been published
 * </pre>
 */
public final class SessionShard implements Shard<SessionEvent> {
    /** How long a successor waits for the final state of the previous connection. */
    private static final long TAKEOVER_MS = 1_000;

    private static final long PROCESS_CHECK_MS = 1_000;
    private static final Logger LOG = LoggerFactory.getLogger(SessionShard.class);
    private static final SessionResponse NOT_OWNER = new SessionResponse.Refused(
            new Reason(Reason.SESSION_TAKEN_OVER, "Another connection has taken over the session."));

    private final ShardPorts ports;
    private final MqttMetrics metrics;
    private final int sessionsMax;
    private final Outbox<SessionEvent> outbox = new Outbox<>();
    private final Deadlines deadlines = new Deadlines();
    private final TreeMap<String, StoredSession> sessions = new TreeMap<>();
    private final Map<Owner.NodeProcess, Integer> connections = new HashMap<>();
    private final Deadlines.Timer processCheck = deadlines.timer(now -> checkProcesses());
    private final BacklogIndex index;
    private final WillQueue wills;
    private Set<Owner.NodeProcess> missing = Set.of();
    private long nextWill;

    /** The time of the latest input. */
    private long nowMs;

    /** @param sessionsMax this shard's part of {@code sluice.mqtt.sessions.max} */
    public SessionShard(ShardPorts ports, MqttMetrics metrics, int sessionsMax) {
        this.ports = ports;
        this.metrics = metrics;
        this.sessionsMax = sessionsMax;
        this.index = new BacklogIndex(ports, outbox, this::store);
        this.wills = new WillQueue(ports, this::onWillPublished);
    }

    /** The first messages that sessions wait for. Those that the index has not read yet may be theirs too. */
    List<Need> needs(Set<ReplicaKey> partitions) {
        Stream<Need> unread = sessions.isEmpty() ? Stream.empty() : index.unread();
        Stream<Need> all = Stream.concat(unread, sessions.values().stream().flatMap(StoredSession::needs));
        return List.copyOf(Need.lowest(all.filter(need -> partitions.contains(need.partition())))
                .values());
    }

    /** For each partition, the first offset that waits for an offline session. */
    Map<PartitionId, Long> firstWaiting() {
        Map<PartitionId, Long> first = new HashMap<>();
        offline()
                .forEach(session -> session.backlog.forEach(
                        (partition, ranges) -> first.merge(partition, ranges.first(), Math::min)));
        return first;
    }

    /** A session that is connected finds that out by itself. */
    void deletedBefore(PartitionId partition, long logStart) {
        offline().forEach(session -> {
            OffsetRanges ranges = session.backlog.get(partition);
            if (ranges != null && ranges.first() < logStart) {
                metrics.missed(session.clientId, partition, ranges.first(), ranges.countBefore(logStart));
                index.dropBefore(session, partition, logStart);
            }
        });
    }

    private Stream<StoredSession> offline() {
        return sessions.values().stream().filter(session -> session.owner == null);
    }

    @Override
    public void replay(SessionEvent event) {
        try {
            if (event.value() == null) {
                sessions.remove(event.clientId());
            } else if (event.type() == SessionEvent.SESSION) {
                sessions.put(event.clientId(), SessionFields.decode(event.clientId(), event.value()));
            } else if (event.type() == SessionEvent.POSITIONS) {
                index.replay(event.value());
            } else {
                nextWill = ByteReader.readAll(event.value(), ByteReader::i64);
            }
        } catch (MetadataFormatException | IllegalArgumentException malformed) {
            LOG.error(
                    "Skipping a malformed record of the MQTT session {}: {}",
                    UserText.quoted(event.clientId()),
                    malformed.getMessage());
        }
    }

    @Override
    public void begin(long now) {
        nowMs = now;
        metrics.sessions.add(sessions.size());
        List<StoredSession> all = List.copyOf(sessions.values());
        all.forEach(index::loaded);
        all.stream()
                .filter(session -> session.dueWill != null)
                .sorted(Comparator.comparingLong(session -> session.dueWill.number()))
                .forEach(wills::add);
        for (StoredSession session : all) {
            if (session.owner == null) {
                settle(session, false);
            } else {
                count(session.owner, 1);
            }
        }
    }

    /** Runs a task from {@link ShardPorts#thread}. */
    public void run(Runnable task, long now) {
        nowMs = now;
        task.run();
    }

    /** Answers any request but those for the node of a connection, once. */
    public void handle(SessionRequest request, Consumer<SessionResponse> reply, long now) {
        nowMs = now;
        if (request instanceof SessionRequest.Save save) {
            outbox.answerWithProof(reply, save(save));
        } else if (request instanceof SessionRequest.Connect connect) {
            connect(connect, reply);
        } else if (request instanceof SessionRequest.Confirm confirm) {
            confirm(confirm, reply);
        } else if (request instanceof SessionRequest.Disconnect disconnect) {
            disconnect(disconnect);
            outbox.answerWithProof(reply, SessionResponse.Done.INSTANCE);
        } else if (request instanceof SessionRequest.Remove remove) {
            outbox.answerWithProof(reply, remove(sessions.get(remove.clientId())));
        } else if (request instanceof SessionRequest.StoredFilters(String clientId)) {
            StoredSession session = sessions.get(clientId);
            outbox.answerWithProof(
                    reply,
                    session == null
                            ? SessionResponse.Done.INSTANCE
                            : new SessionResponse.Listed(Clients.Filters.of(session.state.subscriptions())));
        } else {
            outbox.answerWithProof(reply, describe((SessionRequest.Describe) request));
        }
    }

    private void connect(SessionRequest.Connect request, Consumer<SessionResponse> reply) {
        StoredSession session = sessions.get(request.clientId());
        Principal user = request.client().login().principal();
        if (session == null && sessions.size() >= sessionsMax) {
            metrics.reached(MqttMetrics.Limit.SESSIONS);
            refuse(reply, Reason.QUOTA_EXCEEDED, "The cluster has reached sluice.mqtt.sessions.max.");
        } else if (session == null) {
            session = new StoredSession(request.clientId());
            sessions.put(request.clientId(), session);
            metrics.sessions.increment();
            accept(session, new StoredSession.Successor(request, reply), false);
        } else if (request.owner().equals(session.owner)) {
            outbox.answerWithProof(reply, accepted(session));
        } else if (!user.equals(session.client.login().principal())
                && !session.isOfflineFor(session.expirySeconds, nowMs)) {
            refuse(reply, Reason.NOT_AUTHORIZED, "Another user has a session with this client id.");
        } else {
            if (session.owner != null && session.successor == null) {
                ports.evict(session.owner, Reason.SESSION_TAKEN_OVER);
                setTimer(session, nowMs + TAKEOVER_MS);
            }
            dismissSuccessor(session);
            session.successor = new StoredSession.Successor(request, reply);
            settle(session, false);
        }
    }

    private void confirm(SessionRequest.Confirm request, Consumer<SessionResponse> reply) {
        StoredSession session = sessions.get(request.clientId());
        if (session != null && request.owner().equals(session.owner)) {
            outbox.answerWithProof(reply, accepted(session));
        } else if (session != null && session.isSuccessor(request.owner())) {
            outbox.answerNow(session.successor.reply(), new SessionResponse.Failed(ErrorCode.REQUEST_TIMED_OUT));
            session.successor = new StoredSession.Successor(session.successor.request(), reply);
        } else {
            refuse(reply, Reason.SERVER_UNAVAILABLE, "The coordinator of the session did not answer. Try again.");
        }
    }

    private void refuse(Consumer<SessionResponse> reply, int code, String text) {
        outbox.answerWithProof(reply, new SessionResponse.Refused(new Reason(code, text)));
    }

    private void dismissSuccessor(StoredSession session) {
        if (session.successor != null) {
            outbox.answerNow(
                    session.successor.reply(),
                    new SessionResponse.Refused(
                            new Reason(Reason.SERVER_BUSY, "Another connection has asked for this client id.")));
            session.successor = null;
        }
    }

    private void accept(StoredSession session, StoredSession.Successor successor, boolean resumed) {
        SessionRequest.Connect request = successor.request();
        if (!resumed) {
            index.update(session, SessionState.EMPTY);
        }
        cancelTimer(session);
        session.successor = null;
        session.client = request.client();
        session.owner = request.owner();
        session.sinceMs = nowMs;
        session.expirySeconds = request.expirySeconds();
        session.resumed = resumed;
        session.version = 0;
        session.will = request.will();
        count(session.owner, 1);
        store(session);
        outbox.answer(successor.reply(), accepted(session));
    }

    private SessionResponse accepted(StoredSession session) {
        return new SessionResponse.Accepted(session.resumed, index.resumption(session));
    }

    private SessionResponse save(SessionRequest.Save request) {
        StoredSession session = sessions.get(request.clientId());
        if (session == null || !request.owner().equals(session.owner)) {
            return NOT_OWNER;
        } else if (request.version() > session.version) {
            session.version = request.version();
            index.update(session, request.state());
            store(session);
        }
        return SessionResponse.Done.INSTANCE;
    }

    private void disconnect(SessionRequest.Disconnect request) {
        StoredSession session = sessions.get(request.clientId());
        if (session != null && request.owner().equals(session.owner)) {
            if (request.state() != null) {
                index.update(session, request.state());
            }
            session.expirySeconds = request.expirySeconds();
            session.will = request.withWill() ? session.will : null;
            goOffline(session);
        } else if (session != null && session.isSuccessor(request.owner())) {
            dismissSuccessor(session);
        }
    }

    private SessionResponse remove(StoredSession session) {
        if (session == null) {
            return new SessionResponse.Refused(Reason.of(Reason.CLIENT_IDENTIFIER_NOT_VALID));
        }
        session.expirySeconds = 0;
        if (session.owner == null) {
            settle(session, true);
        } else {
            ports.evict(session.owner, Reason.ADMINISTRATIVE_ACTION);
            goOffline(session);
        }
        return SessionResponse.Done.INSTANCE;
    }

    private SessionResponse describe(SessionRequest.Describe request) {
        boolean fromPrefix = request.prefix().compareTo(request.after()) > 0;
        String search = request.search().toLowerCase(Locale.ROOT);
        List<ClientSummary> found = new ArrayList<>();
        boolean more = false;
        for (StoredSession session : sessions.tailMap(fromPrefix ? request.prefix() : request.after(), fromPrefix)
                .values()) {
            boolean matches = session.clientId.startsWith(request.prefix());
            if (matches && !session.clientId.toLowerCase(Locale.ROOT).contains(search)) {
                continue;
            } else if (!matches || found.size() == request.limit()) {
                more = matches;
                break;
            }
            found.add(session.summary());
        }
        long connected =
                connections.values().stream().mapToLong(Integer::longValue).sum();
        return new SessionResponse.Described(new Clients.Page(found, sessions.size(), connected, more));
    }

    private void goOffline(StoredSession session) {
        count(session.owner, -1);
        session.owner = null;
        session.sinceMs = nowMs;
        settle(session, true);
    }

    /**
     * Does what is due for a session without a connection.
     *
     * @param changed whether its record is outdated
     */
    private void settle(StoredSession session, boolean changed) {
        if (session.owner != null) {
            return;
        }
        boolean ended = session.isOfflineFor(session.expirySeconds, nowMs)
                || (session.successor != null && session.successor.request().cleanStart());
        if (session.dueWill == null
                && session.will != null
                && (ended || session.isOfflineFor(session.will.delaySeconds(), nowMs))) {
            makeWillDue(session);
        } else if (session.dueWill == null && session.successor != null) {
            accept(session, session.successor, !ended);
        } else if (session.dueWill == null && ended) {
            if (session.expirySeconds > 0 && session.hasWaiting()) {
                metrics.log.warn(
                        "session expired",
                        () -> "The session of the MQTT client " + UserText.quoted(session.clientId)
                                + " has expired after " + session.expirySeconds
                                + " s, and its waiting messages with it");
            }
            delete(session);
        } else {
            if (changed) {
                store(session);
            }
            if (session.dueWill == null) {
                long delay = session.will == null ? Long.MAX_VALUE : session.will.delaySeconds();
                setTimer(session, session.sinceMs + 1000 * Math.min(delay, session.expirySeconds));
            }
        }
    }

    private void makeWillDue(StoredSession session) {
        session.dueWill = new StoredSession.DueWill(ports.topicOf(session.will.message()), nextWill++);
        outbox.emit(new SessionEvent(
                SessionEvent.NEXT_WILL, "", new ByteWriter().i64(nextWill).toBytes()));
        store(session);
        outbox.whenCommitted(() -> wills.add(session));
    }

    private void onWillPublished(StoredSession session) {
        session.will = null;
        session.dueWill = null;
        settle(session, true);
    }

    private void store(StoredSession session) {
        index.stored(session);
        outbox.emit(new SessionEvent(SessionEvent.SESSION, session.clientId, SessionFields.encode(session)));
    }

    private void delete(StoredSession session) {
        cancelTimer(session);
        index.update(session, SessionState.EMPTY);
        index.stored(session);
        sessions.remove(session.clientId);
        metrics.sessions.decrement();
        outbox.emit(new SessionEvent(SessionEvent.SESSION, session.clientId, null));
    }

    /** The timer of a connected session ends a takeover. */
    private void setTimer(StoredSession session, long atMs) {
        if (session.timer == null) {
            session.timer = deadlines.timer(now -> {
                if (session.owner == null) {
                    settle(session, false);
                } else {
                    goOffline(session);
                }
            });
        }
        deadlines.set(session.timer, atMs);
    }

    private void cancelTimer(StoredSession session) {
        if (session.timer != null) {
            deadlines.cancel(session.timer);
            session.timer = null;
        }
    }

    private void count(Owner owner, int change) {
        connections.merge(owner.process(), change, (count, more) -> count + more == 0 ? null : count + more);
        if (!processCheck.isSet()) {
            deadlines.set(processCheck, nowMs + PROCESS_CHECK_MS);
        }
    }

    /** A process must be missing twice, because this node may hear of a new member after its first request. */
    private void checkProcesses() {
        Set<Owner.NodeProcess> dead = new HashSet<>(missing);
        missing = connections.keySet().stream()
                .filter(process -> !ports.isAlive(process))
                .collect(Collectors.toSet());
        dead.retainAll(missing);
        if (!dead.isEmpty()) {
            for (StoredSession session : List.copyOf(sessions.values())) {
                if (session.owner != null && dead.contains(session.owner.process())) {
                    goOffline(session);
                }
            }
        }
        if (!connections.isEmpty()) {
            deadlines.set(processCheck, nowMs + PROCESS_CHECK_MS);
        }
    }

    @Override
    public long nextDeadlineMs() {
        return Math.min(deadlines.nextMs(), Math.min(index.nextDeadlineMs(), wills.nextDeadlineMs()));
    }

    @Override
    public void advance(long now) {
        nowMs = now;
        deadlines.advance(now);
        index.advance(now);
        wills.advance(now);
    }

    @Override
    public Effects<SessionEvent> drain() {
        return outbox.drain();
    }

    @Override
    public void dispose(ErrorCode error) {
        metrics.sessions.add(-sessions.size());
        for (StoredSession session : sessions.values()) {
            if (session.successor != null) {
                outbox.answerNow(session.successor.reply(), new SessionResponse.Failed(error));
            }
        }
    }
}
