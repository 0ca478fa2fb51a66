/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.Signal;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.StashBuffer;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Has lent the log to a disk thread, for work that may wait for a force. The actor stashes what arrives meanwhile, so
 * the log still has one writer at a time and the messages keep their order.
 */
final class AwaitingDisk extends Phase {
    /** Runs on a disk thread. Of the actor's context it may use only {@code getSelf} and {@code scheduleOnce}. */
    interface Work {
        void run() throws IOException;
    }

    private final Phase lender;
    private final StashBuffer<PartitionCommand> stash;
    private final Function<Throwable, Behavior<PartitionCommand>> next;
    private final CompletableFuture<Void> work;

    private AwaitingDisk(
            Phase lender,
            StashBuffer<PartitionCommand> stash,
            Work work,
            Function<Throwable, Behavior<PartitionCommand>> next) {
        super(lender.actor, lender.node, lender.spec);
        this.lender = lender;
        this.stash = stash;
        this.next = next;
        ActorRef<PartitionCommand> self = actor.getSelf();
        this.work = CompletableFuture.runAsync(
                () -> self.tell(new PartitionEvent.DiskWorkDone(failureOf(work))), node.diskWork());
    }

    /** @param next gets the failure of the work, or null, and runs in the actor */
    static Behavior<PartitionCommand> begin(
            Phase lender, Work work, Function<Throwable, Behavior<PartitionCommand>> next) {
        // The stash needs no limit of its own, because stashed appends keep their share of the MailboxBudget.
        return Behaviors.withStash(Integer.MAX_VALUE, stash -> new AwaitingDisk(lender, stash, work, next));
    }

    private static Throwable failureOf(Work work) {
        try {
            work.run();
            return null;
        } catch (IOException | RuntimeException | Error failure) {
            return failure;
        }
    }

    @Override
    public Behavior<PartitionCommand> onMessage(PartitionCommand message) {
        if (message instanceof PartitionEvent.DiskWorkDone(Throwable failure)) {
            return stash.unstashAll(next.apply(failure));
        }
        stash.stash(message);
        return this;
    }

    @Override
    public Behavior<PartitionCommand> onSignal(Signal signal) {
        if (signal == PostStop.instance()) {
            var _ = work.thenRun(lender::abandon);
        }
        return this;
    }
}
