/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;

/** Lends the direct buffers through which old records are checked, so that no check copies them to the heap. Thread-safe. */
public final class CheckBuffers {
    /** A buffer of this size stays in the processor's cache between the read and the CRC. */
    private static final int BUFFER_BYTES = 128 << 10;

    private static final int HEAP_BYTES_MAX = 16 << 10;

    /** A thread borrows one buffer at a time, so the node's threads bound their number. */
    private final ArrayDeque<ByteBuffer> kept = new ArrayDeque<>();

    /** @param bytes how much will be read in all */
    ByteBuffer borrow(int bytes) {
        if (bytes <= HEAP_BYTES_MAX) {
            return ByteBuffer.allocate(bytes);
        }
        ByteBuffer buffer = poll();
        return buffer != null ? buffer : ByteBuffer.allocateDirect(BUFFER_BYTES);
    }

    private synchronized ByteBuffer poll() {
        return kept.pollLast();
    }

    synchronized void giveBack(ByteBuffer buffer) {
        if (buffer.isDirect()) {
            kept.addLast(buffer);
        }
    }
}
