/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.StashBuffer;
import io.sluice.log.LogConfig;
import io.sluice.log.file.DiskFullException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;

/** Opens the log: on a background thread, since after an unclean stop there may be much to read. */
final class Recovering extends Phase {
    private static final Duration RETRY_WHEN_DISK_IS_FULL = Duration.ofSeconds(5);

    private final StashBuffer<PartitionCommand> later;
    private LogConfig config;
    private boolean stop;
    private PartitionCommand.Delete delete;

    Recovering(
            ActorContext<PartitionCommand> actor,
            PartitionContext node,
            PartitionSpec spec,
            StashBuffer<PartitionCommand> later) {
        super(actor, node, spec);
        this.later = later;
        this.config = spec.config();
        open();
    }

    @Override
    public Behavior<PartitionCommand> onMessage(PartitionCommand message) {
        if (message instanceof PartitionEvent.Opened opened) {
            return onOpened(opened);
        } else if (message == PartitionEvent.Recover.INSTANCE) {
            if (stop || delete != null) {
                return end(null);
            }
            open();
        } else if (message instanceof PartitionCommand.Configure configure) {
            config = configure.config();
        } else if (message == PartitionCommand.Stop.INSTANCE) {
            stop = true;
        } else if (message instanceof PartitionCommand.Delete toDelete) {
            delete = toDelete.after(delete);
        } else if (message instanceof PartitionCommand.Campaign
                || message instanceof PartitionCommand.Nominate
                || message instanceof PartitionCommand.Withdraw
                || message instanceof PartitionCommand.LeaderKnown
                || message instanceof PartitionCommand.ChangeSet) {
            later.stash(message);
        } else {
            dismiss(message);
        }
        return this;
    }

    private void open() {
        LogConfig opening = config;
        ActorRef<PartitionCommand> self = actor.getSelf();
        PartitionStore.Opener logs = node.logs();
        try {
            node.background().execute(() -> {
                try {
                    self.tell(new PartitionEvent.Opened(
                            SnapshottedStore.over(logs.open(spec.folder(), opening), spec.snapshots()), null));
                } catch (IOException | RuntimeException | Error failure) {
                    self.tell(new PartitionEvent.Opened(null, failure));
                }
            });
        } catch (RejectedExecutionException stopping) {
            stop = true;
            self.tell(PartitionEvent.Recover.INSTANCE);
        }
    }

    private Behavior<PartitionCommand> onOpened(PartitionEvent.Opened opened) {
        if (stop || delete != null) {
            return end(opened.store());
        } else if (opened.store() != null) {
            PartitionStore store = opened.store();
            return AwaitingDisk.begin(this, () -> store.configure(config), failure -> replicating(store, failure));
        } else if (opened.failure() instanceof DiskFullException full) {
            Partition.LOG.warn(
                    "partition {} can't be opened until there is free disk space: {}",
                    spec.partition(),
                    describe(full));
            actor.scheduleOnce(RETRY_WHEN_DISK_IS_FULL, actor.getSelf(), PartitionEvent.Recover.INSTANCE);
            return this;
        }
        return failed(null, null, "opening the log in " + spec.folder(), opened.failure());
    }

    private Behavior<PartitionCommand> replicating(PartitionStore store, Throwable notConfigured) {
        if (notConfigured != null) {
            return failed(store, null, "accessing its log", notConfigured);
        }
        try {
            return later.unstashAll(new Replicating(actor, node, spec.withConfig(config), store));
        } catch (IOException | RuntimeException | Error failure) {
            return failed(store, null, "accessing its log", failure);
        }
    }

    private Behavior<PartitionCommand> end(PartitionStore store) {
        if (store != null || delete != null) {
            return new Resigning(actor, node, spec, store, null, null, delete);
        }
        return stopped();
    }
}
