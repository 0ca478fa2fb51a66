/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.tier;

import io.sluice.log.AbortedTransaction;
import io.sluice.log.LogCorruptException;
import io.sluice.log.epoch.LeaderEpochHistory;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.producer.ProducerSnapshot;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What follows the batches of a segment in the store, and makes the object complete in itself. Big-endian.
 *
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLTT", version 1
 *   12  chunks int32, then for each:  baseOffset int64 | endOffset int64 | position int32 | bytes int32 | maxTimestampMs int64 | crc int32
 *       aborted int32, then for each: producerId int64 | firstOffset int64 | lastOffset int64
 *       bytes int32, then a {@link LeaderEpochHistory}
 *       a {@link ProducerSnapshot} up to the end
 * </pre>
 *
 * @param aborted all transactions that overlap the object, even if their markers come later
 * @param epochs from the log start to the end of the object
 * @param producers as of the end of the object. No transaction is open in it: each that began below has ended, and
 *     {@code aborted} tells how
 */
public record Trailer(
        List<Chunk> chunks, List<AbortedTransaction> aborted, LeaderEpochHistory epochs, ProducerSnapshot producers) {

    private static final CheckedFormat FORMAT = new CheckedFormat("trailer of a segment", 0x534C5454, (short) 1);
    private static final int COUNTS_BYTES = 12;
    private static final int CHUNK_BYTES = 36;
    private static final int ABORTED_BYTES = 24;
    private static final int PRODUCER_HEAP_BYTES = 350;

    /**
     * A run of whole batches, which is downloaded as one.
     *
     * @param maxTimestampMs of its records, without markers; -1 if there is none
     * @param crc CRC32C of its bytes
     */
    public record Chunk(long baseOffset, long endOffset, int position, int bytes, long maxTimestampMs, int crc) {}

    /** For a log that has lost all records below an offset. */
    public static Trailer ofNothing(long endOffset) {
        return new Trailer(
                List.of(),
                List.of(),
                LeaderEpochHistory.EMPTY,
                new ProducerSnapshot(endOffset, ProducerSnapshot.NO_ABORT, Map.of(), List.of()));
    }

    /** Roughly. */
    long heapBytes() {
        return 2L * ((long) CHUNK_BYTES * chunks.size() + (long) ABORTED_BYTES * aborted.size())
                + (long) PRODUCER_HEAP_BYTES * producers.producers().size();
    }

    ByteBuffer encode() {
        ByteBuffer history = epochs.encode();
        ByteBuffer snapshot = ProducerSnapshot.encode(producers);
        ByteBuffer out = FORMAT.begin(COUNTS_BYTES
                + CHUNK_BYTES * chunks.size()
                + ABORTED_BYTES * aborted.size()
                + history.remaining()
                + snapshot.remaining());
        out.putInt(chunks.size());
        for (Chunk chunk : chunks) {
            out.putLong(chunk.baseOffset())
                    .putLong(chunk.endOffset())
                    .putInt(chunk.position())
                    .putInt(chunk.bytes());
            out.putLong(chunk.maxTimestampMs()).putInt(chunk.crc());
        }
        out.putInt(aborted.size());
        aborted.forEach(
                one -> out.putLong(one.producerId()).putLong(one.firstOffset()).putLong(one.lastOffset()));
        return FORMAT.seal(out.putInt(history.remaining()).put(history).put(snapshot));
    }

    /** The trailer of this segment, and of no other. */
    public static Trailer decode(ByteBuffer content, Manifest.Entry segment, String key) throws LogCorruptException {
        Trailer trailer = decode(content, key);
        if (trailer.producers().logEndOffset() != segment.endOffset()) {
            throw new LogCorruptException("object " + key + " has the content of another object");
        }
        return trailer;
    }

    private static Trailer decode(ByteBuffer content, String key) throws LogCorruptException {
        String what = "the trailer of object " + key;
        ByteBuffer in = FORMAT.open(content, COUNTS_BYTES, what);
        List<Chunk> chunks = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            chunks.add(new Chunk(in.getLong(), in.getLong(), in.getInt(), in.getInt(), in.getLong(), in.getInt()));
        }
        List<AbortedTransaction> aborted = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            aborted.add(new AbortedTransaction(in.getLong(), in.getLong(), in.getLong()));
        }
        int historyBytes = in.getInt();
        LeaderEpochHistory epochs = LeaderEpochHistory.decode(in.slice(in.position(), historyBytes), what);
        return new Trailer(
                chunks, aborted, epochs, ProducerSnapshot.decode(in.position(in.position() + historyBytes), what));
    }
}
