/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import akka.actor.typed.javadsl.ActorContext;
import io.sluice.log.LogConfig;
import io.sluice.log.LogCorruptException;
import io.sluice.log.file.DiskFullException;
import java.io.IOException;
import java.time.Duration;

/** What a log needs whoever writes it: retention, compaction, forcing, its configuration. */
final class LogUpkeep {
    private final ActorContext<PartitionCommand> actor;
    private final PartitionSpec spec;
    private final PartitionStore store;
    private final Compactions compactions;
    private LogConfig config;
    private boolean forceIsDue;

    LogUpkeep(ActorContext<PartitionCommand> actor, PartitionContext node, PartitionSpec spec, PartitionStore store) {
        this.actor = actor;
        this.spec = spec;
        this.store = store;
        this.compactions = new Compactions(actor, store, node.compactions(), node.meters());
        this.config = spec.config();
    }

    LogConfig config() {
        return config;
    }

    void configure(LogConfig config) throws IOException {
        store.configure(config);
        this.config = config;
        if (store.view().logEndOffset() > store.view().logStartOffset()) {
            written();
        }
        maintain();
    }

    /** The first unforced write starts the timer of {@code flush.ms}. */
    void written() {
        if (!forceIsDue && !config.forcesEveryWrite() && config.flushMs() != Long.MAX_VALUE) {
            forceIsDue = true;
            actor.scheduleOnce(Duration.ofMillis(config.flushMs()), actor.getSelf(), PartitionEvent.ForceDue.INSTANCE);
        }
    }

    void compact(boolean allReplicasInSync) throws IOException {
        compactions.startIfDue(allReplicasInSync);
    }

    /** @return whether the message was for it */
    boolean onMessage(PartitionCommand message) throws IOException {
        if (message == PartitionCommand.Maintain.INSTANCE) {
            maintain();

        } else if (message instanceof PartitionEvent.Compacted compacted) {
            compactions.finish(compacted);
        } else if (message == PartitionEvent.ForceDue.INSTANCE) {
            forceIsDue = false;
            store.forceSoon();
        } else {
            return false;
        }
        return true;
    }

    private void maintain() throws IOException {
        try {
            store.maintain();
        } catch (LogCorruptException corrupt) {
            if (corrupt.offset() < 0) {
                throw corrupt;
            }
            actor.getSelf().tell(new PartitionCommand.Suspect(corrupt.offset()));
        } catch (DiskFullException full) {
            Partition.LOG.warn(
                    "{}: the disk is full; log maintenance is postponed until there is free space", spec.partition());
        }
    }
}
