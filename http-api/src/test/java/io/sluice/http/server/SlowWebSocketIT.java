/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.sluice.http.socket.RawSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

class SlowWebSocketIT {
    @RegisterExtension
    static final RestNode NODE = new RestNode();

    /** Together more than the buffers of two sockets hold. */
    private static final List<String> VALUES =
            IntStream.range(0, 64).mapToObj(i -> (i + ",").repeat(170_000)).toList();

    private static final String PING = "9 ";

    private static final byte[] SUBSCRIBE = """
            {"type":"subscribe","id":"a","topics":["large"],"from":"earliest","credit":{"records":99,"bytes":99000000}}
            """.getBytes(StandardCharsets.US_ASCII);

    @Test
    void aClientThatReadsOnlyWhenItsSocketIsFullGetsEveryRecordWhole() throws Exception {
        // Given
        NODE.create("large", 1);
        for (String value : VALUES) {
            NODE.produce("large", "[{\"value\": \"" + value + "\"}]");
        }
        try (RawSocket socket = new RawSocket(NODE.web().server.address().getPort())) {
            socket.sendHex("81%02x00000000".formatted(0x80 | SUBSCRIBE.length));
            socket.send(SUBSCRIBE);
            AtomicReference<Double> before = new AtomicReference<>();
            await().until(
                            () -> NODE.web().metric("sluice.websocket.bytes.sent"),
                            now -> now.equals(before.getAndSet(now)) && now > 100_000);

            // When
            List<String> values = new ArrayList<>();
            while (values.size() < VALUES.size()) {
                String frame = socket.read();
                if (!frame.equals(PING)) {
                    assertThat(frame.substring(0, 2)).as("the opcode of a text").isEqualTo("1 ");
                    values.addAll(
                            new ObjectMapper().readTree(frame.substring(2)).findValuesAsText("v"));
                }
            }

            // Then
            assertThat(values.equals(VALUES)).as("the values, in order").isTrue();
        }
    }
}
