/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.recovery;

import io.sluice.log.file.LogFile;
import io.sluice.log.segment.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Writes the unforced end of a log once more, in place. After a failed force the page cache can hold bytes that count as written
 * and are not on disk. The next force would pass over them, and the journal would give up its copy.
 */
final class UnforcedTail {
    private static final int CHUNK_BYTES = 256 << 10;

    private UnforcedTail() {}

    static void rewrite(List<Segment> segments, long offset) throws IOException {
        for (Segment segment : segments) {
            if (segment.endOffset() > offset
                    && segment.sizeBytes() > 0
                    && segment.holes().isEmpty()) {
                rewrite(segment, offset <= segment.baseOffset() ? 0 : segment.positionOf(offset));
            }
        }
    }

    private static void rewrite(Segment segment, int from) throws IOException {
        ByteBuffer chunk = ByteBuffer.allocate(Math.min(CHUNK_BYTES, segment.sizeBytes() - from));
        try (LogFile file = segment.openAgain()) {
            for (long at = from; at < segment.sizeBytes(); at += chunk.capacity()) {
                file.readFully(chunk.clear(), at);
                file.writeFully(chunk.flip(), at);
            }
        }
    }
}
