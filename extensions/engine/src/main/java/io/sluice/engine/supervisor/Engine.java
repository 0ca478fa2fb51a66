/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.engine.supervisor;

import akka.actor.typed.ActorRef;
import akka.actor.typed.DispatcherSelector;
import io.sluice.node.ServiceContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

/** A child JVM that a node starts when it is needed, and owns. Any thread may call its methods, and none blocks. */
public final class Engine {
    private final EngineProgram program;
    private final EngineStatus status;
    private final ActorRef<Supervisor.Command> supervisor;
    private final AtomicBoolean needed = new AtomicBoolean();

    /**
     * Where a running engine serves HTTP, on 127.0.0.1.
     *
     * @param authorization the value of that header; it is random, and valid only for this process
     */
    public record Address(int port, String authorization) {
        @Override
        public String toString() {
            return "127.0.0.1:" + port;
        }
    }

    Engine(EngineProgram program, EngineStatus status, ActorRef<Supervisor.Command> supervisor) {
        this.program = program;
        this.status = status;
        this.supervisor = supervisor;
    }

    /** Starts no process and creates no file. It kills a child that an earlier node has left behind. */
    public static Engine open(EngineProgram program, Timing timing, ServiceContext context) {
        EngineStatus status = new EngineStatus();
        status.register(program.name(), context.meters());
        Path data = context.options().dataDirectory();
        return new Engine(
                program,
                status,
                context.tree()
                        .services()
                        .spawnAndWait(
                                Supervisor.create(program, timing, data, status, context.steadyClock()),
                                "engine-" + program.name(),
                                DispatcherSelector.blocking()));
    }

    /** What messages call the process, as in {@code Connect worker}. */
    public String title() {
        return program.title();
    }

    public EngineState state() {
        return status.state;
    }

    /** Why the engine can't run on this node at all, as a sentence. */
    public Optional<String> obstacle() {
        return program.obstacle();
    }

    /** A needed engine runs without any request. */
    public void setNeeded(boolean isNeeded) {
        boolean runs = isNeeded && obstacle().isEmpty();
        if (needed.getAndSet(runs) != runs) {
            supervisor.tell(new Supervisor.SetNeeded(runs));
        }
    }

    /**
     * Starts the engine if necessary, and keeps it from stopping as idle. Fails with an {@link
     * EngineUnavailableException} if it can't run, waits after a crash, or takes too long.
     */
    public CompletionStage<Address> awaitRunning() {
        if (obstacle().isPresent() || status.closed.isDone()) {
            return ifRunning();
        }
        CompletableFuture<Address> running = new CompletableFuture<>();
        supervisor.tell(new Supervisor.Use(running));
        return running;
    }

    /** Like {@link #awaitRunning}, but it starts nothing, does not wait, and does not count as a use. */
    public CompletionStage<Address> ifRunning() {
        Address address = status.address;
        if (address != null) {
            return CompletableFuture.completedFuture(address);
        }
        String down = "The " + title() + " " + status.explanation + ".";
        return CompletableFuture.failedFuture(obstacle()
                .map(obstacle -> new EngineUnavailableException(obstacle, null))
                .orElseGet(() -> new EngineUnavailableException(down, Duration.ofSeconds(1))));
    }

    /** Stops the engine for good. Completes when no process is left. Any number of calls. */
    public CompletionStage<Void> close() {
        if (!status.closed.isDone()) {
            supervisor.tell(Supervisor.Close.INSTANCE);
        }
        return status.closed;
    }
}
