/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.log.format;

import io.sluice.log.LogCorruptException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A small file that says what it is and whether it is whole. Big-endian.
 * <pre>
 *    0  magic     int32   which kind of file
 *    4  version   int16   of its format
 *    6  flags     int16   0 unless the kind defines any; readers may ignore them
 *    8  crc       int32   CRC32C of all that follows
 *   12  body
 * </pre>
 *
 * @param name of the kind, for errors: "a producer snapshot"
 * @param magic four letters
 * @param version of the body's layout
 */
public record CheckedFormat(String name, int magic, short version) {
    public static final int FLAGS_AT = 6;

    private static final int CRC_AT = 8;
    public static final int HEADER_BYTES = 12;

    /** A buffer with room for a body of so many bytes, which are to be put next; then {@link #seal} it. */
    public ByteBuffer begin(int bodyBytes) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + bodyBytes);
        return out.putInt(magic).putShort(version).putShort((short) 0).putInt(0);
    }

    /** The body is put: gives the file's content, ready to be read. */
    public ByteBuffer seal(ByteBuffer out) {
        out.flip();
        return out.putInt(CRC_AT, crc(out));
    }

    /**
     * The body of a file's content, which lies between the buffer's position and its limit.
     *
     * @param bodyBytesMin fewer make no sense
     * @param file its name, for the error
     * @throws LogCorruptException if it is of another kind or version, or not whole
     */
    public ByteBuffer open(ByteBuffer content, int bodyBytesMin, String file) throws LogCorruptException {
        ByteBuffer in = content.slice();
        if (in.remaining() < HEADER_BYTES + bodyBytesMin) {
            throw corrupt(file, "is too short: " + in.remaining() + " bytes");
        }
        if (in.getInt() != magic) {
            throw corrupt(file, "is not a " + name);
        }
        short found = in.getShort();
        if (found != version) {
            throw corrupt(file, "has format version " + found + "; this release supports " + version);
        }
        in.getShort();
        int crc = in.getInt();
        int actual = crc(in);
        if (crc != actual) {
            throw corrupt(
                    file, String.format("is damaged: its header says CRC %08x, its content has %08x", crc, actual));
        }
        return in.slice();
    }

    /** Whether a file's header names this version, for a reader that knows several. */
    public boolean isVersionOf(ByteBuffer content) {
        return content.remaining() >= HEADER_BYTES && content.getShort(content.position() + Integer.BYTES) == version;
    }

    private static int crc(ByteBuffer whole) {
        CRC32C crc = new CRC32C();
        crc.update(whole.duplicate().position(HEADER_BYTES));
        return (int) crc.getValue();
    }

    /** What a reader throws that finds the body wrong. */
    public static LogCorruptException corrupt(String file, String what) {
        return new LogCorruptException(file + " " + what);
    }
}
