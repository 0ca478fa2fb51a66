/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import io.netty.buffer.ByteBuf;
import io.sluice.cluster.relay.RemoteCalls.Result;
import io.sluice.kafka.link.LinkAnswer;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.ErrorCode;
import io.sluice.log.LogSlice;

/**
 * The answer to one entry of a {@link CallRequest}. It has no records.
 *
 * <pre>
 *  int64 number | int16 error | int32 length | response
 * </pre>
 */
record CallAnswer(long number, Result result) implements LinkAnswer {
    @Override
    public LogSlice slice() {
        return null;
    }

    @Override
    public int sizeInBytes() {
        return Long.BYTES + Short.BYTES + Integer.BYTES + result.response().length;
    }

    @Override
    public void write(ByteBuf out) {
        out.writeLong(number).writeShort(result.error().code());
        out.writeInt(result.response().length).writeBytes(result.response());
    }

    static CallAnswer read(WireReader in) {
        CallAnswer answer =
                new CallAnswer(in.readLong(), new Result(ErrorCode.of(in.readShort()), in.readArray(in.readInt())));
        LinkAnswer.skipRecords(in);
        return answer;
    }
}
