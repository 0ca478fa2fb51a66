/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.nio.ByteBuffer;
import java.util.function.LongToIntFunction;

/**
 * A piece of a log for the repair of another replica.
 *
 * @param batches whole batches; compaction may have left none
 * @param endOffset the source has no other batches between the requested offset and this one
 */
public record VerifiedBatches(ByteBuffer batches, long endOffset) {
    /**
     * Takes the batches of a range from consecutive bytes of a log, as far as they are whole, intact and in order.
     *
     * @param bytes empty if the log has no batch in the range
     * @throws LogCorruptException if the first batch is not usable
     */
    public static VerifiedBatches of(ByteBuffer bytes, long from, long to) throws LogCorruptException {
        int start = bytes.position();
        int end = start;
        long next = bytes.hasRemaining() ? 0 : to;
        for (Batch batch : Batch.in(bytes)) {
            if (batch.magic() != BatchHeader.MAGIC_V2 || !batch.isCrcValid() || batch.baseOffset() < next) {
                break;
            }
            if (batch.baseOffset() >= to) {
                next = Math.max(next, to);
                break;
            }
            next = batch.lastOffset() + 1;
            end += batch.sizeInBytes();
            if (next <= from) {
                start = end;
            }
        }
        if (next <= from) {
            throw new LogCorruptException("no intact batch at offset " + from, from);
        }
        return new VerifiedBatches(bytes.slice(start, end - start), next);
    }

    /** @param epochAt negative where the log's history says nothing */
    public VerifiedBatches requireEpochs(LongToIntFunction epochAt) throws LogCorruptException {
        for (Batch batch : Batch.in(batches)) {
            int epoch = epochAt.applyAsInt(batch.lastOffset());
            if (epoch >= 0 && epoch != batch.leaderEpoch()) {
                throw new LogCorruptException(
                        "the batch at offset " + batch.baseOffset() + " has leader epoch " + batch.leaderEpoch()
                                + " instead of " + epoch,
                        batch.baseOffset());
            }
        }
        return this;
    }
}
