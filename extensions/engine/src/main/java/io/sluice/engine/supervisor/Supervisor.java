/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.actor.typed.javadsl.TimerScheduler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor that connects a {@link Supervision} with a real process, and with the requests that wait for it. It runs on
 * the dispatcher for blocking work, because it reads folders and starts processes.
 */
final class Supervisor extends AbstractBehavior<Supervisor.Command> implements Supervision.Actions {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    sealed interface Command {}

    record SetNeeded(boolean needed) implements Command {}

    record Use(CompletableFuture<Engine.Address> running) implements Command {}

    enum Close implements Command {
        INSTANCE
    }

    private enum Tick implements Command {
        INSTANCE
    }

    /** @param attempt tells the messages of an earlier process from those of the current one */
    private record Prepared(int attempt, EngineProgram.Launch launch) implements Command {}

    private record Reported(int attempt, ChildProcess.Event event) implements Command {}

    private record Waiter(CompletableFuture<Engine.Address> running, long untilMs) {}

    private final EngineProgram program;
    private final Timing timing;
    private final EngineStatus status;
    private final InstantSource clock;
    private final TimerScheduler<Command> timers;
    private final Supervision supervision;
    private final EngineLog log;
    private final PidFile pidFile;

    /** Each is a request in progress, so the limit of HTTP connections also limits these. */
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    private int attempt;
    private ChildProcess child;
    private int port;
    private String killReason;
    private String failure;

    static Behavior<Command> create(
            EngineProgram program, Timing timing, Path data, EngineStatus status, InstantSource clock) {
        return Behaviors.setup(context ->
                Behaviors.withTimers(timers -> new Supervisor(context, timers, program, timing, data, status, clock)));
    }

    private Supervisor(
            ActorContext<Command> context,
            TimerScheduler<Command> timers,
            EngineProgram program,
            Timing timing,
            Path data,
            EngineStatus status,
            InstantSource clock) {
        super(context);
        this.program = program;
        this.timing = timing;
        this.status = status;
        this.clock = clock;
        this.timers = timers;
        this.supervision = new Supervision(timing, this);
        Path file = data.resolve("logs").resolve(program.name() + ".log");
        this.log = new EngineLog(file, EngineLog.FILE_BYTES, program.title(), status.omittedWarnings, clock);
        this.pidFile = new PidFile(data.resolve(program.name() + ".pid"));
        pidFile.killOrphan().ifPresent(pid -> LOG.warn("killed the {} of an earlier run: {}", program.title(), pid));
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(SetNeeded.class, set -> after(() -> supervision.setNeeded(set.needed(), clock.millis())))
                .onMessage(Use.class, use -> after(() -> onUse(use)))
                .onMessage(Close.class, close -> after(supervision::close))
                .onMessage(Tick.class, tick -> after(() -> {}))
                .onMessage(Prepared.class, prepared -> after(() -> onPrepared(prepared)))
                .onMessage(Reported.class, reported -> after(() -> onReported(reported)))
                .onSignal(PostStop.class, signal -> onPostStop())
                .build();
    }

    private Behavior<Command> after(Runnable event) {
        event.run();
        long nowMs = clock.millis();
        if (!waiters.isEmpty()) {
            // A start may take longer than the idle time.
            supervision.used(nowMs);
        }
        long nextMs = supervision.advance(nowMs);
        publish();
        answerWaiters(nowMs);
        nextMs =
                waiters.isEmpty() ? nextMs : Math.min(nextMs, waiters.getFirst().untilMs());
        if (nextMs == Supervision.NEVER) {
            timers.cancelAll();
        } else {
            timers.startSingleTimer(Tick.INSTANCE, Duration.ofMillis(Math.min(nextMs - nowMs, timing.maxDelayMs())));
        }
        return this;
    }

    private void onUse(Use use) {
        waiters.add(new Waiter(use.running(), clock.millis() + timing.requestMs()));
        replaceIfOutdated();
    }

    private void replaceIfOutdated() {
        if (supervision.state() == EngineState.RUNNING || supervision.state() == EngineState.WAITING) {
            program.outdated().ifPresent(reason -> supervision.outdated(reason, clock.millis()));
        }
    }

    @Override
    public void launch() {
        int current = ++attempt;
        status.starts.increment();
        getContext()
                .pipeToSelf(
                        CompletableFuture.completedFuture(program).thenCompose(EngineProgram::prepare),
                        (launch, failed) ->
                                failed == null ? new Prepared(current, launch) : notStarted(current, failed));
    }

    private static Command notStarted(int attempt, Throwable failed) {
        Throwable cause = failed instanceof CompletionException ? failed.getCause() : failed;
        String reason = Objects.requireNonNullElse(cause.getMessage(), cause.toString());
        return new Reported(attempt, new ChildProcess.Exited(reason, false));
    }

    private void onPrepared(Prepared prepared) {
        if (prepared.attempt() != attempt || supervision.state() != EngineState.STARTING) {
            return;
        }
        ActorRef<Command> self = getContext().getSelf();
        try {
            child = new ChildProcess(
                    program, prepared.launch(), log, event -> self.tell(new Reported(prepared.attempt(), event)));
            pidFile.write(child.handle());
            LOG.info(
                    "started the {}: pid={} log={}",
                    program.title(),
                    child.handle().pid(),
                    log.file());
        } catch (IOException e) {
            self.tell(notStarted(attempt, e));
        }
    }

    private void onReported(Reported reported) {
        if (reported.attempt() != attempt) {
            return;
        }
        if (reported.event() instanceof ChildProcess.Ready ready) {
            port = ready.port();
            supervision.ready(clock.millis());
            replaceIfOutdated();
        } else if (reported.event() instanceof ChildProcess.Alive alive) {
            status.heapUsedBytes = alive.heapUsedBytes();
            status.heapMaxBytes = alive.heapMaxBytes();
            supervision.answeredProbe(clock.millis());
            replaceIfOutdated();
        } else if (reported.event() instanceof ChildProcess.Exited exited) {
            onExit(exited);
        }
    }

    private void onExit(ChildProcess.Exited exited) {
        attempt++;
        child = null;
        pidFile.delete();
        status.heapUsedBytes = 0;
        status.heapMaxBytes = 0;
        failure = killReason == null ? exited.reason() : "it was killed because " + killReason;
        killReason = null;
        // Ctrl-C reaches the child before the node can ask it to stop.
        if (supervision.exited(clock.millis()) && !exited.bySignal()) {
            status.failures.increment();
            LOG.warn(
                    "the {} has failed: {}; it starts again in {} s, and its log is {}",
                    program.title(),
                    failure,
                    (supervision.restartAtMs() - clock.millis() + 500) / 1000,
                    log.file());
        } else {
            LOG.info("the {} has stopped: {}", program.title(), exited.reason());
        }
    }

    @Override
    public void probe() {
        child.probe();
    }

    @Override
    public void askToStop(String reason) {
        LOG.info("stopping the {}, because {}", program.title(), reason);
        if (child == null) {
            abandonStart(reason);
        } else {
            child.askToStop();
        }
    }

    @Override
    public void kill(String reason) {
        LOG.warn("killing the {}, because {}", program.title(), reason);
        killReason = reason;
        if (child == null) {
            abandonStart(reason);
        } else {
            child.kill();
        }
    }

    private void abandonStart(String reason) {
        getContext().getSelf().tell(new Reported(attempt, new ChildProcess.Exited(reason, false)));
    }

    private void publish() {
        EngineState state = supervision.state();
        status.address = state == EngineState.RUNNING ? new Engine.Address(port, child.authorization()) : null;
        status.explanation = switch (state) {
            case STARTING -> "is still starting";
            case WAITING -> "has failed: " + failure.replaceFirst("\\.$", "");
            case STOPPING -> "is stopping";
            case STOPPED, RUNNING -> "is not running";
        };
        status.state = state;
        if (supervision.isClosed() && state == EngineState.STOPPED) {
            log.close();
            status.closed.complete(null);
        }
    }

    private void answerWaiters(long nowMs) {
        boolean waits = supervision.state() == EngineState.WAITING;
        while (!waiters.isEmpty()) {
            if (status.address != null) {
                waiters.remove().running().complete(status.address);
            } else if (waits || supervision.isClosed() || waiters.getFirst().untilMs() <= nowMs) {
                refuse(waiters.remove(), Duration.ofMillis(waits ? supervision.restartAtMs() - nowMs : 1_000));
            } else {
                return;
            }
        }
    }

    private void refuse(Waiter waiter, Duration retryAfter) {
        status.refusedRequests.increment();
        String sentence = "The " + program.title() + " " + status.explanation + ".";
        waiter.running().completeExceptionally(new EngineUnavailableException(sentence, retryAfter));
    }

    /** A node that was declared dead stops without asking its services. Its child must not go on either. */
    private Behavior<Command> onPostStop() {
        if (child != null) {
            child.kill();
            pidFile.delete();
        }
        status.address = null;
        status.explanation = "is not running";
        status.state = EngineState.STOPPED;
        waiters.forEach(waiter -> refuse(waiter, Duration.ofSeconds(1)));
        log.close();
        status.closed.complete(null);
        return this;
    }
}
