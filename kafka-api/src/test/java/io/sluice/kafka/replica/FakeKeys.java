/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.sluice.actors.replication.LinkKey;
import io.sluice.actors.replication.LinkKeys;
import io.sluice.kafka.link.Hello;
import io.sluice.kafka.link.HelloSender;
import io.sluice.kafka.link.LinkRequest;
import io.sluice.kafka.testing.RawClient;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Link keys for tests. */
final class FakeKeys {
    static final LinkKey KEY = new LinkKey(new byte[LinkKey.BYTES]);

    /** All nodes have {@link #KEY}. */
    static final LinkKeys SHARED = new LinkKeys() {
        @Override
        public Optional<LinkKey> toward(int broker) {
            return Optional.of(KEY);
        }

        @Override
        public Optional<LinkKey> from(int broker) {
            return Optional.of(KEY);
        }
    };

    private FakeKeys() {}

    /** Plays the side of a {@link Hello} that has opened the connection. */
    static void prove(RawClient client, LinkRequest head) throws IOException {
        HelloSender hello = new HelloSender(head, KEY);
        assertThat(exchange(client, hello)).isFalse();
        assertThat(exchange(client, hello)).isTrue();
    }

    static boolean exchange(RawClient client, HelloSender hello) throws IOException {
        ByteBuf out = Unpooled.buffer(hello.sizeInBytes());
        hello.write(out, 1);
        client.sendBytes(out.nioBuffer());
        return hello.answered(
                Hello.readToken(Unpooled.wrappedBuffer(client.receiveBytes()).skipBytes(Integer.BYTES + Short.BYTES)));
    }

    /** Lets a real broker answer the {@link Hello} of a link, and returns the correlation id of the next request. */
    static int accept(Socket link, InetSocketAddress broker) throws IOException {
        try (Socket real = new Socket(broker.getHostString(), broker.getPort())) {
            for (int round = 0; round < 2; round++) {
                real.getOutputStream().write(frame(link));
                link.getOutputStream().write(frame(real));
            }
        }
        return ByteBuffer.wrap(frame(link)).getInt(Integer.BYTES + 2 * Short.BYTES);
    }

    /** Answers a link's first request after its {@link Hello}. The correlation id 1 stands for that of the request. */
    static void answer(Socket link, InetSocketAddress broker, byte[] response) throws IOException {
        int id = accept(link, broker);
        ByteBuffer bytes = ByteBuffer.wrap(response.clone());
        if (bytes.getInt(Integer.BYTES) == 1) {
            bytes.putInt(Integer.BYTES, id);
        }
        link.getOutputStream().write(bytes.array());
    }

    private static byte[] frame(Socket from) throws IOException {
        DataInputStream in = new DataInputStream(from.getInputStream());
        int length = in.readInt();
        return ByteBuffer.allocate(Integer.BYTES + length)
                .putInt(length)
                .put(in.readNBytes(length))
                .array();
    }
}
