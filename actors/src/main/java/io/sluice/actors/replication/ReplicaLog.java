/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.replication;

import io.sluice.log.LogView;
import io.sluice.log.TierMark;

/**
 * The log as the core reads and cuts it. Records pass it by: who drives the core writes them (see {@link ReplicaEffect.WriteFetched}).
 * Calls take effect at once. What fails throws {@link java.io.UncheckedIOException}: the core must not be used any more then.
 */
public interface ReplicaLog {
    long startOffset();

    /** The offset that the next record will get. */
    long endOffset();

    /** Whether records count only when they are on disk. Otherwise the replica is suspect after a power loss. */
    default boolean forcesEveryWrite() {
        return false;
    }

    /** A power loss leaves everything below this offset. Tell {@link ReplicaCore#forced} when it has risen. */
    default long forcedOffset() {
        return endOffset();
    }

    /** Leader epoch that wrote {@code offset}; -1 if unknown. */
    int epochAt(long offset);

    /** The end of the largest epoch that is not above {@code epoch}; (-1, -1) if unknown. */
    LogView.EpochEnd endOfEpoch(int epoch);

    /** Cuts the end off; epochs that begin at {@code offset} or later are forgotten. What was cut does not come back after a power loss. */
    void truncateTo(long offset);

    /** Forgets all records and goes on at {@code offset}, or at a later one that it has a snapshot of: what is below is deleted on the leader. */
    void restartAt(long offset);

    /** The first offset that others can fetch. What lies below is deleted, or in the object store. */
    default long localStartOffset() {
        return startOffset();
    }

    /** What this replica knows to be in the object store. */
    default TierMark tier() {
        return TierMark.NONE;
    }

    /**
     * The leader knows this much to be in the store.
     *
     * @param highWatermark from the same answer. Only committed records are evicted, and this may be the last answer
     */
    default void acknowledge(TierMark mark, long highWatermark) {}

    /** Forgets all local records and goes on at the tiered end. The driver has the trailer for it. */
    default void restartAt(long logStart, TierMark mark) {
        throw new UnsupportedOperationException("this log can't be tiered");
    }

    /** Deletes what the leader has deleted: records below {@code offset}, all of them committed. */
    void deleteBefore(long offset);
}
