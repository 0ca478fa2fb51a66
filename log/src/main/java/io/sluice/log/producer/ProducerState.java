/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.producer;

import io.sluice.log.batch.EndMarker;
import java.util.List;

/**
 * What one partition knows of one producer at one moment. Immutable.
 *
 * @param epoch the producer's epoch; batches of an older one are refused
 * @param lastSeenMs the broker's time of its last batch or marker, milliseconds since the epoch
 * @param coordinatorEpoch epoch of the transaction coordinator that wrote the last marker, or -1
 * @param lastMarkerOffset offset of that marker, or -1
 * @param transactionFirstOffset first offset of its open transaction, or -1
 * @param batches its last batches in this epoch, oldest first, at most {@link ProducerStates#REMEMBERED_BATCHES}; empty if it
 *     has only sent markers in this epoch
 */
public record ProducerState(
        short epoch,
        long lastSeenMs,
        int coordinatorEpoch,
        long lastMarkerOffset,
        long transactionFirstOffset,
        List<BatchMetadata> batches) {

    /** No transaction is open. */
    public static final long NO_TRANSACTION = -1L;

    /** No transaction marker was ever seen. */
    public static final int NO_COORDINATOR = -1;

    /** The state before a producer's first batch. */
    static final ProducerState NEW = new ProducerState((short) -1, -1, NO_COORDINATOR, -1, NO_TRANSACTION, List.of());

    public ProducerState {
        batches = List.copyOf(batches);
    }

    /** Its last batch in this epoch, or null. */
    public BatchMetadata lastBatch() {
        return batches.isEmpty() ? null : batches.get(batches.size() - 1);
    }

    /** Sequence of its last record in this epoch, or -1. */
    public int lastSequence() {
        return batches.isEmpty() ? -1 : batches.get(batches.size() - 1).lastSequence();
    }

    /** Offset of its last record in this epoch, or -1. */
    public long lastOffset() {
        return batches.isEmpty() ? -1 : batches.get(batches.size() - 1).lastOffset();
    }

    /** The sequence that its next batch must begin with. */
    public int nextSequence() {
        return batches.isEmpty() ? 0 : Sequences.plus(lastSequence(), 1);
    }

    /** The same producer, for a place at which its transaction is known to have ended. */
    public ProducerState withoutTransaction() {
        return new ProducerState(epoch, lastSeenMs, coordinatorEpoch, lastMarkerOffset, NO_TRANSACTION, batches);
    }

    public boolean inTransaction() {
        return transactionFirstOffset != NO_TRANSACTION;
    }

    /** @param batch null if it has no sequence numbers */
    ProducerState afterBatch(short newEpoch, BatchMetadata batch, long transaction, long nowMs) {
        List<BatchMetadata> remembered = batch == null ? batchesOf(newEpoch) : append(batchesOf(newEpoch), batch);
        long first = inTransaction() ? transactionFirstOffset : transaction;
        return new ProducerState(newEpoch, nowMs, coordinatorEpoch, lastMarkerOffset, first, remembered);
    }

    ProducerState afterMarker(EndMarker marker, long offset, long nowMs) {
        short newEpoch = marker.producerEpoch();
        return new ProducerState(
                newEpoch, nowMs, marker.coordinatorEpoch(), offset, NO_TRANSACTION, batchesOf(newEpoch));
    }

    private List<BatchMetadata> batchesOf(short newEpoch) {
        return newEpoch == epoch ? batches : List.of();
    }

    private static List<BatchMetadata> append(List<BatchMetadata> old, BatchMetadata batch) {
        int kept = Math.min(old.size(), ProducerStates.REMEMBERED_BATCHES - 1);
        BatchMetadata[] all = new BatchMetadata[kept + 1];
        for (int i = 0; i < kept; i++) {
            all[i] = old.get(old.size() - kept + i);
        }
        all[kept] = batch;
        return List.of(all);
    }
}
