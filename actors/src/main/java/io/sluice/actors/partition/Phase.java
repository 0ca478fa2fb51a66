/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import java.io.IOException;

/** What the phases of a partition have in common. */
abstract class Phase extends AbstractOnMessageBehavior<PartitionCommand> {
    final ActorContext<PartitionCommand> actor;
    final PartitionContext node;
    final PartitionSpec spec;

    Phase(ActorContext<PartitionCommand> actor, PartitionContext node, PartitionSpec spec) {
        super(actor);
        this.actor = actor;
        this.node = node;
        this.spec = spec;
    }

    /** The whole system stops without having stopped this actor first, so nobody is left to be answered. */
    void abandon() {}

    /** Stops the actor. */
    final Behavior<PartitionCommand> stopped() {
        node.observer().stopped(spec.partition());
        return Behaviors.stopped();
    }

    /**
     * The partition goes offline: one line in the log that says which and why.
     *
     * @param store null if it could not be opened
     * @param handle closed; null if it never led
     */
    final Behavior<PartitionCommand> failed(
            PartitionStore store, ReadablePartition handle, String doing, Throwable cause) {
        String reason = doing + " failed: " + describe(cause);
        Partition.LOG.error("partition {} is offline until this node is restarted: {}", spec.partition(), reason);
        Partition.LOG.debug("{} went offline because of this error", spec.partition(), cause);
        if (store == null) {
            return offline(handle, reason);
        }
        return AwaitingDisk.begin(this, () -> closeAfterFailure(store), _ -> offline(handle, reason));
    }

    private Behavior<PartitionCommand> offline(ReadablePartition handle, String reason) {
        node.meters().offline.incrementAndGet();
        node.observer().failed(spec.partition(), reason);
        return new Failed(actor, node, spec, handle);
    }

    /** What others wait for though nothing can be done for them: answers it, or gives back what came with it. */
    static void dismiss(PartitionCommand message) {
        if (message instanceof PartitionCommand.FetchAnswered fetched) {
            fetched.release().run();
        } else if (message instanceof PartitionEvent.AnsweredForDisk again) {
            dismiss(again.fetched());
        } else if (message instanceof PartitionCommand.Repair repair) {
            repair.dismiss();
        }
    }

    /** A compaction has ended that nobody wants any more. */
    final void discard(PartitionStore.CompactionRun run) {
        try {
            run.discard();
        } catch (RuntimeException failure) {
            Partition.LOG.debug(
                    "could not remove the files of an abandoned compaction of {}; the next start removes them",
                    spec.partition(),
                    failure);
        }
    }

    static String describe(Throwable cause) {
        return cause.getMessage() == null
                ? cause.toString()
                : cause.getClass().getSimpleName() + ": " + cause.getMessage();
    }

    private void closeAfterFailure(PartitionStore store) {
        try {
            store.close();
        } catch (IOException | RuntimeException alsoFailed) {
            Partition.LOG.debug("could not close {} after a failure", spec.partition(), alsoFailed);
        }
    }
}
