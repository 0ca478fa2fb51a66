/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.security.tls;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * One element in the DER encoding of ASN.1. The JDK reads only PKCS#8 keys; this is enough to convert the older formats.
 *
 * <pre>
 *  int8 tag | length | content          length: one byte below 0x80, or 0x80 + n followed by n bytes
 * </pre>
 */
record Der(int tag, ByteBuffer content) {
    static final int OCTET_STRING = 0x04;
    static final int SEQUENCE = 0x30;

    /** Reads the element at the buffer's position. Throws a runtime exception if it is incomplete. */
    static Der read(ByteBuffer in) {
        int tag = in.get() & 0xff;
        int length = in.get() & 0xff;
        if (length >= 0x80) {
            byte[] digits = new byte[length - 0x80];
            in.get(digits);
            length = new BigInteger(1, digits).intValueExact();
        }
        Der element = new Der(tag, in.slice(in.position(), length));
        in.position(in.position() + length);
        return element;
    }

    /** The content of the first element inside this one that has the given tag. */
    byte[] child(int wanted) {
        ByteBuffer rest = content.duplicate();
        Der child = read(rest);
        while (child.tag != wanted) {
            child = read(rest);
        }
        byte[] bytes = new byte[child.content.remaining()];
        child.content.get(bytes);
        return bytes;
    }

    /** Encodes an element of less than 64 KiB. */
    static byte[] encode(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        if (length > 0xff) {
            out.write(0x82);
            out.write(length >> 8);
        } else if (length >= 0x80) {
            out.write(0x81);
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }
}
