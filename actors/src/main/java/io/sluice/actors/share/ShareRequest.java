/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.share;

import io.sluice.log.ErrorCode;
import java.util.List;
import java.util.UUID;

/**
 * A request to a share partition. Locks belong to an <em>owner</em>: a random id that a session, subscription or lease chooses for itself.
 *
 * @param <R> its response
 */
public sealed interface ShareRequest<R extends ShareResponse> {
    /** Asks for the lock duration of the group. */
    int GROUP_LOCK = 0;

    ShareKey key();

    R failed(ErrorCode error, String message);

    /**
     * Locks the next records. It does not wait for records; {@link Await} does.
     *
     * @param maxRecords never exceeded
     * @param maxBytes of the stored batches; exceeded only by a single batch
     * @param lockMs {@link #GROUP_LOCK}, or a duration that is adjusted to the bounds of the broker
     * @param takesSuspects see {@link Suspect}
     */
    record Acquire(ShareKey key, UUID owner, int maxRecords, int maxBytes, int lockMs, boolean takesSuspects)
            implements ShareRequest<ShareResponse.Acquired> {
        /** Locks nothing, but starts the share partition. That fixes its start offset if it has none. */
        public static Acquire nothing(ShareKey key) {
            return new Acquire(key, new UUID(0, 0), 0, 0, GROUP_LOCK, false);
        }

        @Override
        public ShareResponse.Acquired failed(ErrorCode error, String message) {
            return new ShareResponse.Acquired(error, message, 0, List.of(), Suspect.NONE);
        }
    }

    /** A request whose response is only its outcome. */
    sealed interface Plain extends ShareRequest<ShareResponse.Done> {
        @Override
        default ShareResponse.Done failed(ErrorCode error, String message) {
            return new ShareResponse.Done(error, message);
        }
    }

    /** Is answered as soon as records are available. It locks nothing, so another owner may be faster. */
    record Await(ShareKey key) implements Plain {}

    /**
     * Applies all acknowledgements or none, and is answered when they are committed. The error is {@code INVALID_RECORD_STATE} if the owner does not hold one of
     * the offsets.
     *
     * @param acknowledgements ascending, without overlap
     */
    record Acknowledge(ShareKey key, UUID owner, List<Acknowledgement> acknowledgements) implements Plain {
        /** {@link Acknowledgement#GROUP_BACKOFF} if the owner has chosen no delay. */
        public long longestDelayMs() {
            return acknowledgements.stream()
                    .mapToLong(Acknowledgement::delayMs)
                    .max()
                    .orElse(Acknowledgement.GROUP_BACKOFF);
        }

        public boolean hasDelay() {
            return longestDelayMs() != Acknowledgement.GROUP_BACKOFF;
        }
    }

    /**
     * Returns everything that the owner holds.
     *
     * @param unused whether no program has got these records. Otherwise they count, because one may be why it has ended
     */
    record Release(ShareKey key, UUID owner, boolean unused) implements Plain {}

    /**
     * Makes the record of a dead letter available to its group again, once. Is answered when that is committed.
     *
     * @param redrives how often the record had been sent back before it became this dead letter
     */
    record Redrive(ShareKey key, long offset, int redrives, boolean validateOnly)
            implements ShareRequest<ShareResponse.Redriven> {
        @Override
        public ShareResponse.Redriven failed(ErrorCode error, String message) {
            return new ShareResponse.Redriven(error, message, false);
        }
    }

    /** Returns records that were locked for the owner but never sent to it. These deliveries do not count. */
    record Undo(ShareKey key, UUID owner, List<AcquiredRange> ranges) implements Plain {}

    /** Tells the partition that its stored state may have been replaced or deleted. */
    record Verify(ShareKey key) implements Plain {}

    /** Asks for the progress of the group. */
    record Describe(ShareKey key) implements ShareRequest<ShareResponse.Described> {
        @Override
        public ShareResponse.Described failed(ErrorCode error, String message) {
            return new ShareResponse.Described(error, message, -1, -1, -1, 0, 0, ShareResponse.Delays.NONE, List.of());
        }
    }
}
