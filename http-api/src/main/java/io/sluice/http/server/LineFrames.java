/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import akka.NotUsed;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import akka.util.ByteStringBuilder;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Gives each line of a body its own frame of HTTP/2, because some clients of ksqlDB parse a frame as one row. Akka joins the
 * chunks of a body, and cuts them wherever a frame or a window ends. Flow control counts only payloads, so it is not affected.
 * An instance serves one connection.
 *
 * <pre>
 *   length (3) | type (1) | flags (1) | stream (4) | payload
 * </pre>
 */
final class LineFrames {
    private static final int HEADER_BYTES = 9;
    private static final byte DATA = 0;
    private static final byte HEADERS = 1;
    private static final byte RST_STREAM = 3;
    private static final byte END_STREAM = 1;

    /** Every client accepts frames of this size. It also limits what is held back, to a quarter of the usual window. */
    private static final int PAYLOAD_MAX = 16 << 10;

    /** A stream that the client resets ends unseen. */
    private static final int STREAMS_MAX = 256;

    /** A client with a small window may wait for the bytes that are held back before it allows the rest of their line. */
    private static final Duration HOLD_MAX = Duration.ofSeconds(5);

    private static final ByteString NOTHING = ByteString.emptyByteString();

    /** The unfinished line of each stream that has lines, with the stream that sent last at the end. */
    private final Map<Integer, ByteString> held = new LinkedHashMap<>();

    private final ByteStringBuilder out = new ByteStringBuilder();
    private int heldBytes;

    /** Null until the first bytes, which are a status line or the settings of HTTP/2. */
    private Boolean isHttp1;

    static Flow<ByteString, ByteString, NotUsed> flow() {
        return Flow.of(ByteString.class)
                .keepAlive(HOLD_MAX, () -> NOTHING)
                .statefulMapConcat(() -> {
                    LineFrames frames = new LineFrames();
                    return frame -> List.of(frames.next(frame));
                })
                .filter(ByteString::nonEmpty);
    }

    /** @param frame a whole one, as Akka writes them, or nothing to release what is held back */
    ByteString next(ByteString frame) {
        out.clear();
        if (frame.isEmpty()) {
            List.copyOf(held.keySet()).stream()
                    .filter(stream -> held.get(stream).nonEmpty())
                    .forEach(this::release);
            return out.result();
        }
        if (isHttp1 == null) {
            isHttp1 = frame.head() == 'H';
        }
        if (isHttp1) {
            return frame;
        }
        byte type = frame.apply(3);
        int stream = frame.iterator().drop(5).getInt(ByteOrder.BIG_ENDIAN);
        if (type == DATA) {
            split(stream, frame.drop(HEADER_BYTES), (frame.apply(4) & END_STREAM) != 0);
            return out.result();
        } else if (type == HEADERS || type == RST_STREAM) {
            release(stream);
        }
        return out.result().concat(frame);
    }

    private void split(int stream, ByteString payload, boolean isLast) {
        boolean hasLines = held.containsKey(stream);
        ByteString rest = take(stream).concat(payload).compact();
        for (int end = rest.indexOf((byte) '\n'); end >= 0; end = rest.indexOf((byte) '\n')) {
            write(stream, rest.take(end + 1));
            rest = rest.drop(end + 1);
            hasLines = true;
        }
        // A space is a heartbeat, and no start of a line.
        if (isLast || !hasLines || heldBytes + rest.size() > PAYLOAD_MAX || (rest.nonEmpty() && rest.head() == ' ')) {
            write(stream, rest);
            rest = NOTHING;
        }
        if (isLast) {
            writeHeader(stream, 0, END_STREAM);
        } else if (hasLines) {
            held.put(stream, rest.compact());
            heldBytes += rest.size();
        }
        if (held.size() > STREAMS_MAX) {
            release(held.keySet().iterator().next());
        }
    }

    private void release(int stream) {
        write(stream, take(stream));
    }

    private ByteString take(int stream) {
        ByteString bytes = held.containsKey(stream) ? held.remove(stream) : NOTHING;
        heldBytes -= bytes.size();
        return bytes;
    }

    private void write(int stream, ByteString bytes) {
        for (int from = 0; from < bytes.size(); from += PAYLOAD_MAX) {
            byte[] payload = bytes.slice(from, from + PAYLOAD_MAX).toArray();
            writeHeader(stream, payload.length, (byte) 0);
            out.putBytes(payload);
        }
    }

    private void writeHeader(int stream, int length, byte flags) {
        out.putLongPart(length, 3, ByteOrder.BIG_ENDIAN)
                .putByte(DATA)
                .putByte(flags)
                .putInt(stream, ByteOrder.BIG_ENDIAN);
    }
}
