/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sluice.kafka.wire.WireReader;
import io.sluice.log.AppendResult.RecordError;
import io.sluice.log.AppendResult.Rejected;
import io.sluice.log.ErrorCode;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AppendAnswerTest {
    private static final Rejected REFUSAL = new Rejected(
            ErrorCode.INVALID_RECORD,
            "invalid",
            IntStream.range(0, 2_000)
                    .mapToObj(i -> new RecordError(2 * i, "é" + i))
                    .toList());

    private static ByteBuf written(AppendAnswer answer) {
        ByteBuf out = Unpooled.buffer();
        answer.write(out);
        assertThat(out.readableBytes()).isEqualTo(answer.sizeInBytes());
        return out.writeInt(0);
    }

    @Test
    void aRefusalNamesItsFirstInvalidRecords() {
        ByteBuf bytes = written(AppendAnswer.of(7, REFUSAL));

        Rejected read = (Rejected) AppendAnswer.read(new WireReader(bytes)).result();

        assertThat(read.error()).isEqualTo(ErrorCode.INVALID_RECORD);
        assertThat(read.recordErrors())
                .hasSize(1_000)
                .startsWith(new RecordError(0, "é0"), new RecordError(2, "é1"))
                .endsWith(new RecordError(1_998, ""));
        assertThat(bytes.isReadable()).isFalse();
    }
}
