/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.producer;

import io.sluice.log.LogCorruptException;
import io.sluice.log.format.CheckedFormat;
import io.sluice.log.transaction.OpenTransactions;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The content of a {@code .snapshot} file: a partition's producers as of one offset. Big-endian.
 * <pre>
 *    0  header of {@link CheckedFormat}: "SLPS", version 2
 *   12  logEndOffset     int64   the state holds every batch below it and none from it on
 *   20  firstAbortOffset int64   2^63-1: none. Reserved in version 1
 *   28  producers        int32
 *   32  then for each producer, in the order of its last use:
 *       +0   producerId               int64
 *       +8   lastSeenMs               int64
 *       +16  transactionFirstOffset   int64   -1: none open
 *       +24  coordinatorEpoch         int32   -1: no marker seen
 *       +28  epoch                    int16
 *       +30  batches                  int16   0..5
 *       +32  lastMarkerOffset         int64   -1: none. Not in version 1
 *       +40  then for each batch, oldest first:
 *            +0  lastOffset     int64
 *            +8  timestampMs    int64   -1: create time
 *            +16 baseSequence   int32
 *            +20 lastSequence   int32
 *       then up to the end, for each ended transaction whose marker was not below the high watermark:
 *       +0   firstOffset    int64
 *       +8   markerOffset   int64
 * </pre>
 *
 * @param logEndOffset the state holds every batch below it and none from it on
 * @param firstAbortOffset the log's first marker that aborted records. Its segment and all later ones have an
 *     {@code .aborted} file, so recovery can tell a lost file from a segment without aborts
 * @param producers by producer id, in the order of last use
 */
public record ProducerSnapshot(
        long logEndOffset,
        long firstAbortOffset,
        Map<Long, ProducerState> producers,
        List<OpenTransactions.Unconfirmed> unconfirmed) {
    /** No transaction was ever aborted. */
    public static final long NO_ABORT = Long.MAX_VALUE;

    /** Of a log without records. */
    public static final ProducerSnapshot EMPTY = new ProducerSnapshot(0, NO_ABORT, Map.of(), List.of());

    private static final CheckedFormat FORMAT = new CheckedFormat("producer snapshot", 0x534C5053, (short) 2);
    private static final CheckedFormat VERSION_1 = new CheckedFormat(FORMAT.name(), FORMAT.magic(), (short) 1);
    private static final int HEAD_BYTES = 20;
    private static final int PRODUCER_BYTES = 40;
    private static final int BATCH_BYTES = 24;
    private static final int UNCONFIRMED_BYTES = 16;

    public ProducerSnapshot {
        producers = Collections.unmodifiableMap(new LinkedHashMap<>(producers));
        unconfirmed = List.copyOf(unconfirmed);
    }

    /**
     * What a replay can begin with at an earlier offset, below which all transactions have ended. It lacks the batches
     * that later ones have pushed out, so the replay is exact again when it has passed this snapshot.
     */
    public ProducerSnapshot rewoundTo(long offset) {
        Map<Long, ProducerState> earlier = new LinkedHashMap<>();
        producers.forEach((id, state) -> earlier.put(
                id,
                new ProducerState(
                        state.epoch(),
                        state.lastSeenMs(),
                        state.coordinatorEpoch(),
                        state.lastMarkerOffset(),
                        ProducerState.NO_TRANSACTION,
                        state.batches().stream()
                                .filter(batch -> batch.lastOffset() < offset)
                                .toList())));
        return new ProducerSnapshot(offset, NO_ABORT, earlier, List.of());
    }

    /** The file's content, ready to be read. */
    public static ByteBuffer encode(ProducerSnapshot snapshot) {
        int bytes = HEAD_BYTES + UNCONFIRMED_BYTES * snapshot.unconfirmed().size();
        for (ProducerState state : snapshot.producers().values()) {
            bytes += PRODUCER_BYTES + BATCH_BYTES * state.batches().size();
        }
        ByteBuffer out = FORMAT.begin(bytes);
        out.putLong(snapshot.logEndOffset()).putLong(snapshot.firstAbortOffset());
        out.putInt(snapshot.producers().size());
        snapshot.producers().forEach((producerId, state) -> {
            out.putLong(producerId).putLong(state.lastSeenMs()).putLong(state.transactionFirstOffset());
            out.putInt(state.coordinatorEpoch()).putShort(state.epoch());
            out.putShort((short) state.batches().size()).putLong(state.lastMarkerOffset());
            for (BatchMetadata batch : state.batches()) {
                out.putLong(batch.lastOffset()).putLong(batch.timestampMs());
                out.putInt(batch.baseSequence()).putInt(batch.lastSequence());
            }
        });
        snapshot.unconfirmed().forEach(ended -> out.putLong(ended.firstOffset()).putLong(ended.markerOffset()));
        return FORMAT.seal(out);
    }

    /**
     * Reads a file's content, from the buffer's position to its limit.
     *
     * @param file its name, for the error
     * @throws LogCorruptException if it is not whole; the log then rebuilds the state from an older snapshot or its segments
     */
    public static ProducerSnapshot decode(ByteBuffer content, String file) throws LogCorruptException {
        boolean version1 = VERSION_1.isVersionOf(content);
        ByteBuffer in = (version1 ? VERSION_1 : FORMAT).open(content, HEAD_BYTES, file);
        long logEndOffset = in.getLong();
        long firstAbortOffset = in.getLong();
        Map<Long, ProducerState> producers = decodeProducers(in, version1, file);
        List<OpenTransactions.Unconfirmed> unconfirmed = new ArrayList<>();
        while (!version1 && in.remaining() >= UNCONFIRMED_BYTES) {
            unconfirmed.add(new OpenTransactions.Unconfirmed(in.getLong(), in.getLong()));
        }
        if (in.hasRemaining()) {
            throw CheckedFormat.corrupt(file, "has " + in.remaining() + " unexpected bytes at its end");
        }
        return new ProducerSnapshot(logEndOffset, version1 ? NO_ABORT : firstAbortOffset, producers, unconfirmed);
    }

    private static Map<Long, ProducerState> decodeProducers(ByteBuffer in, boolean version1, String file)
            throws LogCorruptException {
        int producerBytes = version1 ? PRODUCER_BYTES - Long.BYTES : PRODUCER_BYTES;
        int count = in.getInt();
        if (count < 0 || (long) count * producerBytes > in.remaining()) {
            throw CheckedFormat.corrupt(
                    file, "says " + count + " producers, which do not fit into " + in.remaining() + " bytes");
        }
        Map<Long, ProducerState> producers = new LinkedHashMap<>();
        for (int i = 0; i < count; i++) {
            if (in.remaining() < producerBytes) {
                throw CheckedFormat.corrupt(file, "ends in the middle of producer " + i + " of " + count);
            }
            long producerId = in.getLong();
            long lastSeenMs = in.getLong();
            long transaction = in.getLong();
            int coordinatorEpoch = in.getInt();
            short epoch = in.getShort();
            int batches = in.getShort();
            long lastMarkerOffset = version1 ? -1 : in.getLong();
            if (batches < 0 || batches > ProducerStates.REMEMBERED_BATCHES || batches * BATCH_BYTES > in.remaining()) {
                throw CheckedFormat.corrupt(file, "says " + batches + " batches for producer " + producerId);
            }
            List<BatchMetadata> remembered = new ArrayList<>(batches);
            for (int b = 0; b < batches; b++) {
                long lastOffset = in.getLong();
                long timestampMs = in.getLong();
                int baseSequence = in.getInt();
                remembered.add(new BatchMetadata(baseSequence, in.getInt(), lastOffset, timestampMs));
            }
            producers.put(
                    producerId,
                    new ProducerState(epoch, lastSeenMs, coordinatorEpoch, lastMarkerOffset, transaction, remembered));
        }
        return producers;
    }
}
