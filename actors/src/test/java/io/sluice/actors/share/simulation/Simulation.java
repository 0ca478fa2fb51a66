/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share.simulation;

import io.sluice.actors.coordinator.Answer;
import io.sluice.actors.share.Backoff;
import io.sluice.actors.share.CoordinatorTerm;
import io.sluice.actors.share.ShareConfig;
import io.sluice.actors.share.ShareKey;
import io.sluice.actors.share.state.MemoryStateLog;
import io.sluice.actors.share.state.StateRequest;
import io.sluice.actors.share.state.StateResponse;
import io.sluice.actors.simulation.Violation;
import io.sluice.log.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.function.BiConsumer;

/**
 * One share partition with its stored state. The network delays, repeats and drops messages, leaders and the coordinator crash, deposed leaders keep working,
 * and the group is reset or recreated. Then the faults end, and every record must be finished.
 */
final class Simulation {
    static final ShareKey KEY = new ShareKey("workers", new UUID(1, 1), 0);
    static final ShareConfig CONFIG =
            new ShareConfig(600, 4, 10, true, false, "earliest", true, false, new Backoff(40, 100));
    static final int RECORDS = 40;

    private static final int STEPS_WITH_FAULTS = 1_000;
    private static final int MAX_STEPS = 50_000;

    final Random random;
    final Mistake mistake;
    long nowMs;
    private final List<String> trace;
    private final MemoryStateLog state;
    private final List<Runnable> network = new ArrayList<>();
    private final List<Leader> leaders = new ArrayList<>();
    private Leader newest;
    private Oracle oracle;
    private int leaderEpoch;
    private int stateEpoch;

    Simulation(long seed, Mistake mistake, List<String> trace) {
        this.random = new Random(seed);
        this.mistake = mistake;
        this.trace = trace;
        this.state = new MemoryStateLog(mistake == Mistake.NO_INCARNATION ? () -> 0 : random::nextLong);
    }

    void run() {
        initialize();
        startLeader();
        for (int step = 0; step < STEPS_WITH_FAULTS; step++) {
            fault();
            step();
        }
        // A real leader that has nothing to write notices a reset through its periodic check.
        newest.stop();
        for (int step = 0; startOffset() < RECORDS; step++) {
            Violation.unless(step < MAX_STEPS, "the partition is stuck");
            step();
        }
    }

    void note(String line) {
        if (trace != null) {
            trace.add(nowMs + " " + line);
        }
    }

    /** @param reply also receives the oracle of the group as it was when the request arrived */
    void ask(StateRequest request, BiConsumer<StateResponse, Oracle> reply) {
        network.add(() -> {
            Oracle life = oracle;
            if (trace != null) {
                note("the coordinator receives " + request);
            }
            state.shard().handle(request, response -> network.add(() -> reply.accept(response, life)), nowMs);
        });
    }

    private void step() {
        nowMs += random.nextInt(10);
        if (newest.isStopped()) {
            startLeader();
        }
        leaders.removeIf(Leader::isStopped);
        Leader leader = leaders.get(random.nextInt(leaders.size()));
        int choice = random.nextInt(40);
        if (choice == 0) {
            leader.timeOut();
        } else if (choice < 8) {
            state.shard().advance(nowMs);
            state.commit();
        } else if (choice < 20 && !network.isEmpty()) {
            network.remove(random.nextInt(network.size())).run();
        } else {
            leader.step();
        }
    }

    private void fault() {
        int choice = random.nextInt(500);
        if (choice == 0) {
            startOffset();
            initialize();
        } else if (choice < 4) {
            leaderEpoch++;
            startLeader();
        } else if (choice < 7) {
            leaders.get(random.nextInt(leaders.size())).stop();
        } else if (choice < 10) {
            note("the coordinator crashes");
            List<Answer> waiting = state.crash(random.nextInt(3), nowMs);
            waiting.forEach(
                    mistake == Mistake.ANSWER_BEFORE_COMMIT
                            ? Answer::give
                            : answer -> answer.fail(ErrorCode.NOT_COORDINATOR));
        } else if (choice < 15) {
            network.add(() -> state.shard()
                    .handle(
                            new StateRequest.Initialize(
                                    KEY, CoordinatorTerm.UNKNOWN, 1 + random.nextInt(stateEpoch), 0),
                            response -> {},
                            nowMs));
        } else if (choice < 30 && !network.isEmpty()) {
            network.remove(random.nextInt(network.size()));
        } else if (choice < 50 && !network.isEmpty()) {
            network.add(network.get(random.nextInt(network.size())));
        }
    }

    private void initialize() {
        if (random.nextBoolean()) {
            state.call(new StateRequest.Delete(KEY, CoordinatorTerm.UNKNOWN, stateEpoch));
            stateEpoch = 0;
        }
        state.call(new StateRequest.Initialize(KEY, CoordinatorTerm.UNKNOWN, ++stateEpoch, 0));
        note("the group starts from offset 0 with state epoch " + stateEpoch);
        oracle = new Oracle();
    }

    private void startLeader() {
        note("a leader starts in epoch " + leaderEpoch);
        newest = new Leader(this, leaderEpoch);
        leaders.add(newest);
    }

    /** Also checks that everything below it was handled. */
    private long startOffset() {
        long offset = state.call(new StateRequest.Summarize(KEY, 0)).summary().startOffset();
        oracle.finished(offset);
        return offset;
    }
}
