/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import akka.io.Inet;
import com.typesafe.config.ConfigFactory;
import io.sluice.http.socket.SocketOptions;
import io.sluice.settings.BrokerSettings;
import java.io.IOException;
import java.net.Socket;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.function.IntConsumer;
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
    void minusOneLeavesTheSendBufferToTheKernel() throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            int kernels = channel.socket().getSendBufferSize();

            options("-1").forEach(option -> option.afterConnect(channel.socket()));

            assertThat(channel.socket().getSendBufferSize()).isEqualTo(kernels);
        }
    }

    @Test
    void aSmallSendBufferGrowsWhenItsClientHasTakenMuch() throws IOException {
        try (SocketChannel channel = SocketChannel.open()) {
            IntConsumer written = new SendBuffer(100_000).startSmall(channel.socket());
            written.accept(200_000);
            assertThat(channel.socket().getSendBufferSize()).isLessThanOrEqualTo(32 << 10);

            written.accept(200_000);

            assertThat(channel.socket().getSendBufferSize()).isBetween(100_000, 200_000);
        }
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
