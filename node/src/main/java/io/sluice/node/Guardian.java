/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.ChildFailed;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.sluice.actors.tree.Branch;
import io.sluice.actors.tree.Branch.Failure;
import io.sluice.actors.tree.Branch.OnFailure;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The root of a node's actors.
 *
 * <pre>
 *   guardian
 *   |- membership   cluster-door, replica-router, region-registration       a failure stops the node
 *   |- metadata     metadata-replayer, snapshot-courier, controller-relay   a failure stops the node
 *   |- replicas     one for each replica, and for each partition of a queue  a failure stops that actor alone
 *   |  `- the controller, or a coordinator, while the replica leads its log
 *   `- services     the relays, the scrubber, the engines, MQTT's feed      the actor takes its next message
 * </pre>
 *
 * <p>A node without its membership or its metadata would look healthy, and give outdated answers. So it stops, and its next
 * start reads both again. A restart of a service would lose the requests and subscribers that it holds.
 *
 * <p>Akka's Cluster Sharding keeps the claims to lead in a tree of its own.
 */
public final class Guardian {
    /** The guardian's children. */
    public record Tree(Branch membership, Branch metadata, Branch replicas, Branch services) {
        /**
         * Makes every stop of the actor system go from the bottom to the top. The node leaves its cluster after the replicas
         * have stopped, and before the metadata does.
         *
         * @param stopping runs first
         * @param closeLogs has the replicas close their logs, and never fails
         */
        public void stopInOrder(Runnable stopping, Supplier<CompletionStage<Void>> closeLogs) {
            CoordinatedShutdown shutdown = CoordinatedShutdown.get(services.system());
            shutdown.addTask(CoordinatedShutdown.PhaseBeforeServiceUnbind(), "services-and-replicas", () -> {
                stopping.run();
                return services.stop()
                        .thenCompose(_ -> closeLogs.get())
                        .thenCompose(_ -> replicas.stop())
                        .thenApply(_ -> Done.getInstance());
            });
            shutdown.addTask(
                    CoordinatedShutdown.PhaseBeforeActorSystemTerminate(),
                    "metadata-and-membership",
                    () -> metadata.stop().thenCompose(_ -> membership.stop()).thenApply(_ -> Done.getInstance()));
        }
    }

    private Guardian() {}

    /** @param started gets the tree as soon as it exists */
    public static Behavior<Failure> create(Consumer<Tree> started) {
        return Behaviors.setup(context -> {
            started.accept(new Tree(
                    branch(context, "membership", OnFailure.ESCALATE),
                    branch(context, "metadata", OnFailure.ESCALATE),
                    branch(context, "replicas", OnFailure.STOP_CHILD),
                    branch(context, "services", OnFailure.RESUME)));
            return Behaviors.receive(Failure.class)
                    .onAnyMessage(failure -> stopNode(context, failure))
                    .onSignal(Terminated.class, branch -> onTerminated(context, branch))
                    .build();
        });
    }

    private static Branch branch(ActorContext<Failure> context, String name, OnFailure policy) {
        return new Branch(
                context.getSystem(),
                behavior -> {
                    ActorRef<Branch.Command> branch = context.spawn(behavior, name);
                    context.watch(branch);
                    return branch;
                },
                policy,
                context.getSelf()::tell);
    }

    private static Behavior<Failure> onTerminated(ActorContext<Failure> context, Terminated branch) {
        return branch instanceof ChildFailed failed
                ? stopNode(context, new Failure(failed.getRef().path().toStringWithoutAddress(), failed.getCause()))
                : Behaviors.same();
    }

    private static Behavior<Failure> stopNode(ActorContext<Failure> context, Failure failure) {
        new NodeFailure("the actor " + failure.actor(), failure.cause().toString()).stopNode(context.getSystem());
        return Behaviors.same();
    }
}
