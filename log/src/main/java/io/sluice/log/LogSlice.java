/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log;

import io.sluice.log.batch.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;

/**
 * A run of bytes of one segment file, for {@code sendfile}. Holds the file open until {@link #release}, even if retention
 * deletes it meanwhile. Immutable but for the hold on the file.
 */
public interface LogSlice {
    /** The open file; null in an empty slice. */
    FileChannel channel();

    /** Byte position of the first batch in the file. */
    long position();

    /** Bytes; 0 in an empty slice. */
    int length();

    /** Base offset of the first batch; the offset asked for in an empty slice. */
    long baseOffset();

    /** An offset that no record of the slice reaches, as close as the index can tell. */
    default long offsetLimit() throws IOException {
        return Long.MAX_VALUE;
    }

    /** Copies the bytes into a new heap buffer: for readers inside the broker, not for the wire. */
    default ByteBuffer copy() throws IOException {
        return copy(length());
    }

    /** The same for the first bytes, at most so many. */
    ByteBuffer copy(int bytesMax) throws IOException;

    /** Shows the batches in order, until the visitor has seen enough. The slice must end with a whole batch. */
    default void scan(Visitor visitor) throws IOException {
        for (Batch batch : Batch.in(copy())) {
            if (!visitor.visit(batch)) {
                return;
            }
        }
    }

    /** Receives the batches of {@link #scan}. */
    @FunctionalInterface
    interface Visitor {
        /**
         * Returns whether to continue.
         *
         * @param header only the fields of its header may be read, and only during the call
         */
        boolean visit(Batch header) throws IOException;
    }

    /** The first bytes of this slice. Release either the result or this slice, not both. */
    default LogSlice prefix(int bytes) {
        return new SlicePrefix(this, bytes);
    }

    /** Lets go of the file. Exactly once. */
    void release();
}
