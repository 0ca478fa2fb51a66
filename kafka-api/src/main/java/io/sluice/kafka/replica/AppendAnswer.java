/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.kafka.link.LinkAnswer;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.wire.WireReader;
import io.sluice.kafka.wire.WireWriter;
import io.sluice.log.AppendResult;
import io.sluice.log.AppendResult.RecordError;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;
import io.sluice.node.produce.AppendOutcome;
import io.sluice.node.produce.ProduceException;
import io.sluice.node.produce.ProducerLookup;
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
 *  invalid records, after the error 0:
 *             int8 kind = 3 | int16 error | string message | int32 count | { int32 index | string message } ...
 *  int32 length of the records = 0
 * </pre>
 *
 * @param result of an append, or the error of either call; else null
 * @param found the result of a lookup that has succeeded; else null
 */
record AppendAnswer(long number, AppendResult result, ProducerLookup.Result found) implements LinkAnswer {
    private static final byte LOOKUP = 2;
    private static final byte INVALID_RECORDS = 3;
    private static final int RECORD_ERROR_BYTES = 4 + 2;
    private static final int RECORD_ERRORS_MAX = 1_000;

    /** Later records are named without a reason, which keeps the answer small. */
    private static final int RECORD_MESSAGES_MAX = 8;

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

    static AppendAnswer of(long number, AppendResult result) {
        if (!(result instanceof AppendResult.Rejected rejected)) {
            return new AppendAnswer(number, result);
        }
        List<RecordError> all = rejected.recordErrors();
        List<RecordError> named = new ArrayList<>();
        for (int i = 0; i < Math.min(all.size(), RECORD_ERRORS_MAX); i++) {
            named.add(new RecordError(
                    all.get(i).index(), i < RECORD_MESSAGES_MAX ? cut(all.get(i).message()) : ""));
        }
        return new AppendAnswer(number, new AppendResult.Rejected(rejected.error(), rejected.message(), named));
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
            body = WireWriter.sizeOfString(cut(rejected.message()), false);
            body += rejected.recordErrors().isEmpty() ? 0 : 1 + Short.BYTES + Integer.BYTES;
            for (RecordError error : rejected.recordErrors()) {
                body += Integer.BYTES + WireWriter.sizeOfString(error.message(), false);
            }
        } else if (found != null) {
            body = 2 + 2 * Integer.BYTES + REPEATED_BYTES * found.repeated().size();
        }
        return Long.BYTES + Short.BYTES + body;
    }

    @Override
    public void write(ByteBuf out) {
        out.writeLong(number);
        if (result instanceof AppendResult.Rejected rejected) {
            writeRefusal(out, rejected);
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

    private static void writeRefusal(ByteBuf out, AppendResult.Rejected rejected) {
        List<RecordError> errors = rejected.recordErrors();
        if (!errors.isEmpty()) {
            out.writeShort(ErrorCode.NONE.code()).writeByte(INVALID_RECORDS);
        }
        out.writeShort(rejected.error().code());
        WireWriter.writeString(out, cut(rejected.message()), false);
        if (!errors.isEmpty()) {
            out.writeInt(errors.size());
            for (RecordError error : errors) {
                WireWriter.writeString(out.writeInt(error.index()), error.message(), false);
            }
        }
    }

    private static String cut(String text) {
        String message = Objects.requireNonNullElse(text, "");
        return message.substring(0, Math.min(message.length(), MESSAGE_LENGTH_MAX));
    }

    static AppendAnswer read(WireReader in) {
        long number = in.readLong();
        ErrorCode error = ErrorCode.of(in.readShort());
        AppendAnswer answer = error == ErrorCode.NONE
                ? readKind(number, in)
                : new AppendAnswer(number, new AppendResult.Rejected(error, in.readNullableString(false)));
        LinkAnswer.skipRecords(in);
        return answer;
    }

    private static AppendResult readInvalidRecords(WireReader in) {
        ErrorCode error = ErrorCode.of(in.readShort());
        String message = in.readNullableString(false);
        List<RecordError> errors = new ArrayList<>();
        for (int left = LinkRequest.readCount(in, RECORD_ERROR_BYTES); left > 0; left--) {
            errors.add(new RecordError(in.readInt(), in.readNullableString(false)));
        }
        return new AppendResult.Rejected(error, message, errors);
    }

    private static AppendAnswer readKind(long number, WireReader in) {
        byte kind = in.readByte();
        if (kind == INVALID_RECORDS) {
            return new AppendAnswer(number, readInvalidRecords(in));
        } else if (kind != LOOKUP) {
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
