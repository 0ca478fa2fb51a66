/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.simulation;

import io.sluice.actors.coordinator.Answer;
import io.sluice.actors.coordinator.Effects;
import io.sluice.log.ErrorCode;
import io.sluice.mqtt.PartitionId;
import io.sluice.mqtt.feed.MessageLog;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.session.Client;
import io.sluice.mqtt.session.Owner;
import io.sluice.mqtt.session.SessionEvent;
import io.sluice.mqtt.session.SessionRequest;
import io.sluice.mqtt.session.SessionResponse;
import io.sluice.mqtt.session.SessionShard;
import io.sluice.mqtt.session.ShardPorts;
import io.sluice.mqtt.state.SessionState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Hosts the shard on some node. When it fails, any part of the uncommitted end of its log may be lost. */
final class SimulatedCoordinator {
    private final Simulation world;
    private final Scheduler time;
    private final List<SessionEvent> log = new ArrayList<>();
    private final Map<String, Owner> latestOwners = new HashMap<>();
    private int committed;

    /** Null during a failover. */
    private Term term;

    SimulatedCoordinator(Simulation world) {
        this.world = world;
        this.time = world.time;
        elect();
    }

    private void elect() {
        committed = log.size();
        Collection<SessionEvent> events = log;
        if (time.below(2) == 0) {
            Map<String, SessionEvent> compacted = new LinkedHashMap<>();
            for (SessionEvent event : log) {
                compacted.remove(event.type() + event.clientId());
                compacted.put(event.type() + event.clientId(), event);
            }
            events = compacted.values();
        }
        term = new Term(time.oneOf(world.nodes));
        time.note("coordinator", "loads at", term.host.process);
        events.forEach(term.shard::replay);
        term.shard.begin(time.nowMs);
        term.drain();
    }

    void onDeath(SimulatedNode node) {
        if (term != null && term.host.process.equals(node.process)) {
            fail();
        }
    }

    void fail() {
        if (term == null) {
            return;
        }
        Term old = term;
        term = null;
        int kept = committed + time.below(log.size() - committed + 1);
        time.note("coordinator", "fails and loses events:", log.size() - kept);
        log.subList(kept, log.size()).clear();
        old.shard.dispose(ErrorCode.NOT_COORDINATOR);
        old.waiting.addAll(old.shard.drain().answers());
        old.waiting.forEach(answer -> answer.fail(ErrorCode.NOT_COORDINATOR));
        time.after(time.below(500), this::elect);
    }

    void submit(SessionRequest request, Consumer<SessionResponse> reply) {
        if (term == null) {
            reply.accept(SessionResponse.Failed.PUT_OFF);
            return;
        }
        time.note("coordinator", "gets", request);
        term.shard.handle(
                withMistake(request),
                response -> {
                    time.note("coordinator", "answers", response);
                    if (response instanceof SessionResponse.Accepted accepted) {
                        onAccepted(request, accepted);
                    }
                    reply.accept(response);
                },
                time.nowMs);
        term.drain();
    }

    private void onAccepted(SessionRequest request, SessionResponse.Accepted accepted) {
        Owner owner = request instanceof SessionRequest.Connect connect
                ? connect.owner()
                : ((SessionRequest.Confirm) request).owner();
        Owner previous = latestOwners.put(((SessionRequest.OfClient) request).clientId(), owner);
        SimulatedConnection connection = world.connections.get(owner);
        Violation.unless(connection.accepted == null || owner.equals(previous), "takes the session back", connection);
        connection.accepted = accepted;
    }

    private SessionRequest withMistake(SessionRequest request) {
        if (request instanceof SessionRequest.Disconnect end
                && end.expirySeconds() == ModelClient.SHORT_EXPIRY_SECONDS) {
            long seconds = switch (world.mistake) {
                case ENDS_A_SESSION_EARLY -> end.withWill() ? end.expirySeconds() : 0;
                case KEEPS_AN_EXPIRED_SESSION -> 3;
                default -> end.expirySeconds();
            };
            return new SessionRequest.Disconnect(end.clientId(), end.owner(), end.state(), seconds, end.withWill());
        } else if (!(request instanceof SessionRequest.Save save)) {
            return request;
        } else if (world.mistake == Mistake.ACCEPTS_AN_OLD_CONNECTION) {
            return new SessionRequest.Save(
                    save.clientId(), latestOwners.get(save.clientId()), save.version(), save.state());
        } else if (world.mistake == Mistake.REPORTS_A_POSITION_BEYOND_AN_UNACKNOWLEDGED_MESSAGE) {
            SessionState state = save.state();
            var inFlight =
                    state.inFlight().stream().filter(each -> each.qos() == 2).toList();
            return new SessionRequest.Save(
                    save.clientId(),
                    save.owner(),
                    save.version(),
                    new SessionState(state.subscriptions(), state.positions(), inFlight, state.receipts()));
        }
        return request;
    }

    private final class Term implements ShardPorts {
        final SimulatedNode host;
        final SessionShard shard = new SessionShard(this, world.metrics, 100);
        final Queue<Answer> waiting = new ArrayDeque<>();
        private final Executor replication = time.link();
        private long wakeAtMs = Long.MAX_VALUE;

        Term(SimulatedNode host) {
            this.host = host;
        }

        private void run(Runnable task) {
            if (equals(term)) {
                shard.run(task, time.nowMs);
                drain();
            }
        }

        void drain() {
            Effects<SessionEvent> effects = shard.drain();
            int before = log.size();
            log.addAll(effects.events());
            for (Answer answer : effects.answers()) {
                if (answer.events() == Answer.AT_ONCE) {
                    answer.give();
                } else {
                    waiting.add(answer);
                    commit(before + answer.events(), () -> waiting.remove().give());
                }
            }
            if (!effects.events().isEmpty()) {
                commit(log.size(), () -> {});
            }
            long dueMs = Math.max(time.nowMs, shard.nextDeadlineMs());
            if (dueMs < wakeAtMs) {
                wakeAtMs = dueMs;
                time.after(
                        dueMs - time.nowMs,
                        () -> run(() -> {
                            wakeAtMs = wakeAtMs == dueMs ? Long.MAX_VALUE : wakeAtMs;
                            shard.advance(time.nowMs);
                        }));
            }
        }

        private void commit(int size, Runnable then) {
            replication.execute(() -> run(() -> {
                committed = size;
                then.run();
            }));
        }

        @Override
        public MessageLog log() {
            return host;
        }

        @Override
        public void needsLog() {}

        @Override
        public Executor thread() {
            return task -> time.after(0, () -> run(task));
        }

        @Override
        public boolean isAlive(Owner.NodeProcess process) {
            return host.isAlive(process);
        }

        @Override
        public void evict(Owner owner, int reasonCode) {
            SimulatedConnection connection = world.connections.get(owner);
            connection.onEnding();
            time.after(time.below(time.fault(30) ? Scheduler.SLOW_MS : 20), () -> connection.evict(reasonCode));
        }

        @Override
        public String topicOf(Message message) {
            return "mqtt";
        }

        @Override
        public void publishWill(Message will, Client client, String topic, long number, Consumer<Boolean> done) {
            host.write(
                    will,
                    "wills",
                    number,
                    world.mistake == Mistake.SENDS_CONNACK_BEFORE_THE_WILL,
                    reason -> thread().execute(() -> done.accept(!reason.isFailure())));
        }

        @Override
        public void missed(PartitionId partition, long fromOffset, long toOffset) {
            throw new IllegalStateException("no record was deleted");
        }
    }
}
