/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.util.ByteString;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;

/** Where the frames of HTTP/2 are cut. */
class LineFramesTest {
    private static final ByteString NOTHING = ByteString.emptyByteString();

    private final LineFrames frames = new LineFrames();

    @Test
    void eachLineOfEachStreamGetsOneFrame() {
        assertNext(data(1, "[1]\n[2]\n[3"), data(1, "[1]\n").concat(data(1, "[2]\n")));
        assertNext(data(3, "[7]\n"), data(3, "[7]\n"));
        assertNext(data(3, "[8"), NOTHING);
        assertNext(data(1, "]\n"), data(1, "[3]\n"));
        assertNext(frame(0, 1, 3, "]"), data(3, "[8]").concat(frame(0, 1, 3, "")));
    }

    @Test
    void aBodyWithoutLinesAndAHeartbeatDoNotWait() {
        assertNext(data(1, "[{},[1]"), data(1, "[{},[1]"));
        assertNext(data(3, "[{},\n "), data(3, "[{},\n").concat(data(3, " ")));
    }

    @Test
    void aResetOrAPauseReleasesTheStartOfALine() {
        frames.next(data(1, "\n[1"));
        frames.next(data(3, "\n[3"));

        assertNext(frame(3, 0, 1, "code"), data(1, "[1").concat(frame(3, 0, 1, "code")));
        assertNext(NOTHING, data(3, "[3"));
    }

    @Test
    void aLongLineIsNeitherHeldNorTooLargeForAFrame() {
        frames.next(data(1, "\nx"));
        ByteString largest = data(1, "x".repeat(16_384));

        assertNext(largest, largest.concat(data(1, "x")));
    }

    @Test
    void aConnectionThatBeginsWithHttp1IsLeftAlone() {
        ByteString status = ByteString.fromString("HTTP/1.1 200 OK\r\n\r\n");

        assertNext(status, status);
        assertNext(data(1, "a\nb"), data(1, "a\nb"));
    }

    private void assertNext(ByteString in, ByteString out) {
        assertThat(frames.next(in).toArray()).isEqualTo(out.toArray());
    }

    private static ByteString data(int stream, String text) {
        return frame(0, 0, stream, text);
    }

    private static ByteString frame(int type, int flags, int stream, String text) {
        ByteBuffer header = ByteBuffer.allocate(9)
                .putInt((text.length() << 8) | type)
                .put((byte) flags)
                .putInt(stream);
        return ByteString.fromArray(header.array()).concat(ByteString.fromString(text));
    }
}
