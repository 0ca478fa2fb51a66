/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.replication.Loss;
import io.sluice.actors.replication.ReplicaEffect;
import io.sluice.log.OffsetJumps;
import java.io.IOException;
import org.slf4j.Logger;

/**
 * Moves the end of a log past all offsets that lost records may have had, when an election without a trusted majority
 * ends. Readers that were ahead then continue with the first new record. The controller numbers the jumps, because a lost
 * disk takes the earlier ones with it.
 *
 * <p>This class is not thread-safe: its partition's actor owns it.
 */
final class LossJump {
    private static final int NO_ATTEMPT = -1;

    private final PartitionContext node;
    private final TopicPartition partition;
    private final PartitionStore store;
    private Loss loss = Loss.NONE;
    private int attempt = NO_ATTEMPT;
    private PartitionCommand.SetConfirmed confirmed;
    private long servesFrom;

    LossJump(PartitionContext node, TopicPartition partition, PartitionStore store) {
        this.node = node;
        this.partition = partition;
        this.store = store;
    }

    /** Call after a write, before it is acknowledged. A log whose only records are lost must not pass for one never written. */
    void written() throws IOException {
        if (!store.forcesEveryWrite() && store.forcedOffset() == 0) {
            store.force();
        }
    }

    void confirm(ReplicaEffect.ConfirmSet request) {
        loss = request.loss();
        attempt = attempt == NO_ATTEMPT ? request.epoch() : attempt;
        node.observer().confirmsSet(partition, request, attempt);
    }

    /** The answer to the candidacy that is under way. */
    void confirmed(PartitionCommand.SetConfirmed answer) {
        confirmed = answer;
    }

    /** The node reports replaced disks, in one line for all partitions. */
    void report(int source, long logEnd, Logger log) {
        if (loss == Loss.POSSIBLE && !node.observer().isRestoring()) {
            log.error(
                    "{}: no majority of intact replicas: continuing with the log of broker {}; records from offset {} on"
                            + " may be lost",
                    partition,
                    source,
                    logEnd);
        }
    }

    /**
     * Call when an epoch begins, before the state that makes this replica trusted is stored. From then on, an ordinary
     * election may choose this log.
     *
     * @return whether the log has grown
     */
    boolean lead(int epoch) throws IOException {
        int jump = confirmed != null && confirmed.epoch() == epoch ? confirmed.jump() : 0;
        reset();
        if (jump == 0) {
            return false;
        }
        long end = store.view().logEndOffset();
        // The log knows better if the metadata has lost records too.
        servesFrom = OffsetJumps.target(end, Math.max(jump, OffsetJumps.count(end) + 1));
        InitialJump.write(store, end, epoch, node.clock());
        InitialJump.write(store, servesFrom - 1, epoch, node.clock());
        store.force();
        return true;
    }

    /** The partition has a leader. */
    void reset() {
        attempt = NO_ATTEMPT;
        confirmed = null;
        servesFrom = 0;
    }

    /** A lower high watermark would put the readers that are ahead out of range. */
    boolean mayServe(long highWatermark) {
        return highWatermark >= servesFrom;
    }
}
