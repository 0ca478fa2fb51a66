/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class NodeConnectionTest {
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();

    private NodeConnection receiving(String requests) {
        return new NodeConnection(new ByteArrayInputStream(requests.getBytes(UTF_8)), sent);
    }

    @Test
    void aRequestFollowsOneWhoseBodyWasSkipped() throws IOException {
        NodeConnection connection = receiving("POST /a HTTP/1.1\r\nOnly: 1\r\nContent-Length: 2\r\n\r\n{}"
                + "POST /b HTTP/1.1\r\ncontent-length: 3\r\n\r\n[1]");
        connection.next();
        connection.skipBody();

        assertThat(connection.next()).isEqualTo("/b");
        assertThat(connection.header("Only")).isNull();
        assertThat(connection.readBody()).asString(UTF_8).isEqualTo("[1]");
    }

    @Test
    void aHeadThatIsTooLongEndsTheConnection() {
        assertThatIOException().isThrownBy(receiving("POST /" + "a".repeat(70_000) + " HTTP/1.1\r\n\r\n")::next);
    }

    @Test
    void aLongAnswerHasChunksAndAShortOneItsLength() throws IOException {
        NodeConnection connection = receiving("");
        String wide = "x".repeat(0x3000);

        for (String line : new String[] {"a", wide, "b"}) {
            connection.writeLine(line.getBytes(UTF_8));
        }
        connection.finish();
        connection.writeLine("é".getBytes(UTF_8));
        connection.finish();

        assertThat(sent.toString(UTF_8))
                .contains("chunked\r\n\r\n3003\r\na\n" + wide + "\n\r\n2\r\nb\n\r\n0\r\n\r\nHTTP/1.1 200")
                .endsWith("Content-Length: 3\r\n\r\né\n");
    }
}
