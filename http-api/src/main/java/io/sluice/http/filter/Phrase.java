/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import io.sluice.http.encoding.Encoding;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;

/**
 * Text of a filter, compared with text that is still UTF-8. In UTF-8 no character begins inside another one, so equal bytes are equal text. Bytes that are
 * not UTF-8 may be around it: text is found in binary data too. The buffers that are given stay as they are.
 */
final class Phrase {
    private final ByteBuffer utf8;
    private final byte[] text;

    /** By Knuth, Morris and Pratt: how much of the phrase still matches after that many bytes did and the next does not. So the time is linear for any text. */
    private final int[] borders;

    /** @throws CharacterCodingException if it has half of a surrogate pair, which UTF-8 can't have */
    Phrase(String string) throws CharacterCodingException {
        utf8 = StandardCharsets.UTF_8.newEncoder().encode(CharBuffer.wrap(string));
        text = new byte[utf8.remaining()];
        utf8.get(0, text);
        borders = new int[text.length];
        int matched = 0;
        for (int i = 1; i < text.length; i++) {
            matched = next(matched, text[i]);
            borders[i] = matched;
        }
    }

    /** What follows from one more byte. */
    private int next(int before, byte found) {
        int matched = before;
        while (text[matched] != found) {
            if (matched == 0) {
                return 0;
            }
            matched = borders[matched - 1];
        }
        return matched + 1;
    }

    ByteBuffer bytes() {
        return utf8.duplicate();
    }

    boolean isAll(ByteBuffer bytes) {
        return utf8.equals(bytes);
    }

    boolean begins(ByteBuffer bytes) {
        return bytes.remaining() >= text.length && utf8.equals(bytes.slice(bytes.position(), text.length));
    }

    boolean isIn(ByteBuffer bytes) {
        int end = bytes.limit();
        int matched = 0;
        for (int at = bytes.position(); at < end && matched < text.length; at++) {
            matched = next(matched, bytes.get(at));
        }
        return matched == text.length;
    }

    /** Whether bytes have the text, in upper or lower case. */
    static Predicate<ByteBuffer> ignoringCase(String string) throws CharacterCodingException {
        Phrase phrase = new Phrase(folded(string));
        return string.chars().allMatch(c -> c < 0x80)
                ? phrase::isInFoldedAscii
                : bytes -> phrase.isIn(StandardCharsets.UTF_8.encode(folded(decoded(bytes))));
    }

    /** Most searches are ASCII, and need neither decoding nor a copy. */
    private boolean isInFoldedAscii(ByteBuffer bytes) {
        int end = bytes.limit();
        int matched = 0;
        for (int at = bytes.position(); at < end && matched < text.length; at++) {
            byte found = bytes.get(at);
            matched = next(matched, found >= 'A' && found <= 'Z' ? (byte) (found - 'A' + 'a') : found);
        }
        return matched == text.length;
    }

    /** Through upper case, so that both lower forms of the Greek sigma become one. */
    private static String folded(String string) {
        StringBuilder folded = new StringBuilder(string.length());
        string.codePoints().forEach(c -> folded.appendCodePoint(Character.toLowerCase(Character.toUpperCase(c))));
        return folded.toString();
    }

    /** Half of a surrogate pair becomes U+FFFD. The JDK would make it a question mark, which a filter may look for. */
    static ByteBuffer encoded(String string) {
        byte[] exact = Encoding.utf8(string);
        return ByteBuffer.wrap(exact != null ? exact : Encoding.utf8(string.replaceAll("\\p{Cs}", "\uFFFD")));
    }

    /** For what needs characters. Bytes that are not UTF-8 become U+FFFD. */
    static String decoded(ByteBuffer bytes) {
        return StandardCharsets.UTF_8.decode(bytes.duplicate()).toString();
    }
}
