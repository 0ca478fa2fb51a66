/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.segment;

import io.sluice.log.LogCorruptException;
import io.sluice.log.LogSlice;
import io.sluice.log.batch.Batch;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicBoolean;

/** A run of bytes of an open segment file. */
final class FileSlice implements LogSlice {
    private final Segment segment;
    private final SegmentHandle.OpenFile open;
    private final int position;
    private final int length;
    private final long baseOffset;
    private final AtomicBoolean released = new AtomicBoolean();

    FileSlice(Segment segment, SegmentHandle.OpenFile open, int position, int length, long baseOffset) {
        this.segment = segment;
        this.open = open;
        this.position = position;
        this.length = length;
        this.baseOffset = baseOffset;
    }

    @Override
    public long offsetLimit() throws IOException {
        SegmentIndex.Snapshot index = segment.index();
        int next = index.floorByPosition(position + length - 1) + 1;
        return next < index.count() ? segment.baseOffset() + index.relativeOffset(next) : segment.endOffset();
    }

    @Override
    public FileChannel channel() {
        return open.file().channel();
    }

    @Override
    public long position() {
        return position;
    }

    @Override
    public int length() {
        return length;
    }

    @Override
    public long baseOffset() {
        return baseOffset;
    }

    @Override
    public ByteBuffer copy(int bytesMax) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(Math.min(length, bytesMax));
        if (!open.file().readFully(bytes, position)) {
            throw new LogCorruptException(
                    "segment ends at " + (position + bytes.position()) + ", expected " + bytes.capacity()
                            + " bytes from " + position,
                    segment.baseOffset());
        }
        return bytes.flip();
    }

    @Override
    public void scan(Visitor visitor) throws IOException {
        HeaderReader header = new HeaderReader(open.file(), segment, position, position + length);
        while (header.load() && visitor.visit(new Batch(header.buffer(), header.at()))) {
            header.skip();
        }
    }

    @Override
    public void release() {
        if (!released.compareAndSet(false, true)) {
            throw new IllegalStateException("a slice was released twice");
        }
        open.release();
    }
}
