/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.node.produce;

import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import java.util.List;

/**
 * What became of batches that a partition was given.
 *
 * @param baseOffset of the first record; -1 if they were refused, or written long ago
 * @param duplicate they were there already
 * @param failure why they were refused; else null
 * @param batches where each batch is, if they are not one piece of the log; else empty
 */
public record AppendOutcome(long baseOffset, boolean duplicate, ProduceException failure, List<Batch> batches) {
    /**
     * One of several batches.
     *
     * @param records how many it has
     * @param baseOffset of the first; -1 if it was written long ago
     * @param duplicate it was there already
     */
    public record Batch(int records, long baseOffset, boolean duplicate) {}

    /** Takes where a record is, by its place among those of the partition. */
    @FunctionalInterface
    interface Place {
        void at(int index, long offset, boolean duplicate);
    }

    /** In one piece. */
    public AppendOutcome(long baseOffset, boolean duplicate, ProduceException failure) {
        this(baseOffset, duplicate, failure, List.of());
    }

    /** In pieces. */
    public static AppendOutcome inBatches(List<Batch> batches) {
        return new AppendOutcome(
                batches.get(0).baseOffset(), batches.stream().allMatch(Batch::duplicate), null, List.copyOf(batches));
    }

    /** Where each record is; offsets that are not known are -1. */
    void places(int records, Place place) {
        if (batches.isEmpty()) {
            places(0, new Batch(records, failure == null ? baseOffset : -1, duplicate), place);
            return;
        }
        int first = 0;
        for (Batch batch : batches) {
            places(first, batch, place);
            first += batch.records();
        }
    }

    private static void places(int first, Batch batch, Place place) {
        for (int i = 0; i < batch.records(); i++) {
            place.at(first + i, batch.baseOffset() < 0 ? -1 : batch.baseOffset() + i, batch.duplicate());
        }
    }

    static AppendOutcome of(AppendResult result) {
        if (result instanceof AppendResult.Appended appended) {
            return new AppendOutcome(appended.baseOffset(), false, null);
        } else if (result instanceof AppendResult.Duplicate duplicate) {
            return new AppendOutcome(duplicate.baseOffset(), true, null);
        }
        AppendResult.Rejected rejected = (AppendResult.Rejected) result;
        if (rejected.error() == ErrorCode.DUPLICATE_SEQUENCE_NUMBER) {
            // written so long ago that nobody knows the offsets any more
            return new AppendOutcome(-1, true, null);
        }
        return refused(new ProduceException(rejected.error(), rejected.message(), rejected.recordErrors()));
    }

    public static AppendOutcome refused(ProduceException failure) {
        return new AppendOutcome(-1, false, failure);
    }
}
