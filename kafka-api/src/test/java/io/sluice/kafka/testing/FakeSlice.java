/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.kafka.testing;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Bytes of a file that a test has made.
 *
 * @param open counts the slices that are not released
 */
public record FakeSlice(
        FileChannel file, long position, int length, long baseOffset, long offsetLimit, AtomicInteger open)
        implements LogSlice {
    public FakeSlice {
        open.incrementAndGet();
    }

    @Override
    public FileChannel channel() {
        return length == 0 ? null : file;
    }

    @Override
    public ByteBuffer copy(int bytesMax) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.min(length, bytesMax));
        file.read(bytes, position);
        if (bytes.hasRemaining()) {
            throw new LogCorruptException("the file ends inside the slice", baseOffset);
        }
        return bytes.flip();
    }

    @Override
    public void release() {
        open.decrementAndGet();
    }
}
