/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.scrub;

import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that runs the {@link Passes} of one node at a limited rate, one step after the other.
 *
 * <pre>
 *            a pass has work              the rate is used up, or all replicas are deferred
 *   idle  ------------------->  reading  -------------------------------------------------->  pausing
 *         <-------------------           <--------------------------------------------------
 *            the pass is complete         the time is over, or another pass has begun
 * </pre>
 */
final class Scrubber {
    private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);
    private static final long SAVE_INTERVAL_MS = 60_000;

    /** Waking up costs more than checking a small buffer. */
    private static final Duration PAUSE_MIN = Duration.ofMillis(100);

    sealed interface Command {}

    /** Starts a pass that is due, or continues one that a restart has interrupted. */
    enum Tick implements Command {
        INSTANCE
    }

    /** @param started gets the time of the start, when {@link Parts#status} shows the new pass */
    record Begin(long bytesPerSecond, CompletableFuture<Long> started) implements Command {}

    private record Stepped(Logs.Step step, Throwable failure) implements Command {}

    private enum Resume implements Command {
        INSTANCE
    }

    /**
     * @param store writes the state to its file, on a thread of {@code disk}
     * @param status is replaced after each change
     */
    record Parts(
            Logs logs,
            InstantSource clock,
            Consumer<ScrubState> store,
            Executor disk,
            AtomicReference<Passes.Status> status,
            LongAdder readBytes) {}

    private final ActorContext<Command> context;
    private final TimerScheduler<Command> timers;
    private final Passes passes;
    private final Parts parts;

    /** Null between two segments. */
    private Logs.Check check;

    private CompletableFuture<Logs.Step> step = CompletableFuture.completedFuture(null);
    private CompletableFuture<Void> saved = CompletableFuture.completedFuture(null);
    private long savedMs;
    private long freeAtNs = System.nanoTime();

    private Scrubber(ActorContext<Command> context, TimerScheduler<Command> timers, Passes passes, Parts parts) {
        this.context = context;
        this.timers = timers;
        this.passes = passes;
        this.parts = parts;
        this.savedMs = parts.clock().millis();
    }

    static Behavior<Command> create(Passes passes, Parts parts) {
        return Behaviors.setup(
                context -> Behaviors.withTimers(timers -> new Scrubber(context, timers, passes, parts).idle()));
    }

    private Behavior<Command> idle() {
        return Behaviors.receive(Command.class)
                .onAnyMessage(command -> {
                    begins(command);
                    return proceed();
                })
                .build();
    }

    private Behavior<Command> reading(Pass pass) {
        return Behaviors.receive(Command.class)
                .onMessage(Stepped.class, stepped -> pass.equals(passes.current()) ? onStep(stepped) : startOver())
                .onAnyMessage(command -> {
                    begins(command);
                    return Behaviors.same();
                })
                .onSignal(PostStop.class, _ -> onStop())
                .build();
    }

    private Behavior<Command> pausing(Duration time, Supplier<Behavior<Command>> then) {
        timers.startSingleTimer(Resume.INSTANCE, time);
        return Behaviors.receive(Command.class)
                .onMessageEquals(Resume.INSTANCE, then::get)
                .onAnyMessage(command -> begins(command) ? startOver() : Behaviors.same())
                .onSignal(PostStop.class, _ -> onStop())
                .build();
    }

    /** Begins a new pass if the command calls for one. */
    private boolean begins(Command command) {
        if (command instanceof Begin(long bytesPerSecond, var started)) {
            begin(bytesPerSecond);
            started.complete(passes.current().startedMs);
            return true;
        } else if (passes.isDue()) {
            begin(ScrubState.SCHEDULED);
            return true;
        }
        return false;
    }

    private void begin(long bytesPerSecond) {
        passes.begin(bytesPerSecond);
        freeAtNs = System.nanoTime();
        parts.status().set(passes.status());
        save();
    }

    private Behavior<Command> startOver() {
        timers.cancel(Resume.INSTANCE);
        endCheck();
        return proceed();
    }

    private Behavior<Command> proceed() {
        Pass pass = passes.current();
        if (!passes.hasWork()) {
            return idle();
        } else if (!pass.hasNext()) {
            return pausing(Duration.ofMillis(pass.retryMs()), () -> {
                pass.retry();
                return proceed();
            });
        }
        if (check == null) {
            check = parts.logs().check(pass.next());
        }
        step = CompletableFuture.completedFuture(check).thenCompose(Logs.Check::next);
        context.pipeToSelf(step, Stepped::new);
        return reading(pass);
    }

    private Behavior<Command> onStep(Stepped stepped) {
        if (stepped.failure() == null) {
            count(stepped.step());
        } else {
            endCheck();
            passes.current().defer(reasonOf(stepped.failure()));
        }
        parts.status().set(passes.status());
        if (passes.current().isComplete()) {
            LOG.info("the scrubber has checked all replicas of this node ({} bytes)", passes.current().checkedBytes);
            save();
            return idle();
        } else if (Math.abs(parts.clock().millis() - savedMs) >= SAVE_INTERVAL_MS) {
            save();
        }
        Duration ahead = Duration.ofNanos(freeAtNs - System.nanoTime());
        return ahead.compareTo(PAUSE_MIN) >= 0 ? pausing(ahead, this::proceed) : proceed();
    }

    private void count(Logs.Step done) {
        parts.readBytes().add(done.bytes());
        passes.current().checkedBytes += done.bytes();
        freeAtNs = Math.max(freeAtNs, System.nanoTime()) + (long) (done.bytes() * 1e9 / passes.bytesPerSecond());
        if (done.rest() != null) {
            endCheck();
            passes.advance(done.rest());
        }
    }

    private static String reasonOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause instanceof IOException) {
            return String.valueOf(cause.getMessage());
        }
        LOG.error("the check of a segment has failed, and will be repeated", cause);
        return cause.toString();
    }

    private void endCheck() {
        Logs.Check ended = check;
        check = null;
        if (ended != null) {
            var unused = step.whenComplete((_, _) -> ended.close());
        }
    }

    /** Each write waits for the one before it, so the file ends with the newest state. */
    private void save() {
        ScrubState state = passes.state();
        savedMs = parts.clock().millis();
        saved = saved.exceptionally(_ -> null).thenRunAsync(() -> parts.store().accept(state), parts.disk());
    }

    private Behavior<Command> onStop() {
        endCheck();
        save();
        return Behaviors.same();
    }
}
