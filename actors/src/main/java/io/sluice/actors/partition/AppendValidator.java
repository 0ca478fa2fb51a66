/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import io.sluice.log.batch.RecordValidator;
import java.util.concurrent.CompletableFuture;

/** Decides whether clients' batches may enter one partition. Only the partition's leader calls it. */
@FunctionalInterface
public interface AppendValidator {
    /** The error for batches that cannot be judged now. All clients retry after it, and know that nothing was written. */
    ErrorCode RETRY = ErrorCode.NOT_ENOUGH_REPLICAS;

    /** The batches of one append. */
    @FunctionalInterface
    interface Batches {
        /** Applies the log's checks and the validator. Any thread, one at a time. Null if all records pass. */
        Rejected check(RecordValidator validator);
    }

    /**
     * May be called on a network thread, so it must leave waiting and heavy work to other threads.
     *
     * @return completes in bounded time, when the batches are no longer read; with null only if they passed a check
     */
    CompletableFuture<Rejected> validate(Batches batches);
}
