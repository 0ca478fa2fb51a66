/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.s3;

import io.sluice.log.tier.ObjectStore.Content;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;

/** Reads the content of an upload once, through a small buffer. */
final class ContentStream extends InputStream {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final Content content;
    private final ByteBuffer tail;
    private final ByteBuffer buffer;
    private long fileBytesRead;

    ContentStream(Content content) {
        this.content = content;
        this.tail = content.tail().duplicate();
        this.buffer = ByteBuffer.allocate((int) Math.min(BUFFER_BYTES, content.fileBytes()))
                .limit(0);
    }

    /** The value of the header Content-MD5. */
    static String md5(Content content) throws IOException {
        try (ContentStream in = new ContentStream(content)) {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            for (ByteBuffer part = in.next(); part.hasRemaining(); part = in.next()) {
                digest.update(part);
            }
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IOException("this JDK has no MD5, which S3 needs", e);
        }
    }

    /** Empty at the end. */
    private ByteBuffer next() throws IOException {
        long left = content.fileBytes() - fileBytesRead;
        if (!buffer.hasRemaining() && left > 0) {
            buffer.clear().limit((int) Math.min(buffer.capacity(), left));
            if (!content.file().readFully(buffer, content.position() + fileBytesRead)) {
                throw new IOException("the local file ends " + (left - buffer.position()) + " bytes early");
            }
            fileBytesRead += buffer.flip().remaining();
        }
        return buffer.hasRemaining() ? buffer : tail;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        ByteBuffer part = next();
        int count = Math.min(length, part.remaining());
        part.get(into, offset, count);
        return count == 0 && length > 0 ? -1 : count;
    }

    @Override
    public int read() throws IOException {
        ByteBuffer part = next();
        return part.hasRemaining() ? Byte.toUnsignedInt(part.get()) : -1;
    }
}
