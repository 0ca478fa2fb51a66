/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import io.sluice.actors.replication.ReplicaKey;
import io.sluice.actors.replication.ReplicaState;
import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;

/**
 * Ends: refuses what is still in the mailbox, then has the log closed, or deleted, on a background thread (a clean close
 * forces), and stops. It stops only when that is done, because a new replica may then open the same folder.
 */
final class Resigning extends Phase {
    private final Replication replication;
    private final ReadablePartition handle;
    private PartitionStore store;
    private PartitionCommand.Delete delete;
    private boolean deleted;
    private boolean forgetFailed;

    /**
     * @param store null if the log is not open
     * @param replication ended; null if it never began or has failed
     * @param handle closed; null if it never led or followed
     * @param delete null to close the log and keep it
     */
    Resigning(
            ActorContext<PartitionCommand> actor,
            PartitionContext node,
            PartitionSpec spec,
            PartitionStore store,
            Replication replication,
            ReadablePartition handle,
            PartitionCommand.Delete delete) {
        super(actor, node, spec);
        this.store = store;
        this.replication = replication;
        this.handle = handle;
        this.delete = delete;
        actor.getSelf().tell(PartitionEvent.Drained.INSTANCE);
    }

    @Override
    public Behavior<PartitionCommand> onMessage(PartitionCommand message) {
        if (message == PartitionEvent.Drained.INSTANCE) {
            endLog();
        } else if (message instanceof PartitionEvent.LogForgotten forgotten) {
            onForgotten(forgotten.failure());
        } else if (message instanceof PartitionEvent.Closed closed) {
            return onClosed(closed);
        } else if (message instanceof PartitionCommand.Delete alsoDelete) {
            delete = alsoDelete.after(delete);
        } else if (message instanceof PartitionEvent.Compacted compacted) {
            discard(compacted.run());
        } else {
            dismiss(message);
            if (handle != null) {
                handle.refuse(message);
            }
        }
        return this;
    }

    private void endLog() {
        if (delete == null || delete.topicGone()) {
            endInBackground(delete != null);
            return;
        }
        // The replica may come back. If its state outlived its log, it would then be trusted with an empty one.
        ActorRef<PartitionCommand> self = actor.getSelf();
        ReplicaKey key =
                new ReplicaKey(spec.partition().topicId(), spec.partition().partition());
        ReplicaState state = replication == null ? node.states().get(key) : replication.state();
        node.states().put(key, state.withoutLog(), failure -> self.tell(new PartitionEvent.LogForgotten(failure)));
    }

    private void onForgotten(Throwable failure) {
        forgetFailed = failure != null;
        if (forgetFailed) {
            Partition.LOG.warn(
                    "keeping the folder {}, because the removal of its replica could not be stored: {}",
                    spec.folder(),
                    describe(failure));
        }
        endInBackground(!forgetFailed);
    }

    private void endInBackground(boolean deleting) {
        ActorRef<PartitionCommand> self = actor.getSelf();
        PartitionStore open = store;
        store = null;
        deleted = deleting;
        Runnable task = () -> self.tell(new PartitionEvent.Closed(closeOrDelete(open, deleting)));
        try {
            node.background().execute(task);
        } catch (RejectedExecutionException stopping) {
            task.run();
        }
    }

    private Throwable closeOrDelete(PartitionStore open, boolean deleting) {
        try {
            if (deleting && open == null) {
                FolderRemoval.remove(spec.folder());
            } else if (deleting) {
                open.delete();
                FolderRemoval.removeIfEmpty(spec.folder().getParent());
            } else if (open != null) {
                open.close();
            }
            return null;
        } catch (IOException | RuntimeException | Error failure) {
            return failure;
        }
    }

    private Behavior<PartitionCommand> onClosed(PartitionEvent.Closed closed) {
        if (closed.failure() != null) {
            Partition.LOG.warn(
                    "could not {} the log of {}: {}",
                    deleted ? "delete" : "close",
                    spec.partition(),
                    describe(closed.failure()));
        }
        if (delete == null && closed.failure() == null && replication != null) {
            replication.remember();
        }
        if (delete != null) {
            if (!deleted && (delete.topicGone() || !forgetFailed)) {
                // The deletion arrived while the log was closing.
                endLog();
                return this;
            }
            delete.done().run();
        }
        return stopped();
    }
}
