/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static io.sluice.engine.supervisor.EngineState.RUNNING;
import static io.sluice.engine.supervisor.EngineState.STARTING;
import static io.sluice.engine.supervisor.EngineState.STOPPED;
import static io.sluice.engine.supervisor.EngineState.STOPPING;
import static io.sluice.engine.supervisor.EngineState.WAITING;

/**
 * Decides when an engine's process starts and ends. It has no clock, thread or process. The caller reports events, and
 * then calls {@link #advance}. Not thread-safe.
 *
 * <pre>
 *   STOPPED   -> STARTING   it is wanted: needed, or used a short time ago
 *   STARTING  -> RUNNING    the child is ready
 *   STARTING, RUNNING
 *             -> STOPPING   it is not wanted, is outdated, or does not answer
 *             -> WAITING    the child has ended by itself
 *   STOPPING  -> STOPPED    the child has ended as it was asked to
 *             -> WAITING    the child was killed because it did not answer
 *   WAITING   -> STOPPED    the delay is over, the program has changed, or it is not wanted
 * </pre>
 */
final class Supervision {
    static final long NEVER = Long.MAX_VALUE;

    /** What the state machine does to the process. Each launch is answered by one {@link #exited}. */
    interface Actions {
        void launch();

        void probe();

        void askToStop(String reason);

        void kill(String reason);
    }

    private final Timing timing;
    private final Actions actions;
    private EngineState state = STOPPED;
    private boolean needed;
    private boolean closed;
    private long idleAtMs = Long.MIN_VALUE;

    /** When the time for the current state is over. */
    private long deadlineMs = NEVER;

    private long probeAtMs = NEVER;
    private long healthyAtMs = NEVER;
    private long delayMs;
    private boolean unresponsive;

    Supervision(Timing timing, Actions actions) {
        this.timing = timing;
        this.actions = actions;
    }

    EngineState state() {
        return state;
    }

    boolean isClosed() {
        return closed;
    }

    /** In the state WAITING: when the next process starts. */
    long restartAtMs() {
        return deadlineMs;
    }

    void setNeeded(boolean isNeeded, long nowMs) {
        if (needed && !isNeeded) {
            used(nowMs);
        }
        needed = isNeeded;
    }

    void used(long nowMs) {
        idleAtMs = nowMs + timing.idleMs();
    }

    /** The node stops. No process starts afterwards. */
    void close() {
        closed = true;
    }

    void ready(long nowMs) {
        if (state == STARTING) {
            enter(RUNNING, nowMs + timing.silenceMs());
            probeAtMs = nowMs;
            healthyAtMs = nowMs + timing.healthyMs();
        }
    }

    void answeredProbe(long nowMs) {
        if (state == RUNNING) {
            deadlineMs = nowMs + timing.silenceMs();
            if (nowMs >= healthyAtMs) {
                delayMs = 0;
            }
        }
    }

    /** The program has changed. That may be the repair of a child that keeps crashing, so the delay ends. */
    void outdated(String reason, long nowMs) {
        if (state == RUNNING) {
            askToStop(reason, nowMs);
        } else if (state == WAITING) {
            delayMs = 0;
            enter(STOPPED, NEVER);
        }
    }

    /** Returns whether this was a failure, and not an end that was asked for. */
    boolean exited(long nowMs) {
        boolean failed = state != STOPPING || unresponsive;
        unresponsive = false;
        if (failed) {
            delayMs = Math.min(Math.max(2 * delayMs, timing.firstDelayMs()), timing.maxDelayMs());
            enter(WAITING, nowMs + delayMs);
        } else {
            enter(STOPPED, NEVER);
        }
        return failed;
    }

    /** Does what is due, and returns when to call it again. */
    long advance(long nowMs) {
        boolean wanted = !closed && (needed || nowMs < idleAtMs);
        if (state == WAITING && (!wanted || nowMs >= deadlineMs)) {
            enter(STOPPED, NEVER);
        }
        if (state == STOPPED && wanted) {
            enter(STARTING, nowMs + timing.startMs());
            actions.launch();
        } else if ((state == STARTING || state == RUNNING) && !wanted) {
            askToStop(closed ? "the node stops" : "it is no longer used", nowMs);
        } else if (nowMs >= deadlineMs) {
            kill();
        } else if (nowMs >= probeAtMs) {
            probeAtMs = nowMs + timing.probeMs();
            actions.probe();
        }
        return Math.min(Math.min(deadlineMs, probeAtMs), wanted && !needed ? idleAtMs : NEVER);
    }

    private void askToStop(String reason, long nowMs) {
        enter(STOPPING, nowMs + timing.stopMs());
        actions.askToStop(reason);
    }

    private void kill() {
        String reason = switch (state) {
            case STARTING -> "it was not ready within " + timing.startMs() / 1000 + " s";
            case RUNNING -> "it has not answered for " + timing.silenceMs() / 1000 + " s";
            default -> "it did not stop within " + timing.stopMs() / 1000 + " s";
        };
        unresponsive = state != STOPPING;
        enter(STOPPING, NEVER);
        actions.kill(reason);
    }

    private void enter(EngineState next, long untilMs) {
        state = next;
        deadlineMs = untilMs;
        probeAtMs = NEVER;
    }
}
