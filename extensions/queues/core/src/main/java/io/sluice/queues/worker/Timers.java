/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.queues.worker;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** The time and the threads of the queues. */
public interface Timers extends Executor {
    /** Never goes back. */
    long nowMs();

    /** Returns an action that cancels the task. */
    Runnable after(long ms, Runnable task);

    static Timers of(ActorSystem<?> system) {
        return new Timers() {
            @Override
            public long nowMs() {
                return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
            }

            @Override
            public Runnable after(long ms, Runnable task) {
                try {
                    return system.scheduler().scheduleOnce(Duration.ofMillis(ms), task, system.executionContext())
                            ::cancel;
                } catch (IllegalStateException stopped) {
                    return () -> {};
                }
            }

            @Override
            public void execute(Runnable task) {
                system.executionContext().execute(task);
            }
        };
    }
}
