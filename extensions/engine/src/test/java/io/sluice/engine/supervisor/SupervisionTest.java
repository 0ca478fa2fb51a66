/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import static io.sluice.engine.supervisor.EngineState.RUNNING;
import static io.sluice.engine.supervisor.EngineState.STARTING;
import static io.sluice.engine.supervisor.EngineState.STOPPED;
import static io.sluice.engine.supervisor.EngineState.STOPPING;
import static io.sluice.engine.supervisor.EngineState.WAITING;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class SupervisionTest {
    private static final long MINUTE = 60_000;
    private static final Timing TIMING = Timing.standard(10 * MINUTE);

    private final Rig rig = new Rig();

    /** A state machine with a clock and a pretended process. It fails if an action does not fit that process. */
    private static final class Rig implements Supervision.Actions {
        final Supervision machine = new Supervision(TIMING, this);
        final List<String> actions = new ArrayList<>();
        long nowMs;
        long wakeAtMs = Supervision.NEVER;
        boolean alive;
        boolean answers = true;

        @Override
        public void launch() {
            assertThat(alive).as("a second process").isFalse();
            assertThat(machine.isClosed()).as("a start after the node's stop").isFalse();
            alive = true;
            actions.add("launch");
        }

        @Override
        public void probe() {
            assertThat(alive).isTrue();
            if (answers) {
                machine.answeredProbe(nowMs);
            }
        }

        @Override
        public void askToStop(String reason) {
            assertThat(alive).isTrue();
            actions.add("stop: " + reason);
        }

        @Override
        public void kill(String reason) {
            assertThat(alive).isTrue();
            actions.add("kill: " + reason);
        }

        void after(Runnable event) {
            event.run();
            wakeAtMs = machine.advance(nowMs);
            assertThat(wakeAtMs).as("the next deadline").isGreaterThan(nowMs);
        }

        /** Only the deadlines that the machine has named wake it. */
        void pass(long ms) {
            long untilMs = nowMs + ms;
            while (wakeAtMs <= untilMs) {
                after(() -> nowMs = wakeAtMs);
            }
            nowMs = untilMs;
        }

        void need(boolean needed) {
            after(() -> machine.setNeeded(needed, nowMs));
        }

        void ready() {
            after(() -> machine.ready(nowMs));
        }

        void exit() {
            alive = false;
            after(() -> machine.exited(nowMs));
        }

        void run() {
            need(true);
            ready();
        }

        long crashAndWait() {
            exit();
            long delayMs = machine.restartAtMs() - nowMs;
            pass(delayMs);
            ready();
            return delayMs;
        }
    }

    @Example
    void anEngineThatNobodyNeedsHasNoProcessAndNoTimer() {
        rig.need(false);

        assertThat(rig.actions).isEmpty();
        assertThat(rig.wakeAtMs).isEqualTo(Supervision.NEVER);
    }

    @Example
    void aRequestKeepsItRunningForTheIdleTime() {
        rig.after(() -> rig.machine.used(rig.nowMs));
        rig.ready();
        rig.pass(10 * MINUTE - 1);
        assertThat(rig.machine.state()).isEqualTo(RUNNING);

        rig.pass(1);

        assertThat(rig.actions).containsExactly("launch", "stop: it is no longer used");
    }

    @Example
    void theIdleTimeBeginsWhenTheNeedEnds() {
        rig.run();
        rig.pass(60 * MINUTE);

        rig.need(false);

        rig.pass(10 * MINUTE - 1);
        assertThat(rig.machine.state()).isEqualTo(RUNNING);
        rig.pass(1);
        assertThat(rig.machine.state()).isEqualTo(STOPPING);
    }

    @Example
    void theDelayDoublesUpToAMinuteAndIsResetAfterTenHealthyMinutes() {
        rig.run();
        List<Long> seconds = new ArrayList<>();

        for (long healthy : List.of(0L, 0L, 0L, 0L, 0L, 0L, 0L, 9 * MINUTE, 10 * MINUTE)) {
            rig.pass(healthy);
            seconds.add(rig.crashAndWait() / 1000);
        }

        assertThat(seconds).containsExactly(1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L, 1L);
    }

    @Example
    void aSilentChildIsKilledAndStartedAgainAfterADelay() {
        rig.run();
        rig.answers = false;

        rig.pass(MINUTE);

        assertThat(rig.actions).containsExactly("launch", "kill: it has not answered for 60 s");
        rig.exit();
        assertThat(rig.machine.state()).isEqualTo(WAITING);
    }

    @Example
    void aChildThatNeverGetsReadyIsKilled() {
        rig.need(true);

        rig.pass(3 * MINUTE);

        assertThat(rig.actions).containsExactly("launch", "kill: it was not ready within 180 s");
    }

    @Example
    void aChildThatIgnoresTheStopIsKilledAndNotReplaced() {
        rig.run();

        rig.after(rig.machine::close);

        rig.pass(15_000);
        rig.exit();
        assertThat(rig.actions).containsExactly("launch", "stop: the node stops", "kill: it did not stop within 15 s");
        assertThat(rig.machine.state()).isEqualTo(STOPPED);
    }

    @Example
    void anOutdatedChildIsReplacedWithoutADelay() {
        rig.run();

        rig.after(() -> rig.machine.outdated("new plugins", rig.nowMs));

        rig.exit();
        assertThat(rig.actions).containsExactly("launch", "stop: new plugins", "launch");
    }

    @Example
    void aChangeOfTheProgramEndsTheDelayAfterACrash() {
        rig.run();
        rig.exit();

        rig.after(() -> rig.machine.outdated("new plugins", rig.nowMs));

        assertThat(rig.machine.state()).isEqualTo(STARTING);
    }

    /** After any history, a needed engine comes up within the longest delay, and a closed one ends. */
    @Property(tries = 200)
    void noHistoryLeavesTwoProcessesOrAStuckEngine(@ForAll long seed) {
        Random random = new Random(seed);
        Rig one = new Rig();
        for (int step = 0; step < 60; step++) {
            switch (random.nextInt(8)) {
                case 0 -> one.need(random.nextBoolean());
                case 1 -> one.after(() -> one.machine.used(one.nowMs));
                case 2 -> one.after(() -> one.machine.outdated("changed", one.nowMs));
                case 3 -> one.answers = random.nextBoolean();
                case 4 -> one.ready();
                case 5 -> exitIfAlive(one);
                default -> one.pass(random.nextLong(random.nextInt(4) == 0 ? 11 * MINUTE : 3_000));
            }
            assertThat(one.alive).isEqualTo(one.machine.state() != STOPPED && one.machine.state() != WAITING);
        }

        one.answers = true;
        one.need(true);
        exitIfAlive(one);
        one.pass(MINUTE);
        one.ready();
        assertThat(one.machine.state()).isEqualTo(RUNNING);
        one.after(one.machine::close);
        one.exit();
        assertThat(one.machine.state()).isEqualTo(STOPPED);
        assertThat(one.wakeAtMs).isEqualTo(Supervision.NEVER);
    }

    private static void exitIfAlive(Rig one) {
        if (one.alive) {
            one.exit();
        }
    }
}
