/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.actors.replication.RemoteLogs.Answer;
import io.sluice.kafka.link.LinkAnswer;
import io.sluice.kafka.wire.MalformedRequestException;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.AbortedTransaction;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import io.sluice.log.LogView;
import java.util.ArrayList;
import java.util.List;

/**
 * The answer to one question about a log.
 *
 * <pre>
 *  int64 number | int16 error | int32 leader epoch
 *  int64 log start | int64 end of what may be read | int64 log end | int64 found, -1 = none
 *  only if found = -2:  int32 count | { int64 producer id | int64 first offset | int64 last offset } ...     aborted transactions
 *  int32 length of records | records
 * </pre>
 *
 * <p>With an error, {@code found} and the end of what may be read can name damaged offsets.
 *
 * @param slice the records
 */
record LogReadPart(long number, Answer answer, LogSlice slice) implements LinkAnswer {
    private static final int BYTES = 8 + 2 + 4 + 4 * 8;
    private static final int ABORTED_BYTES = 3 * 8;
    private static final long ABORTED_FOLLOW = -2;

    static LogReadPart failed(long number, ErrorCode error) {
        return new LogReadPart(number, Answer.failed(error), null);
    }

    /** What a leader's log has to say. */
    static LogReadPart of(
            long number, ErrorCode error, int epoch, LogView view, LogView.Bound bound, long found, LogSlice slice) {
        return new LogReadPart(
                number,
                new Answer(
                        error,
                        epoch,
                        view.logStartOffset(),
                        end(view, bound),
                        view.logEndOffset(),
                        found,
                        null,
                        () -> {}),
                slice);
    }

    LogReadPart withAborted(List<AbortedTransaction> aborted) {
        return new LogReadPart(number, answer.withAborted(aborted), slice);
    }

    /** Up to where a reader may read. */
    static long end(LogView view, LogView.Bound bound) {
        return bound == LogView.Bound.HIGH_WATERMARK ? view.highWatermark() : view.lastStableOffset();
    }

    @Override
    public int sizeInBytes() {
        return answer.aborted().isEmpty()
                ? BYTES
                : BYTES + Integer.BYTES + answer.aborted().size() * ABORTED_BYTES;
    }

    @Override
    public void write(ByteBuf out) {
        out.writeLong(number);
        out.writeShort(answer.error().code());
        out.writeInt(answer.leaderEpoch());
        out.writeLong(answer.logStartOffset());
        out.writeLong(answer.endOffset());
        out.writeLong(answer.logEndOffset());
        if (answer.aborted().isEmpty()) {
            out.writeLong(answer.found());
            return;
        }
        out.writeLong(ABORTED_FOLLOW);
        out.writeInt(answer.aborted().size());
        for (AbortedTransaction aborted : answer.aborted()) {
            out.writeLong(aborted.producerId());
            out.writeLong(aborted.firstOffset());
            out.writeLong(aborted.lastOffset());
        }
    }

    /**
     * One that has come: its records are a part of the frame.
     *
     * @param recordsAt where they begin
     * @param recordsBytes 0 if there are none
     */
    record Received(long number, Answer answer, int recordsAt, int recordsBytes) {
        /** The answer with the records that are in the frame, which the caller keeps until {@code release} is run. */
        Answer withRecords(ByteBuf frame, Runnable release) {
            return new Answer(
                    answer.error(),
                    answer.leaderEpoch(),
                    answer.logStartOffset(),
                    answer.endOffset(),
                    answer.logEndOffset(),
                    answer.found(),
                    frame.nioBuffer(recordsAt, recordsBytes),
                    answer.aborted(),
                    release);
        }

        /** @throws MalformedRequestException unless it is one */
        static Received read(WireReader in) {
            long number = in.readLong();
            ErrorCode error = ErrorCode.of(in.readShort());
            int epoch = in.readInt();
            long start = in.readLong();
            long end = in.readLong();
            long logEnd = in.readLong();
            long found = in.readLong();
            List<AbortedTransaction> aborted = List.of();
            if (found == ABORTED_FOLLOW) {
                found = Answer.NOT_FOUND;
                aborted = readAborted(in);
            }
            int bytes = LinkAnswer.skipRecords(in);
            int at = in.buffer().readerIndex() - bytes;
            return new Received(
                    number, new Answer(error, epoch, start, end, logEnd, found, null, aborted, () -> {}), at, bytes);
        }

        private static List<AbortedTransaction> readAborted(WireReader in) {
            int count = in.readInt();
            if (count < 0 || count > in.buffer().readableBytes() / ABORTED_BYTES) {
                throw new MalformedRequestException("invalid number of aborted transactions: " + count);
            }
            List<AbortedTransaction> aborted = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                aborted.add(new AbortedTransaction(in.readLong(), in.readLong(), in.readLong()));
            }
            return aborted;
        }
    }
}
