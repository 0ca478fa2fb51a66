/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.LogCorruptException;
import io.sluice.log.TierMark;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.producer.ProducerSnapshot;
import java.nio.ByteBuffer;

/**
 * The file {@code tier} of a tiered log, which lets it start without the store. Replacing this file is what evicts
 * segments. It has the leader epochs and the producers of the evicted records, because these can't be rebuilt from the
 * log. Big-endian.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLTF", version 1
 *   12  generation int32 | tieredEnd int64 | tieredBytes int64 | logStartOffset int64 | evictedBefore int64
 *   48  bytes int32, then a {@link LeaderEpochHistory}
 *       a {@link ProducerSnapshot} as of evictedBefore, up to the end
 * </pre>
 *
 * @param evictedBefore the records below it are in the store only
 * @param producers as of that offset, without open transactions: each that began below it has ended
 */
public record TierFile(
        TierMark mark, long logStartOffset, long evictedBefore, LeaderEpochHistory epochs, ProducerSnapshot producers) {
    /** Stands for a file that does not exist. */
    public static final TierFile NONE =
            new TierFile(TierMark.NONE, 0, 0, LeaderEpochHistory.EMPTY, ProducerSnapshot.EMPTY);

    private static final CheckedFormat FORMAT = new CheckedFormat("state of a tiered log", 0x534C5446, (short) 1);
    private static final int HEAD_BYTES = 40;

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
        ByteBuffer snapshot = ProducerSnapshot.encode(producers);
        ByteBuffer out = FORMAT.begin(HEAD_BYTES + history.remaining() + snapshot.remaining());
        out.putInt(mark.generation()).putLong(mark.endOffset()).putLong(mark.bytes());
        out.putLong(logStartOffset).putLong(evictedBefore);
        return FORMAT.seal(out.putInt(history.remaining()).put(history).put(snapshot));
    }

    static TierFile decode(ByteBuffer content, String file) throws LogCorruptException {
        ByteBuffer in = FORMAT.open(content, HEAD_BYTES, file);
        TierMark mark = new TierMark(in.getInt(), in.getLong(), in.getLong());
        long logStartOffset = in.getLong();
        long evictedBefore = in.getLong();
        int historyBytes = in.getInt();
        LeaderEpochHistory epochs = LeaderEpochHistory.decode(in.slice(in.position(), historyBytes), file);
        ProducerSnapshot producers = ProducerSnapshot.decode(in.position(in.position() + historyBytes), file);
        return new TierFile(mark, logStartOffset, evictedBefore, epochs, producers);
    }
}
