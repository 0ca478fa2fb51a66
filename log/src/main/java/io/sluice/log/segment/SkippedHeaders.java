/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.batch.Batch;
import io.sluice.log.batch.BatchHeader;
import java.io.IOException;

/** Follows the headers in a hole. Most of their fields are still right, and tell which offset comes after it. */
final class SkippedHeaders {
    enum Verdict {
        CONFIRMED,
        CONTRADICTED,
        UNKNOWN
    }

    private final FileWindow window;
    private int position;
    private long offset;

    /** Begins where the last intact batch ends. */
    SkippedHeaders(FileWindow window, int position, long offset) {
        this.window = window;
        this.position = position;
        this.offset = offset;
    }

    /** Judges the offset of a batch behind the start of the hole. The positions must not fall from call to call. */
    Verdict judge(int start, long baseOffset) throws IOException {
        Batch header = window.header(position, false);
        while (header.sizeInBytes() >= BatchHeader.SIZE && header.sizeInBytes() < start - position) {
            // A bare header stands for a whole range that a repair has left.
            offset = header.sizeInBytes() == BatchHeader.SIZE ? header.lastOffset() + 1 : offset + span(header);
            position += header.sizeInBytes();
            header = window.header(position, false);
        }
        if (baseOffset == offset + span(header)
                || baseOffset == offset + header.recordCount()
                || baseOffset == header.lastOffset() + 1) {
            return Verdict.CONFIRMED;
        }
        return header.sizeInBytes() == start - position ? Verdict.CONTRADICTED : Verdict.UNKNOWN;
    }

    private static long span(Batch header) {
        return header.lastOffset() + 1 - header.baseOffset();
    }
}
