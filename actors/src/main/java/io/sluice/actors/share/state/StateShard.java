/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.state;

import io.sluice.actors.coordinator.Effects;
import io.sluice.actors.coordinator.Outbox;
import io.sluice.actors.coordinator.Shard;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.ShareMetrics;
import io.sluice.actors.share.core.DeliveryState;
import io.sluice.actors.share.core.StateRange;
import io.sluice.log.ErrorCode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * The share state in one partition of {@code __share_group_state}. The topic is not compacted, because updates build on each other. Instead the shard
 * periodically writes a snapshot of every state and then deletes the log before them.
 */
public final class StateShard implements Shard<StateEvent> {
    /** What the shard needs from the outside. */
    public interface Ports {
        long newIncarnation();

        boolean isMemoryFull();

        long highWatermark();

        void deleteRecords(long beforeOffset);

        /** Leads to a later call of {@link StateShard#topicDeleted} if the topic no longer exists. */
        void checkTopic(UUID topicId);

        /** Starts the share partition at its leader, unless it runs. Only a running one writes dead letters. */
        void startPartition(ShareKey key);
    }

    /** How often the share partitions with pending dead letters are started, in case their leader has changed. */
    static final int START_INTERVAL_MS = 2_000;

    private final Map<ShareKey, StoredState> states = new LinkedHashMap<>();

    /** The states that may have pending dead letters. */
    private final Set<ShareKey> archiving = new LinkedHashSet<>();

    private final Outbox<StateEvent> outbox = new Outbox<>();
    private final StateSettings settings;
    private final ShareMetrics metrics;
    private final Ports ports;

    /** The number of events since the log was last pruned. */
    private long events;

    private long pruneAtMs = Long.MAX_VALUE;
    private long startAtMs = Long.MAX_VALUE;

    public StateShard(StateSettings settings, ShareMetrics metrics, Ports ports) {
        this.settings = settings;
        this.metrics = metrics;
        this.ports = ports;
    }

    public void handle(StateRequest request, Consumer<StateResponse> reply, long nowMs) {
        long before = memoryOf(request.key());
        StateResponse response = decide(request, states.get(request.key()), nowMs);
        metrics.memoryBytes.add(memoryOf(request.key()) - before);
        outbox.answerWithProof(reply, response);
    }

    public void topicDeleted(UUID topicId) {
        for (ShareKey key : List.copyOf(states.keySet())) {
            if (key.topicId().equals(topicId)) {
                metrics.memoryBytes.add(-memoryOf(key));
                delete(key);
            }
        }
    }

    private StateResponse decide(StateRequest request, StoredState state, long nowMs) {
        if (request instanceof StateRequest.Initialize initialize) {
            return StateResponse.of(initialize(initialize, state, nowMs));
        } else if (request instanceof StateRequest.Delete delete) {
            if (state != null
                    && state.origin.stateEpoch() <= delete.stateEpoch()
                    && !delete.term().isBefore(state.origin.term())) {
                delete(delete.key());
            }
            return StateResponse.of(ErrorCode.NONE);
        } else if (state == null) {
            return StateResponse.of(ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
        } else if (request instanceof StateRequest.Write write) {
            return StateResponse.of(write(write, state, nowMs));
        } else if (request instanceof StateRequest.Read read) {
            return read(read, state, nowMs);
        }
        return found(state, ((StateRequest.Summarize) request).logStartOffset(), List.of());
    }

    private ErrorCode initialize(StateRequest.Initialize request, StoredState known, long nowMs) {
        if (known != null && isLate(request, known.origin)) {
            return ErrorCode.FENCED_STATE_EPOCH;
        } else if (known != null && known.origin.stateEpoch() == request.stateEpoch()) {
            return ErrorCode.NONE;
        }
        if (known == null && ports.isMemoryFull()) {
            metrics.refusedForMemory.increment();
            return ErrorCode.COORDINATOR_NOT_AVAILABLE;
        }
        StoredState state = new StoredState(
                request.key(),
                new StateEvent.Origin(request.term(), request.stateEpoch(), ports.newIncarnation(), nowMs));
        state.progress.merge(request.startOffset(), List.of());
        states.put(request.key(), state);
        emit(state.snapshot(nowMs));
        return ErrorCode.NONE;
    }

    /** A higher epoch from an earlier term is what a deleted group of the same name has left behind. */
    private static boolean isLate(StateRequest.Initialize request, StateEvent.Origin known) {
        return request.term().equals(known.term())
                ? request.stateEpoch() < known.stateEpoch()
                : request.term().isBefore(known.term());
    }

    private StateResponse read(StateRequest.Read request, StoredState state, long nowMs) {
        if (request.leaderEpoch() < state.leaderEpoch()) {
            return StateResponse.of(ErrorCode.FENCED_LEADER_EPOCH);
        }
        boolean unread = state.progress.startOffset() < 0;
        if (unread || request.leaderEpoch() > state.leaderEpoch()) {
            change(state, request.leaderEpoch(), unread ? request.initialOffset() : -1, List.of(), nowMs);
        }
        return found(state, 0, state.progress.ranges(request.fromOffset(), StateRange.MAX_PER_MESSAGE));
    }

    private ErrorCode write(StateRequest.Write request, StoredState state, long nowMs) {
        if (request.incarnation() != state.origin.incarnation()) {
            return ErrorCode.FENCED_STATE_EPOCH;
        } else if (request.leaderEpoch() < state.leaderEpoch()) {
            return ErrorCode.FENCED_LEADER_EPOCH;
        } else if (!request.ranges().isEmpty()) {
            change(state, request.leaderEpoch(), -1, request.ranges(), nowMs);
            if (request.ranges().stream().anyMatch(range -> range.state() == DeliveryState.ARCHIVING)) {
                archiving.add(request.key());
                startAtMs = Math.min(startAtMs, nowMs + START_INTERVAL_MS);
            }
        }
        return ErrorCode.NONE;
    }

    private static StateResponse found(StoredState state, long logStartOffset, List<StateRange> ranges) {
        return new StateResponse(
                ErrorCode.NONE,
                state.origin.incarnation(),
                state.progress.summary(logStartOffset),
                ranges,
                state.progress.lastDueMs());
    }

    private void change(StoredState state, int leaderEpoch, long startOffset, List<StateRange> ranges, long nowMs) {
        state.merge(leaderEpoch, startOffset, ranges);
        emit(state.needsSnapshot(settings.updatesPerSnapshot()) ? state.snapshot(nowMs) : state.update(ranges));
    }

    private void delete(ShareKey key) {
        states.remove(key);
        emit(new StateEvent.Deleted(key));
    }

    private void emit(StateEvent event) {
        events++;
        outbox.emit(event);
    }

    private long memoryOf(ShareKey key) {
        StoredState state = states.get(key);
        return state == null ? 0 : state.memoryBytes();
    }

    @Override
    public void replay(StateEvent event) {
        events++;
        if (event instanceof StateEvent.Snapshot snapshot) {
            StoredState state = new StoredState(event.key(), snapshot.origin());
            state.replay(snapshot.content());
            states.put(event.key(), state);
        } else if (!(event instanceof StateEvent.Update update)) {
            states.remove(event.key());
        } else if (states.containsKey(event.key())) {
            // If the snapshot before an update was pruned, a newer one follows.
            states.get(event.key()).replay(update.content());
        }
    }

    @Override
    public void begin(long nowMs) {
        states.values().forEach(state -> metrics.memoryBytes.add(state.memoryBytes()));
        pruneAtMs = nowMs + settings.pruneIntervalMs();
        archiving.addAll(states.keySet());
        startPartitions(nowMs);
    }

    @Override
    public long nextDeadlineMs() {
        return Math.min(pruneAtMs, startAtMs);
    }

    @Override
    public void advance(long nowMs) {
        if (nowMs >= startAtMs) {
            startPartitions(nowMs);
        }
        if (nowMs < pruneAtMs) {
            return;
        }
        pruneAtMs = nowMs + settings.pruneIntervalMs();
        states.keySet().stream().map(ShareKey::topicId).distinct().forEach(ports::checkTopic);
        if (events > states.size()) {
            events = 0;
            outbox.whenCommitted(() -> prune(nowMs));
        }
    }

    private void startPartitions(long nowMs) {
        archiving.removeIf(
                key -> !states.containsKey(key) || !states.get(key).progress.hasDeadLetters());
        archiving.forEach(ports::startPartition);
        startAtMs = archiving.isEmpty() ? Long.MAX_VALUE : nowMs + START_INTERVAL_MS;
    }

    private void prune(long nowMs) {
        long obsoleteBefore = ports.highWatermark();
        states.values().forEach(state -> emit(state.snapshot(nowMs)));
        outbox.whenCommitted(() -> ports.deleteRecords(obsoleteBefore));
    }

    @Override
    public Effects<StateEvent> drain() {
        return outbox.drain();
    }

    @Override
    public void dispose(ErrorCode error) {
        states.values().forEach(state -> metrics.memoryBytes.add(-state.memoryBytes()));
    }
}
