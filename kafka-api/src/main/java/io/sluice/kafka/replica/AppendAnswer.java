/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.cluster.produce.AppendOutcome;
import io.sluice.cluster.produce.ProduceException;
import io.sluice.cluster.produce.ProducerLookup;
import io.sluice.kafka.link.LinkAnswer;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.wire.WireReader;
import io.sluice.kafka.wire.WireWriter;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The result of one call of an {@link AppendRequest}.
 *
 * <pre>
 *  int64 number | int16 error
 *  an append: int8 kind (0 written, 1 duplicate) | int64 base offset | int64 last offset | int64 log append time ms | int64 log start offset
 *  a lookup:  int8 kind = 2 | int32 last sequence | int8 exact | int32 count | { int32 records | int64 base offset } ...
 *  an error:  string message
 *  int32 length of the records = 0
 * </pre>
 *
 * @param result of an append, or the error of either call; else null
 * @param found the result of a lookup that has succeeded; else null
 */
record AppendAnswer(long number, AppendResult result, ProducerLookup.Result found) implements LinkAnswer {
    private static final byte LOOKUP = 2;
    private static final int REPEATED_BYTES = 4 + 8;

    /** A message may quote a client's text, and must fit into a string of the protocol. */
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    AppendAnswer(long number, AppendResult result) {
        this(number, result, null);
    }

    /** For a call that was refused before it went out. */
    static AppendAnswer unsent(ErrorCode error, String message) {
        return new AppendAnswer(-1, new AppendResult.Rejected(error, message));
    }

    static AppendAnswer of(long number, ProducerLookup.Result found) {
        ProduceException failure = found.failure();
        return failure == null
                ? new AppendAnswer(number, null, found)
                : new AppendAnswer(number, new AppendResult.Rejected(failure.error(), failure.getMessage()));
    }

    ProducerLookup.Result lookupResult() {
        return result instanceof AppendResult.Rejected rejected
                ? ProducerLookup.Result.failed(rejected.error(), rejected.message())
                : found;
    }

    @Override
    public LogSlice slice() {
        return null;
    }

    @Override
    public int sizeInBytes() {
        int body = 1 + 4 * Long.BYTES;
        if (result instanceof AppendResult.Rejected rejected) {
            body = WireWriter.sizeOfString(message(rejected), false);
        } else if (found != null) {
            body = 2 + 2 * Integer.BYTES + REPEATED_BYTES * found.repeated().size();
        }
        return Long.BYTES + Short.BYTES + body;
    }

    @Override
    public void write(ByteBuf out) {
        out.writeLong(number);
        if (result instanceof AppendResult.Rejected rejected) {
            out.writeShort(rejected.error().code());
            WireWriter.writeString(out, message(rejected), false);
        } else if (result instanceof AppendResult.Appended is) {
            out.writeShort(ErrorCode.NONE.code()).writeBoolean(false);
            out.writeLong(is.baseOffset()).writeLong(is.lastOffset());
            out.writeLong(is.logAppendTimeMs()).writeLong(is.logStartOffset());
        } else if (result instanceof AppendResult.Duplicate was) {
            out.writeShort(ErrorCode.NONE.code()).writeBoolean(true);
            out.writeLong(was.baseOffset()).writeLong(was.lastOffset());
            out.writeLong(was.logAppendTimeMs()).writeLong(was.logStartOffset());
        } else {
            out.writeShort(ErrorCode.NONE.code()).writeByte(LOOKUP);
            out.writeInt(found.lastSequence()).writeBoolean(found.exact());
            out.writeInt(found.repeated().size());
            found.repeated().forEach(batch -> out.writeInt(batch.records()).writeLong(batch.baseOffset()));
        }
    }

    private static String message(AppendResult.Rejected rejected) {
        String message = Objects.requireNonNullElse(rejected.message(), "");
        return message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
    }

    static AppendAnswer read(WireReader in) {
        long number = in.readLong();
        ErrorCode error = ErrorCode.of(in.readShort());
        AppendAnswer answer = error == ErrorCode.NONE
                ? readSuccess(number, in)
                : new AppendAnswer(number, new AppendResult.Rejected(error, in.readNullableString(false)));
        LinkAnswer.skipRecords(in);
        return answer;
    }

    private static AppendAnswer readSuccess(long number, WireReader in) {
        byte kind = in.readByte();
        if (kind != LOOKUP) {
            return new AppendAnswer(
                    number,
                    kind == 0
                            ? new AppendResult.Appended(in.readLong(), in.readLong(), in.readLong(), in.readLong())
                            : new AppendResult.Duplicate(in.readLong(), in.readLong(), in.readLong(), in.readLong()));
        }
        int lastSequence = in.readInt();
        boolean exact = in.readByte() != 0;
        List<AppendOutcome.Batch> repeated = new ArrayList<>();
        for (int left = LinkRequest.readCount(in, REPEATED_BYTES); left > 0; left--) {
            repeated.add(new AppendOutcome.Batch(in.readInt(), in.readLong(), true));
        }
        return of(number, new ProducerLookup.Result(lastSequence, exact, repeated, null));
    }
}
