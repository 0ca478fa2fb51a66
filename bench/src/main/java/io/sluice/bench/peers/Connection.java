/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.bench.peers;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** A blocking socket on the loopback interface. */
final class Connection implements Closeable {
    private final Socket socket;
    private final DataInputStream in;

    Connection(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setTcpNoDelay(true);
        in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
    }

    void write(byte[] bytes) throws IOException {
        socket.getOutputStream().write(bytes);
    }

    void write(String text) throws IOException {
        write(text.getBytes(StandardCharsets.US_ASCII));
    }

    /** A frame that begins with its length. */
    ByteBuffer frame() throws IOException {
        byte[] frame = new byte[in.readInt()];
        in.readFully(frame);
        return ByteBuffer.wrap(frame);
    }

    /** The next line that contains this text. An error of Redis or NATS on the way fails the run. */
    String lineWith(String text) throws IOException {
        var line = new StringBuilder();
        while (true) {
            char next = (char) in.readUnsignedByte();
            if (next != '\n') {
                line.append(next);
            } else if (line.charAt(0) == '-' || line.indexOf("\"error\"") >= 0) {
                throw new IOException(line.toString());
            } else if (line.indexOf(text) >= 0) {
                return line.toString().strip();
            } else {
                line.setLength(0);
            }
        }
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
