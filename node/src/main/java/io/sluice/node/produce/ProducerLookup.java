/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.ErrorCode;
import java.util.List;

/**
 * Asks a partition's leader what it has of a named producer. It writes nothing.
 *
 * @param gapless the topic has one partition, so the records of a batch have consecutive numbers
 * @param timeoutMs how long to wait until the producer's last batch is committed
 * @param records to compare with the log, in rising order
 */
public record ProducerLookup(Kind kind, long producerId, boolean gapless, int timeoutMs, List<Fingerprint> records)
        implements RemoteAppends.Call {
    /** What is asked. */
    public enum Kind {
        /** Which of the records are repeats. Without records: the last number, or a failure if it is not exact. */
        REPEATS,
        /** The last number, committed or not. The log is not read. */
        LAST_NUMBER,
        /** See {@link CopySearch#refuseCopies()}. */
        COPIES,
        /** See {@link CopySearch#refuseRestOfLastBatch()}. */
        REST_OF_LAST_BATCH
    }

    /**
     * What the partition has committed.
     *
     * @param lastSequence number of the producer's last record; -1 if the partition does not know the producer
     * @param exact false if the numbers of the last batch may have gaps, so that the last one may be higher
     * @param repeated where the first of the records are; those after them are new
     * @param failure why the question has no answer; else null
     */
    public record Result(
            int lastSequence, boolean exact, List<AppendOutcome.Batch> repeated, ProduceException failure) {
        static final Result UNKNOWN_PRODUCER = new Result(-1, true, List.of(), null);

        public static Result failed(ErrorCode error, String message) {
            return new Result(-1, true, List.of(), new ProduceException(error, message));
        }
    }
}
