/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.socket.frame;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import akka.util.ByteString;
import io.sluice.http.encoding.Encoding;
import io.sluice.log.batch.Record;
import io.sluice.node.produce.ProducerRecord;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** CBOR as cbor-x writes and reads it: whole numbers beyond 32 bits are floats, and texts must have their length in front. */
class CborOfJavaScriptTest {
    private static final double NOW = 1_790_000_000_000.0;

    private static ProduceFrame produce(Map<String, Object> record) throws Exception {
        return FrameCodec.CBOR.readProduce(Frames.CBOR.writeValueAsBytes(
                Map.of("type", "produce", "id", "1", "topic", "orders", "value", "json", "records", List.of(record))));
    }

    @Test
    void aWholeNumberMayBeAFloat() throws Exception {
        // When
        ProducerRecord record =
                produce(Map.of("t", NOW, "v", Map.of("at", NOW))).records().get(0);

        // Then
        assertThat(record.timestampMs()).isEqualTo(1_790_000_000_000L);
        assertThat(new String(record.value(), UTF_8)).isEqualTo("{\"at\":1790000000000}");
        assertThat(new String(produce(Map.of("v", -0.5)).records().get(0).value(), UTF_8))
                .isEqualTo("-0.5");
    }

    @Test
    void aFractionIsNoWholeNumber() {
        for (double wrong : new double[] {1.5, -1, Double.NaN, Double.POSITIVE_INFINITY, 0x1p53}) {
            // When
            FrameException refused = catchThrowableOfType(FrameException.class, () -> produce(Map.of("t", wrong)));

            // Then
            assertThat(refused)
                    .hasMessage("records[0].t: expected a whole number from 0 to 9007199254740991, got " + wrong);
        }
    }

    @Test
    void textsHaveTheirLengthInFront() {
        // Given
        String text = "é".repeat(5_000);
        byte[] value = ("{\"" + text + "\":[\"" + text + "\",1.5,true,null]}").getBytes(UTF_8);
        Record record = new Record(
                0, 0, null, ByteBuffer.wrap(value), List.of(new Record.Header(text, ByteBuffer.wrap(value))));
        Projection projection = new Projection(true, true, true, true, Encoding.JSON, Encoding.JSON, false);

        // When
        ByteString frame =
                FrameCodec.CBOR.write(new ServerFrame.Records("a", "orders", 0, 1, 1, List.of(record), projection));

        // Then
        assertThat(Frames.tree(FrameFormat.CBOR, frame).at("/records/0/v").toString())
                .isEqualTo(new String(value, UTF_8));
        int textOfUnknownLength = 0x7f;
        assertThat(frame.indexOf((byte) textOfUnknownLength)).isEqualTo(-1);
    }
}
