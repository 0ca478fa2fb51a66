/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.mqtt.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.mqtt.MqttConnectReturnCode;
import io.netty.handler.codec.mqtt.MqttMessage;
import io.netty.handler.codec.mqtt.MqttMessageBuilders;
import io.sluice.mqtt.connection.PacketException;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacketFramingTest {
    private static final byte[] LARGEST = Socket.largePublish(Socket.PACKET_BYTES_MAX);
    private static final byte[] INCOMPLETE = Arrays.copyOf(LARGEST, LARGEST.length - 1);

    private final Socket socket = new Socket();

    @Test
    void theLargestPacketPassesAndLeavesNoMemory() {
        socket.send(Socket.CONNECT_3).send(LARGEST, 1400);

        assertThat(socket.payloads.get(0)).hasSize(Socket.PACKET_BYTES_MAX - 7);
        assertThat(socket.limits.memoryUsed()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"1, 1400", "5, 1400", "7, 1400", "1000000, 1400", "1000000, 2000000"})
    void aLargerMessageLosesItsEndButStaysAboveTheLimit(int excess, int pieceBytes) {
        socket.send(Socket.CONNECT_3)
                .send(Socket.largePublish(Socket.PACKET_BYTES_MAX + excess), pieceBytes)
                .send(LARGEST);

        assertThat(socket.payloads)
                .extracting(payload -> payload.length + 7)
                .containsExactly(Socket.PACKET_BYTES_MAX + Math.min(excess, 4), Socket.PACKET_BYTES_MAX);
        assertThat(socket.limits.memoryUsed()).isZero();
    }

    @Test
    void aLargeConnectIsRefusedInItsOwnVersion() {
        socket.send("10 808008 0004 4d515454 05");

        socket.channel.writeOutbound(MqttMessageBuilders.connAck()
                .returnCode(MqttConnectReturnCode.CONNECTION_REFUSED_PACKET_TOO_LARGE)
                .build());

        assertThat(socket.failure().reasonCode()).isEqualTo(PacketException.TOO_LARGE);
        assertThat(socket.received()).isEqualTo(Socket.bytes("20 03 00 95 00"));
    }

    @Test
    void aLengthAloneTakesNoMemory() {
        socket.send(Socket.CONNECT_3).send(Arrays.copyOf(LARGEST, 10));

        assertThat(socket.limits.memoryUsed()).isZero();
    }

    @Test
    void withoutMemoryOnlyLargePacketsAreRefused() {
        socket.send(Socket.CONNECT_3).send(INCOMPLETE);

        Socket large = new Socket(socket.limits).send(Socket.CONNECT_3).send(INCOMPLETE);
        Socket small = new Socket(socket.limits).send(Socket.bytes(Socket.CONNECT_3), 1);
        Socket stranger = new Socket(socket.limits).send("10 ff7f" + "00".repeat(1000));

        assertThat(large.failure().reasonCode()).isEqualTo(PacketException.QUOTA_EXCEEDED);
        assertThat(stranger.failure().reasonCode()).isEqualTo(PacketException.QUOTA_EXCEEDED);
        assertThat(small.packets).hasSize(1);
    }

    @Test
    void aClosedConnectionReturnsItsMemory() {
        socket.send(Socket.CONNECT_3).send(INCOMPLETE);
        assertThat(socket.limits.memoryUsed()).isPositive();

        socket.channel.finishAndReleaseAll();

        assertThat(socket.limits.memoryUsed()).isZero();
    }

    @Test
    void aClientWithoutAWholeConnectIsClosed() {
        Socket silent = new Socket();
        socket.send("10 0d 0004");

        socket.pass(Socket.CONNECT_MS);
        silent.pass(Socket.CONNECT_MS);

        assertThat(socket.channel.isOpen()).isFalse();
        assertThat(silent.channel.isOpen()).isFalse();
    }

    @Test
    void anIdleConnectionHasNoTimer() {
        socket.send(Socket.CONNECT_3);

        assertThat(socket.channel.runScheduledPendingTasks()).isEqualTo(-1);
    }

    @Test
    void aPacketThatTricklesIsRefused() {
        socket.send(Socket.CONNECT_3).send("30 05 00");
        socket.pass(Socket.PACKET_MS - 1);
        socket.send("01");

        socket.pass(1);

        assertThat(socket.failure()).hasMessageContaining("sluice.mqtt.packet.timeout.ms");
    }

    @Test
    void eachPacketHasItsOwnTime() {
        socket.send(Socket.CONNECT_3).send("c0");
        socket.pass(Socket.PACKET_MS - 1);
        socket.send("00 c0");

        socket.pass(Socket.PACKET_MS - 1);

        assertThat(socket.failures).isEmpty();
    }

    @Test
    void aPauseDoesNotCount() {
        socket.send(Socket.CONNECT_3).send("c0");
        socket.channel.config().setAutoRead(false);
        socket.pass(Socket.PACKET_MS);
        socket.pass(Socket.PACKET_MS - 1);

        socket.channel.config().setAutoRead(true);
        socket.pass(Socket.PACKET_MS - 1);

        assertThat(socket.failures).isEmpty();
        socket.pass(1);
        assertThat(socket.failures).hasSize(1);
    }

    @Test
    void whatWasFlushedLeavesBeforeTheSocketCloses() {
        socket.send(Socket.CONNECT_3);

        socket.channel.eventLoop().execute(() -> {
            var unusedWrite = socket.channel.pipeline().writeAndFlush(MqttMessage.PINGRESP);
            var unusedClose = socket.channel.pipeline().close();
        });

        assertThat(socket.received()).isEqualTo(Socket.bytes("d0 00"));
    }
}
