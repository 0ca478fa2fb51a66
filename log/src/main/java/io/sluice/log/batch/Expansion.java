/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.batch;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * An upper bound for what a {@link Decompressor} makes of a batch, found without decompressing it. It reads only the
 * headers of blocks, and trusts no size that the decompressor does not enforce. {@link Decompressor} and
 * {@link Lz4Frame} draw the other frames; this is zstd's (RFC 8878, little-endian):
 *
 * <pre>
 *   magic 0xFD2FB528 | descriptor | [window 1] | [dictionary id 1-4] | [content size 1-8] | blocks ... | [checksum 4]
 *   descriptor:  bits 7-6 length of the content size, 5 single segment (no window), 2 checksum, 1-0 length of the id
 *   block:       24 bits: 23-3 size, 2-1 type, 0 last | size bytes, or one byte if the type is 1 (a run)
 * </pre>
 */
public final class Expansion {
    /** The bound is above the limit, or the bytes are not one frame of the codec. */
    public static final int UNBOUNDED = Integer.MAX_VALUE;

    /** Deflate has no lengths for its blocks. At best, it writes 258 bytes with two bits. */
    private static final long DEFLATE_RATIO_MAX = 1032;

    /** A byte of LZ4 makes a match at most this much longer. */
    private static final long LZ4_RATIO_MAX = 255;

    /** A block counts at least this much, so that the limit also ends a walk over empty blocks. */
    private static final int BLOCK_BYTES_MIN = 4 << 10;

    private static final int ZSTD_MAGIC = 0xFD2FB528;
    private static final int ZSTD_BLOCK_BYTES_MAX = 128 << 10;
    private static final int ZSTD_RUN = 1;

    private Expansion() {}

    /**
     * @param compressed the records of a batch, between position and limit, which stay
     * @return at most {@code limit}, or {@link #UNBOUNDED}
     */
    public static int bound(Compression codec, ByteBuffer compressed, int limit) {
        ByteBuffer in = compressed.slice();
        try {
            long bytes = switch (codec) {
                case NONE -> in.remaining();
                case GZIP -> in.remaining() * DEFLATE_RATIO_MAX;
                case SNAPPY -> snappy(in, limit);
                case LZ4 -> lz4(in, limit);
                case ZSTD -> zstd(in.order(ByteOrder.LITTLE_ENDIAN), limit);
            };
            return bytes <= limit ? (int) bytes : UNBOUNDED;
        } catch (CorruptBatchException | BufferUnderflowException | IllegalArgumentException malformed) {
            return UNBOUNDED;
        }
    }

    private static long snappy(ByteBuffer in, int limit) {
        if (in.remaining() < SnappyFrame.HEADER_BYTES || in.getLong(0) != SnappyFrame.MAGIC) {
            return snappyBlock(in);
        }
        in.position(SnappyFrame.HEADER_BYTES);
        long bytes = 0;
        while (in.hasRemaining() && bytes <= limit) {
            int length = in.getInt();
            bytes += Math.max(BLOCK_BYTES_MIN, snappyBlock(in.slice()));
            skip(in, length);
        }
        return bytes;
    }

    /** A block begins with its uncompressed length, as an unsigned varint. */
    private static long snappyBlock(ByteBuffer block) {
        long bytes = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            byte next = block.get();
            bytes |= (next & 0x7FL) << shift;
            if (next >= 0) {
                return bytes;
            }
        }
        return UNBOUNDED;
    }

    private static long lz4(ByteBuffer in, int limit) throws CorruptBatchException {
        Lz4Frame frame = Lz4Frame.read(in);
        if (frame == null) {
            return UNBOUNDED;
        }
        long bytes = 0;
        for (int size = frame.nextBlock(in); size != 0 && bytes <= limit; size = frame.nextBlock(in)) {
            int length = size & ~Lz4Frame.RAW_BLOCK;
            long grown = size < 0 ? length : Math.min(frame.maxBlockBytes(), length * LZ4_RATIO_MAX);
            bytes += Math.max(BLOCK_BYTES_MIN, grown);
            skip(in, length + frame.blockTrailerBytes());
        }
        return in.remaining() == frame.frameTrailerBytes() ? bytes : UNBOUNDED;
    }

    private static long zstd(ByteBuffer in, int limit) {
        if (in.getInt() != ZSTD_MAGIC) {
            return UNBOUNDED;
        }
        int descriptor = in.get();
        int sizeCode = descriptor >> 6 & 3;
        int singleSegment = descriptor >> 5 & 1;
        int idBytes = (1 << (descriptor & 3)) / 2;
        skip(in, 1 - singleSegment + idBytes + (sizeCode == 0 ? singleSegment : 1 << sizeCode));
        long bytes = 0;
        boolean last = false;
        while (!last && bytes <= limit) {
            int header = in.getChar() | Byte.toUnsignedInt(in.get()) << 16;
            int size = header >> 3;
            bytes += Math.max(size, ZSTD_BLOCK_BYTES_MAX);
            skip(in, (header >> 1 & 3) == ZSTD_RUN ? 1 : size);
            last = (header & 1) != 0;
        }
        return in.remaining() == ((descriptor & 4) != 0 ? Integer.BYTES : 0) ? bytes : UNBOUNDED;
    }

    private static void skip(ByteBuffer in, int bytes) {
        if (bytes < 0 || bytes > in.remaining()) {
            throw new BufferUnderflowException();
        }
        in.position(in.position() + bytes);
    }
}
