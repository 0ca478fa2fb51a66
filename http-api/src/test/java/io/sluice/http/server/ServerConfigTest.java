/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import akka.io.Inet;
import com.typesafe.config.ConfigFactory;
import io.sluice.cluster.config.BrokerSettings;
import io.sluice.http.socket.SocketOptions;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServerConfigTest {
    private static Iterable<Inet.SocketOption> options(String sendBufferBytes) {
        BrokerSettings settings = BrokerSettings.parse(Map.of("sluice.http.send.buffer.bytes", sendBufferBytes));
        return ServerConfig.of(HttpLimits.of(settings), SocketOptions.DEFAULTS, ConfigFactory.load())
                .getSocketOptions();
    }

    @Test
    void aSocketGetsTheSendBufferOfTheSetting() throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            options("20000").forEach(option -> option.afterConnect(channel.socket()));

            assertThat(channel.socket().getSendBufferSize()).isBetween(20_000, 40_000);
        }
    }

    @Test
    void minusOneLeavesTheSendBufferToTheKernel() {
        assertThat(options("-1")).isEmpty();
    }

    /** After an exception, Akka would accept no further connection. */
    @Test
    void theSendBufferOfAClosedSocketIsSkipped() throws IOException {
        Inet.SocketOption sendBuffer = options("20000").iterator().next();
        Socket socket = SocketChannel.open().socket();
        socket.close();

        assertThatCode(() -> sendBuffer.afterConnect(socket)).doesNotThrowAnyException();
    }
}
