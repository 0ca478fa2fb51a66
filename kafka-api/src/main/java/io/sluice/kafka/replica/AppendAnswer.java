/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.wire.WireReader;
import io.sluice.kafka.wire.WireWriter;
import io.sluice.log.AppendResult;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import java.util.Objects;

/**
 * The result of one append of an {@link AppendRequest}.
 *
 * <pre>
 *  int64 number | int16 error
 *  no error:  int8 duplicate | int64 base offset | int64 last offset | int64 log append time ms | int64 log start offset
 *  an error:  string message
 *  int32 length of the records = 0
 * </pre>
 */
record AppendAnswer(long number, AppendResult result) implements LinkAnswer {
    /** A message may quote a client's text, and must fit into a string of the protocol. */
    private static final int MESSAGE_LENGTH_MAX = 1_000;

    @Override
    public LogSlice slice() {
        return null;
    }

    @Override
    public int sizeInBytes() {
        int body = 1 + 4 * Long.BYTES;
        if (result instanceof AppendResult.Rejected rejected) {
            body = WireWriter.sizeOfString(message(rejected), false);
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
        }
    }

    private static String message(AppendResult.Rejected rejected) {
        String message = Objects.requireNonNullElse(rejected.message(), "");
        return message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
    }

    static AppendAnswer read(WireReader in) {
        long number = in.readLong();
        ErrorCode error = ErrorCode.of(in.readShort());
        AppendResult result;
        if (error != ErrorCode.NONE) {
            result = new AppendResult.Rejected(error, in.readNullableString(false));
        } else if (in.readByte() == 0) {
            result = new AppendResult.Appended(in.readLong(), in.readLong(), in.readLong(), in.readLong());
        } else {
            result = new AppendResult.Duplicate(in.readLong(), in.readLong(), in.readLong(), in.readLong());
        }
        LinkAnswer.skipRecords(in);
        return new AppendAnswer(number, result);
    }
}
