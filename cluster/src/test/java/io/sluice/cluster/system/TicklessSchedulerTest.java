/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import akka.actor.Cancellable;
import akka.actor.Scheduler;
import akka.actor.SchedulerException;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.ExecutionContext;
import scala.runtime.BoxedUnit;

class TicklessSchedulerTest {
    private static final Duration SOON = Duration.ofMillis(5);
    private static final Duration NEVER = Duration.ofDays(1);

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final ExecutionContext executor = ExecutionContext.fromExecutor(Runnable::run, failure -> {
        failures.add(failure);
        return BoxedUnit.UNIT;
    });
    private final TicklessScheduler scheduler =
            new TicklessScheduler(ConfigFactory.parseString("akka.scheduler.tick-duration = 2ms"), null, task -> {
                threads.add(new Thread(task));
                return threads.get(threads.size() - 1);
            });
    private final AtomicInteger runs = new AtomicInteger();
    private final Runnable count = runs::incrementAndGet;

    @AfterEach
    void close() {
        scheduler.close();
    }

    /** Returns when all timers that were due sooner have fired. */
    private void pass(Duration delay) {
        CompletableFuture<Void> passed = new CompletableFuture<>();
        Runnable complete = () -> passed.complete(null);
        scheduler.scheduleOnce(delay, complete, executor);
        passed.join();
    }

    @Test
    void aTimerFiresOnceAndNotEarly() {
        long startNanos = System.nanoTime();
        Cancellable timer = scheduler.scheduleOnce(SOON, count, executor);

        pass(SOON.multipliedBy(4));

        assertThat(System.nanoTime() - startNanos)
                .isGreaterThanOrEqualTo(SOON.multipliedBy(4).toNanos());
        assertThat(runs).hasValue(1);
        assertThat(timer.cancel()).isFalse();
        assertThat(timer.isCancelled()).isFalse();
    }

    @Test
    void aRepeatedTimerEndsWhenItIsCancelled() {
        Cancellable timer = scheduler.scheduleAtFixedRate(Duration.ZERO, SOON, count, executor);
        await().until(() -> runs.get() >= 3);

        assertThat(timer.cancel()).isTrue();

        pass(SOON);
        int before = runs.get();
        pass(SOON.multipliedBy(4));
        assertThat(runs).hasValue(before);
        assertThat(timer.isCancelled()).isTrue();
    }

    @Test
    void aTimerWithAFixedDelayEndsWhenItIsCancelled() {
        Cancellable timer = scheduler.scheduleWithFixedDelay(Duration.ZERO, SOON, count, executor);
        await().until(() -> runs.get() >= 3);

        assertThat(timer.cancel()).isTrue();

        pass(SOON);
        int before = runs.get();
        pass(SOON.multipliedBy(4));
        assertThat(runs).hasValue(before);
    }

    @Test
    void aFixedDelayDoesNotMakeUpForASlowRun() {
        List<Long> ends = new CopyOnWriteArrayList<>();
        Runnable slowAtFirst = () -> {
            long untilNanos = System.nanoTime() + (ends.isEmpty() ? 10 * SOON.toNanos() : 0);
            while (System.nanoTime() < untilNanos) {
                Thread.onSpinWait();
            }
            ends.add(System.nanoTime());
        };

        scheduler.scheduleWithFixedDelay(SOON, SOON, slowAtFirst, executor);

        await().until(() -> ends.size() >= 5);
        assertThat(ends.get(4) - ends.get(0)).isGreaterThanOrEqualTo(4 * SOON.toNanos());
    }

    @Test
    void aTaskThatThrowsEndsOnlyItsOwnTimer() {
        scheduler.scheduleAtFixedRate(
                SOON,
                SOON,
                () -> {
                    throw new IllegalStateException("broken");
                },
                executor);

        pass(SOON.multipliedBy(4));

        assertThat(failures).singleElement().isInstanceOf(IllegalStateException.class);
    }

    @Test
    void closingRunsOnlyTheTasksThatAskForIt() {
        Scheduler.TaskRunOnClose onClose = () -> runs.addAndGet(10);
        scheduler.scheduleOnce(NEVER, count, executor);
        scheduler.scheduleOnce(NEVER, onClose, executor);
        scheduler.scheduleOnce(NEVER, onClose, executor).cancel();

        scheduler.close();

        assertThat(runs).hasValue(10);
        await().until(() -> threads.stream().noneMatch(Thread::isAlive));
        assertThatIllegalStateException()
                .isThrownBy(() -> scheduler.scheduleOnce(Duration.ZERO, count, executor))
                .withCauseInstanceOf(SchedulerException.class);
    }
}
