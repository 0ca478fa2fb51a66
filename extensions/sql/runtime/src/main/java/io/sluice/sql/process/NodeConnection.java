/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * As much of HTTP/1.1 as the node speaks: requests have a length, and answers are lines. A short answer leaves in one
 * packet. The JDK's server sends two and changes threads, and the node then starts a stream for each answer, which is
 * a large part of a lookup's time. One thread uses it.
 */
final class NodeConnection {
    private static final int HEAD_BYTES_MAX = 64 << 10;
    private static final int CHUNK_BYTES = 8 << 10;
    private static final String OK = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n";

    private final InputStream in;
    private final OutputStream out;
    private final Map<String, String> headers = new HashMap<>();
    private final ByteArrayOutputStream pending = new ByteArrayOutputStream();
    private int headBytes;
    private boolean chunked;

    NodeConnection(InputStream in, OutputStream out) {
        this.in = new BufferedInputStream(in);
        this.out = out;
    }

    /** Waits for a request, and returns its path. Its body must be read or skipped before the next. */
    String next() throws IOException {
        headers.clear();
        headBytes = 0;
        String[] words = readLine().split(" ", 3);
        for (String line = readLine(); !line.isEmpty(); line = readLine()) {
            String[] parts = line.split(":", 2);
            headers.put(parts[0].toLowerCase(Locale.ROOT), parts[parts.length - 1].strip());
        }
        return words.length == 3 ? words[1] : "";
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0 || ++headBytes > HEAD_BYTES_MAX) {
                throw new EOFException("The request has no complete head");
            }
            line.append((char) next);
        }
        return line.toString().strip();
    }

    /** Null if it is missing. */
    String header(String name) {
        return headers.get(name.toLowerCase(Locale.ROOT));
    }

    int bodyBytes() {
        return Integer.parseInt(header("Content-Length"));
    }

    byte[] readBody() throws IOException {
        return in.readNBytes(bodyBytes());
    }

    void skipBody() throws IOException {
        in.skipNBytes(bodyBytes());
    }

    void refuse() throws IOException {
        send("HTTP/1.1 401 Unauthorized\r\nConnection: close\r\nContent-Length: 0\r\n\r\n", "");
    }

    void writeLine(byte[] line) throws IOException {
        if (line.length > CHUNK_BYTES) {
            // not copied, because it can have many megabytes
            send(chunkHead(pending.size() + line.length + 1), "");
            for (int at = 0; at < line.length; at += CHUNK_BYTES) {
                out.write(line, at, Math.min(CHUNK_BYTES, line.length - at));
            }
            send("\n\r\n", "");
            return;
        }
        pending.writeBytes(line);
        pending.write('\n');
        if (pending.size() > CHUNK_BYTES) {
            send(chunkHead(pending.size()), "\r\n");
        }
    }

    void finish() throws IOException {
        if (!chunked) {
            send(OK + "Content-Length: " + pending.size() + "\r\n\r\n", "");
        } else {
            send(chunkHead(pending.size()), pending.size() == 0 ? "\r\n" : "\r\n0\r\n\r\n");
        }
        chunked = false;
    }

    private String chunkHead(int bytes) {
        String start = chunked ? "" : OK + "Transfer-Encoding: chunked\r\n\r\n";
        chunked = true;
        return start + Integer.toHexString(bytes) + "\r\n";
    }

    /** Writes what is pending between the two. */
    private void send(String before, String after) throws IOException {
        out.write((before + pending.toString(ISO_8859_1) + after).getBytes(ISO_8859_1));
        pending.reset();
    }
}
