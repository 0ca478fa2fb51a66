/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.io.Inet;
import java.net.Socket;
import java.net.SocketException;
import java.util.function.IntConsumer;

/** Limits what the kernel buffers for a connection. Left to itself, Linux takes 4 MB for a client that does not read. */
final class SendBuffer extends Inet.AbstractSocketOption {
    private static final int SMALL_BYTES = 16 << 10;

    /** A client that does not read takes less than this, with the default buffers of its system. */
    private static final int PROVEN_BYTES = 256 << 10;

    private final int bytes;

    /** @param bytes -1 leaves the size to the kernel */
    SendBuffer(int bytes) {
        this.bytes = bytes;
    }

    @Override
    public void afterConnect(Socket socket) {
        resize(socket, bytes);
    }

    /**
     * Keeps the buffer small until the client has shown that it reads. Thousands of full buffers would use up the
     * kernel's memory for TCP, which slows every connection of the machine.
     *
     * @return takes the size of each write, from one thread at a time
     */
    IntConsumer startSmall(Socket socket) {
        resize(socket, Math.min(bytes, SMALL_BYTES));
        return new IntConsumer() {
            private long written;

            @Override
            public void accept(int more) {
                if (written < PROVEN_BYTES && written + more >= PROVEN_BYTES) {
                    resize(socket, bytes);
                }
                written += more;
            }
        };
    }

    private static void resize(Socket socket, int bytes) {
        try {
            if (bytes > 0) {
                socket.setSendBufferSize(bytes);
            }
        } catch (SocketException closed) {
            // The next read reports it. After an exception here, Akka would accept no further connection.
        }
    }
}
