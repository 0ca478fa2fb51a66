/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.tree;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;

/** An actor that starts children on request, and applies one policy when they fail. Its methods are thread-safe. */
public final class Branch {
    /** What happens when a child throws an exception. */
    public enum OnFailure {
        /** The child stops, and the parent of the branch is told. */
        ESCALATE,
        /** The child stops, and the others go on. */
        STOP_CHILD,
        /** The child keeps its state, and takes its next message. A child that fails to start is escalated. */
        RESUME
    }

    /** @param actor the path of the child */
    public record Failure(String actor, Throwable cause) {}

    /** Only the methods of a branch send these. */
    public sealed interface Command {}

    private record Spawn<T>(Behavior<T> behavior, String name, Props props, CompletableFuture<ActorRef<T>> started)
            implements Command {}

    private enum Stop implements Command {
        INSTANCE
    }

    private final ActorSystem<?> system;
    private final OnFailure policy;
    private final Consumer<Failure> parent;
    private final CompletableFuture<Void> stopped = new CompletableFuture<>();

    /** An actor that stops drops its mailbox, so the requests in it are refused from here. */
    private final Queue<Spawn<?>> requests = new ConcurrentLinkedQueue<>();

    private final ActorRef<Command> actor;

    /** @param spawn starts the actor of the branch itself */
    public Branch(
            ActorSystem<?> system,
            Function<Behavior<Command>, ActorRef<Command>> spawn,
            OnFailure policy,
            Consumer<Failure> parent) {
        this.system = system;
        this.policy = policy;
        this.parent = parent;
        this.actor = spawn.apply(Behaviors.setup(this::running));
    }

    public ActorSystem<?> system() {
        return system;
    }

    /** The path of a child without an address. It is the same on all nodes. */
    public String pathOf(String child) {
        return actor.path().child(child).toStringWithoutAddress();
    }

    /** The stage fails with an {@link IllegalStateException} if the branch has stopped. */
    public <T> CompletionStage<ActorRef<T>> spawn(Behavior<T> behavior, String name, Props props) {
        var request = new Spawn<>(behavior, name, props, new CompletableFuture<>());
        requests.add(request);
        actor.tell(request);
        if (stopped.isDone()) {
            refuseRequests();
        }
        return request.started();
    }

    /** Blocks, so it is only for the thread that opens a node. */
    public <T> ActorRef<T> spawnAndWait(Behavior<T> behavior, String name, Props props) {
        return spawn(behavior, name, props).toCompletableFuture().join();
    }

    /** Completes when all children have stopped. */
    public CompletionStage<Void> stop() {
        actor.tell(Stop.INSTANCE);
        return stopped.copy();
    }

    private Behavior<Command> running(ActorContext<Command> context) {
        return Behaviors.receive(Command.class)
                .onAnyMessage(command -> switch (command) {
                    case Spawn<?> spawn -> onSpawn(context, spawn);
                    case Stop _ -> Behaviors.stopped();
                })
                .onSignal(Terminated.class, this::onTerminated)
                .onSignal(PostStop.class, _ -> onPostStop())
                .build();
    }

    private <T> Behavior<Command> onSpawn(ActorContext<Command> context, Spawn<T> spawn) {
        Behavior<T> supervised = policy == OnFailure.RESUME
                ? Behaviors.supervise(spawn.behavior()).onFailure(SupervisorStrategy.resume())
                : spawn.behavior();
        ActorRef<T> child = context.spawn(supervised, spawn.name(), spawn.props());
        context.watch(child);
        requests.remove(spawn);
        spawn.started().complete(child);
        return Behaviors.same();
    }

    private Behavior<Command> onTerminated(Terminated child) {
        if (child instanceof ChildFailed failed && policy != OnFailure.STOP_CHILD) {
            parent.accept(new Failure(failed.getRef().path().toStringWithoutAddress(), failed.getCause()));
        }
        return Behaviors.same();
    }

    private Behavior<Command> onPostStop() {
        stopped.complete(null);
        refuseRequests();
        return Behaviors.same();
    }

    private void refuseRequests() {
        for (Spawn<?> request = requests.poll(); request != null; request = requests.poll()) {
            request.started().completeExceptionally(new IllegalStateException("the node is stopping"));
        }
    }
}
