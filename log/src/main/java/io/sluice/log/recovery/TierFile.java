/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.LogCorruptException;
import io.sluice.log.TierMark;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.format.CheckedFormat;
import java.nio.ByteBuffer;

/**
 * The file {@code tier} of a tiered log, which lets it start without the store. Replacing this file is what evicts
 * segments. It has the leader epochs of the evicted records, because these can't be rebuilt from the log. Big-endian.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLTF", version 1
 *   12  generation int32 | tieredEnd int64 | tieredBytes int64 | logStartOffset int64 | evictedBefore int64
 *   48  a {@link LeaderEpochHistory}
 * </pre>
 *
 * @param evictedBefore the records below it are in the store only
 */
public record TierFile(TierMark mark, long logStartOffset, long evictedBefore, LeaderEpochHistory epochs) {
    /** Stands for a file that does not exist. */
    public static final TierFile NONE = new TierFile(TierMark.NONE, 0, 0, LeaderEpochHistory.EMPTY);

    private static final CheckedFormat FORMAT = new CheckedFormat("state of a tiered log", 0x534C5446, (short) 1);
    private static final int HEAD_BYTES = 36;

    /** The whole history, of which the log has supplied its own part. */
    LeaderEpochHistory epochsWith(LeaderEpochHistory local) {
        LeaderEpochHistory all = epochs;
        for (LeaderEpochHistory.Entry entry :
                local.truncateFromStart(evictedBefore).entries()) {
            if (entry.epoch() > all.lastEpoch()) {
                all = all.assign(entry.epoch(), entry.startOffset());
            }
        }
        return all;
    }

    ByteBuffer encode() {
        ByteBuffer history = epochs.encode();
        ByteBuffer out = FORMAT.begin(HEAD_BYTES + history.remaining());
        out.putInt(mark.generation()).putLong(mark.endOffset()).putLong(mark.bytes());
        return FORMAT.seal(out.putLong(logStartOffset).putLong(evictedBefore).put(history));
    }

    static TierFile decode(ByteBuffer content, String file) throws LogCorruptException {
        ByteBuffer in = FORMAT.open(content, HEAD_BYTES, file);
        return new TierFile(
                new TierMark(in.getInt(), in.getLong(), in.getLong()),
                in.getLong(),
                in.getLong(),
                LeaderEpochHistory.decode(in, file));
    }
}
