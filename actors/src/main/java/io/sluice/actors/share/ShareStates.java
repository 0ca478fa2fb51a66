/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import io.sluice.log.ErrorCode;
import java.util.Collection;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/**
 * Creates and deletes the state of share partitions, for the group coordinator. Thread-safe. Each call is one attempt and may be repeated. Its result is the
 * first error of any partition, and never an exception.
 */
public interface ShareStates {
    /** The start offset is chosen by {@code share.auto.offset.reset} when the partition is first read. */
    long BY_RESET_POLICY = -1;

    /**
     * Replaces the state of partitions. A repeated call changes nothing.
     *
     * @param stateEpoch the group epoch. The result is {@code FENCED_STATE_EPOCH} if a partition has a higher one from this term, or state from a later term
     * @param startOffsets by partition
     */
    CompletableFuture<ErrorCode> initialize(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Map<Integer, Long> startOffsets);

    /**
     * Deletes the state of partitions.
     *
     * @param stateEpoch the group epoch. State with a higher epoch or from a later term stays, so that a late request does no harm
     */
    CompletableFuture<ErrorCode> delete(
            String group, CoordinatorTerm term, int stateEpoch, UUID topicId, Collection<Integer> partitions);

    /** Ends a queue's claim to the records since its creation. {@link #delete} does this too. */
    default CompletableFuture<ErrorCode> forgetCreation(String group) {
        return CompletableFuture.completedFuture(ErrorCode.NONE);
    }
}
