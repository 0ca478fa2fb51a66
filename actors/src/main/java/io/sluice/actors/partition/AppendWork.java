/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.actors.partition;

import io.sluice.actors.dispatch.PartitionCaller;
import io.sluice.log.batch.BatchHeader;
import io.sluice.log.batch.Compression;
import io.sluice.log.batch.Expansion;
import java.nio.ByteBuffer;

/**
 * How much work an append is at most, in bytes of records to check. The check of a batch cannot be interrupted, so this
 * must be known before a {@link PartitionCaller} begins with it.
 */
final class AppendWork {
    /** To check and write this much takes about as long as it took the caller to read it from its socket. */
    static final int CALLER_SENT_MAX_BYTES = 256 << 10;

    /** What a caller checks at most after decompression. The worst case is a million empty headers. */
    static final int CALLER_MAX = 2 << 20;

    /** Too much for a caller. */
    static final long LARGE = CALLER_MAX + 1L;

    private AppendWork() {}

    /**
     * Stops at a malformed header, as the log does.
     *
     * @param stored the codec of the topic; null if it keeps the producer's
     */
    static long of(ByteBuffer batches, Compression stored) {
        if (batches.remaining() > CALLER_SENT_MAX_BYTES) {
            return LARGE;
        }
        long work = 0;
        int at = batches.position();
        while (batches.limit() - at >= BatchHeader.SIZE && work <= CALLER_MAX) {
            long size = BatchHeader.sizeInBytes(batches, at);
            Compression codec = Compression.ofId(BatchHeader.codecId(batches, at));
            if (size < BatchHeader.SIZE || size > batches.limit() - at || codec == null) {
                break;
            } else if (stored != null && codec != stored) {
                // At a high level, even a small batch takes long to compress.
                return LARGE;
            } else if (codec == Compression.NONE) {
                work += size;
            } else {
                ByteBuffer records = batches.slice(at + BatchHeader.SIZE, (int) size - BatchHeader.SIZE);
                work += Expansion.bound(codec, records, CALLER_MAX);
            }
            at += (int) size;
        }
        return work;
    }
}
