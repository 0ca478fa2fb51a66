/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.testing.Patience;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Makes one request over HTTP/2, and shows the frames of its answer, which the JDK's client hides. */
final class Http2Frames {
    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int SETTINGS = 4;
    private static final int WINDOW_UPDATE = 8;
    private static final int END_STREAM = 1;
    private static final int END_HEADERS = 4;
    private static final int HALF_WINDOW = 32 << 10;

    private Http2Frames() {}

    /** The payloads that are not empty. */
    static List<String> post(URI uri, String body) throws IOException {
        ByteArrayOutputStream headers = new ByteArrayOutputStream();
        Map.of(":method", "POST", ":scheme", "http", ":path", uri.getPath(), ":authority", uri.getAuthority())
                .forEach((name, value) -> headers.writeBytes(
                        ("\0" + (char) name.length() + name + (char) value.length() + value).getBytes(UTF_8)));
        try (Socket socket = new Socket(uri.getHost(), uri.getPort())) {
            socket.setSoTimeout((int) Patience.WITHIN.toMillis());
            socket.getOutputStream().write("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(UTF_8));
            send(socket, SETTINGS, 0, 0, new byte[0]);
            send(socket, HEADERS, END_HEADERS, 1, headers.toByteArray());
            send(socket, DATA, END_STREAM, 1, body.getBytes(UTF_8));
            return receive(socket);
        }
    }

    private static List<String> receive(Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        List<String> payloads = new ArrayList<>();
        int used = 0;
        while (true) {
            int lengthAndType = in.readInt();
            int flags = in.readByte();
            int stream = in.readInt();
            byte[] payload = in.readNBytes(lengthAndType >>> 8);
            if ((byte) lengthAndType == DATA && payload.length > 0) {
                payloads.add(new String(payload, UTF_8));
                used += payload.length;
            }
            if (stream == 1 && (flags & END_STREAM) != 0) {
                return payloads;
            } else if (used > HALF_WINDOW) {
                byte[] increment = ByteBuffer.allocate(4).putInt(used).array();
                send(socket, WINDOW_UPDATE, 0, 0, increment);
                send(socket, WINDOW_UPDATE, 0, 1, increment);
                used = 0;
            }
        }
    }

    private static void send(Socket socket, int type, int flags, int stream, byte[] payload) throws IOException {
        socket.getOutputStream()
                .write(ByteBuffer.allocate(9 + payload.length)
                        .putInt((payload.length << 8) | type)
                        .put((byte) flags)
                        .putInt(stream)
                        .put(payload)
                        .array());
    }
}
