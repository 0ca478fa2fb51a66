/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.feed;

import static io.sluice.mqtt.feed.Samples.A;
import static io.sluice.mqtt.feed.Samples.B;
import static io.sluice.mqtt.feed.Samples.stored;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.mqtt.feed.Checkpoint.Progress;
import io.sluice.mqtt.message.Message;
import io.sluice.mqtt.message.MessageProperties;
import io.sluice.mqtt.message.MessageProperties.UserProperty;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class RetainedRecordsTest {
    private final RetainedRecords format = new RetainedRecords();

    private RetainedEvent readBack(RetainedEvent event) {
        byte[] value = format.value(event);
        return format.read(ByteBuffer.wrap(format.key(event)), value == null ? null : ByteBuffer.wrap(value));
    }

    @Test
    void everyEventIsReadAsItWasWritten() {
        var properties = new MessageProperties(
                1,
                0xFFFF_FFFFL,
                "text",
                "reply",
                new byte[0],
                List.of(new UserProperty("n", "1"), new UserProperty("n", "")));
        String longest = "é".repeat(32_767);
        List<RetainedEvent> events = List.of(
                new Checkpoint(Set.of("mqtt", "missing"), Map.of(A, new Progress(1, 2), B, new Progress(0, 7))),
                new RetainedEvent.Retained("a", stored(A, 1, "a", "x")),
                new RetainedEvent.Retained("a", null),
                new RetainedEvent.Retained(
                        longest,
                        new StoredMessage(B, 3, 4, new Message(longest, new byte[3], 2, true, "c", properties))));

        List<RetainedEvent> read = events.stream().map(this::readBack).toList();

        assertThat(read).usingRecursiveComparison().isEqualTo(events);
    }

    @Test
    void theStoredBytesStayTheSame() {
        String partition = "0000000000000001" + "0000000000000001" + "00000000";
        List<RetainedEvent> events = List.of(
                new Checkpoint(Set.of("m"), Map.of(A, new Progress(1, 2))),
                new RetainedEvent.Retained("a", stored(A, 3, "a", "x")));

        List<String> records = events.stream()
                .map(event -> HexFormat.of().formatHex(format.key(event)) + " "
                        + HexFormat.of().formatHex(format.value(event)))
                .toList();

        assertThat(records)
                .containsExactly(
                        "0000 0000" + "02026d" + "02" + partition + "0000000000000001" + "0000000000000002",
                        "00010261 0000" + partition + "0000000000000003".repeat(2) + "0100" + "ff".repeat(9)
                                + "00000001" + "0278");
    }

    @Test
    void aLaterTypeOrVersionIsSkipped() {
        assertThat(format.read(ByteBuffer.wrap(new byte[] {0, 9}), ByteBuffer.allocate(2)))
                .isNull();
        assertThat(format.read(ByteBuffer.allocate(2), ByteBuffer.wrap(new byte[] {0, 1})))
                .isNull();
    }
}
