/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.sql.Limits;
import io.sluice.sql.format.ByteBuilder;
import io.sluice.sql.type.RowException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.CharacterCodingException;
import java.util.Arrays;
import java.util.HexFormat;

/**
 * Walks through JSON in UTF-8, as RFC 8259 defines it. It checks what it skips, but builds nothing for it. A query
 * often reads few of a record's fields, and this is where it spends its time. Each method throws {@link RowException}
 * for what is no JSON.
 */
final class JsonScanner {
    private static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(UTF_8);
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101_0101_0101_0101L;
    private static final String ESCAPES = "\"\\/bfnrt";
    private static final String ESCAPED = "\"\\/\b\f\n\r\t";

    /** Any number with at most this many characters fits into a long. */
    private static final int LONG_DIGITS = 18;

    private final Limits limits;
    private final int maxDepth;
    private byte[] data;
    private int at;
    private int depth;

    /** The last string without its quotes, or the last number. */
    private int from;

    private int to;

    /** Whether the string has no escapes. */
    private boolean simple;

    JsonScanner(Limits limits) {
        this.limits = limits;
        this.maxDepth = limits.get(Limits.Limit.NESTING);
    }

    void start(byte[] next, int position) {
        data = next;
        depth = 0;
        at = position;
        skipIf(BYTE_ORDER_MARK);
    }

    void end() {
        if (peek() != 0 || at < data.length) {
            throw unexpected("the end");
        }
    }

    /** The first byte of the next token, or 0 at the end. */
    byte peek() {
        for (; at < data.length; at++) {
            byte next = data[at];
            if (next > ' ' || (next != ' ' && next != '\n' && next != '\r' && next != '\t')) {
                return next;
            }
        }
        return 0;
    }

    /** Enters an object or array, and tells whether it has a first member. */
    boolean open(char bracket) {
        expect(bracket);
        if (++depth > maxDepth) {
            throw new RowException("The JSON is nested too deeply: " + limits.describe(Limits.Limit.NESTING));
        }
        return !close(bracket);
    }

    /** Whether another member follows in what this bracket has opened. */
    boolean more(char bracket) {
        if (close(bracket)) {
            return false;
        }
        expect(',');
        return true;
    }

    private boolean close(char bracket) {
        if (peek() != (bracket == '{' ? '}' : ']')) {
            return false;
        }
        at++;
        depth--;
        return true;
    }

    private void expect(char sign) {
        if (peek() != sign) {
            throw unexpected("'" + sign + "'");
        }
        at++;
    }

    /** Passes a member's name, which is then the last string. */
    void name() {
        string();
        expect(':');
    }

    /** Passes a member's name if it is written exactly so, with its quotes. Such a name need not be checked again. */
    boolean name(byte[] known) {
        peek();
        if (!skipIf(known)) {
            return false;
        }
        expect(':');
        return true;
    }

    /** Passes eight bytes at a time, up to a quote, a backslash, a control character or one that is not ASCII. */
    private void skipPlain() {
        for (; at <= data.length - Long.BYTES; at += Long.BYTES) {
            long word = (long) WORDS.get(data, at);
            // A subtraction sets the top bit of a byte that is lower. Its borrow changes only the bytes after that one.
            long special =
                    (word | (word - ONES * ' ') | ((word ^ (ONES * '"')) - ONES) | ((word ^ (ONES * '\\')) - ONES))
                            & (ONES << 7);
            if (special != 0) {
                at += Long.numberOfTrailingZeros(special) / Byte.SIZE;
                return;
            }
        }
    }

    void string() {
        expect('"');
        from = at;
        simple = true;
        skipPlain();
        int all = 0;
        while (at < data.length && data[at] != '"') {
            byte next = data[at];
            all |= next;
            if (next == '\\') {
                escape();
            } else if (next >= 0 && next < ' ') {
                throw unexpected("an escape for this control character");
            }
            at++;
        }
        to = Math.min(at, data.length);
        expect('"');
        if (all < 0) {
            requireUtf8();
        }
    }

    private void escape() {
        simple = false;
        int letter = ++at < data.length ? data[at] : 0;
        if (letter != 'u' && ESCAPES.indexOf(letter) < 0) {
            throw unexpected("a letter that can follow \\");
        }
        for (int digits = letter == 'u' ? 4 : 0; digits > 0; digits--) {
            if (++at >= data.length || !HexFormat.isHexDigit(data[at])) {
                throw unexpected("a hex digit");
            }
        }
    }

    private void requireUtf8() {
        try {
            // the decoder is slow, and needed only if the text has the character that stands for damage
            if (token().indexOf('\uFFFD') >= 0) {
                UTF_8.newDecoder().decode(ByteBuffer.wrap(data, from, to - from));
            }
        } catch (CharacterCodingException malformed) {
            throw new RowException("The JSON is not UTF-8 in the string at byte " + from);
        }
    }

    /** The last string or number as it is written. */
    String token() {
        return new String(data, from, to - from, UTF_8);
    }

    /** The last string with its quotes. */
    byte[] quoted() {
        return Arrays.copyOfRange(data, from - 1, to + 1);
    }

    /** What the last string stands for. */
    String text() {
        String token = token();
        if (simple) {
            return token;
        }
        StringBuilder text = new StringBuilder(token.length());
        int done = 0;
        for (int slash = token.indexOf('\\'); slash >= 0; slash = token.indexOf('\\', done)) {
            char letter = token.charAt(slash + 1);
            text.append(token, done, slash);
            done = slash + (letter == 'u' ? 6 : 2);
            text.append(
                    letter == 'u'
                            ? (char) HexFormat.fromHexDigits(token, slash + 2, done)
                            : ESCAPED.charAt(ESCAPES.indexOf(letter)));
        }
        return text.append(token, done, token.length()).toString();
    }

    /** Passes a number, and tells whether {@link #whole} can read it. */
    boolean number() {
        peek();
        from = at;
        skipIf('-');
        if (!skipIf('0')) {
            digits();
        }
        int wholeEnd = at;
        if (skipIf('.')) {
            digits();
        }
        if (skipIf('e') || skipIf('E')) {
            if (!skipIf('+')) {
                skipIf('-');
            }
            digits();
        }
        to = at;
        return to == wholeEnd && to - from <= LONG_DIGITS;
    }

    long whole() {
        boolean negative = data[from] == '-';
        long value = 0;
        for (int i = negative ? from + 1 : from; i < to; i++) {
            value = value * 10 + (data[i] - '0');
        }
        return negative ? -value : value;
    }

    private void digits() {
        int first = at;
        while (at < data.length && data[at] >= '0' && data[at] <= '9') {
            at++;
        }
        if (at == first) {
            throw unexpected(first == from ? "a value" : "a digit");
        }
    }

    /** Passes {@code true}, {@code false} or {@code null}. */
    void word(String word) {
        for (int i = 0; i < word.length(); i++) {
            if (!skipIf(word.charAt(i))) {
                throw unexpected(word);
            }
        }
    }

    private boolean skipIf(char sign) {
        boolean found = at < data.length && data[at] == sign;
        at += found ? 1 : 0;
        return found;
    }

    /** For a few bytes, a loop is quicker than {@code Arrays.equals}. */
    private boolean skipIf(byte[] bytes) {
        if (data.length - at < bytes.length) {
            return false;
        }
        for (int i = 0; i < bytes.length; i++) {
            if (data[at + i] != bytes[i]) {
                return false;
            }
        }
        at += bytes.length;
        return true;
    }

    void skipValue() {
        switch (peek()) {
            case '"' -> string();
            case 't' -> word("true");
            case 'f' -> word("false");
            case 'n' -> word("null");
            case '{' -> {
                for (boolean more = open('{'); more; more = more('{')) {
                    name();
                    skipValue();
                }
            }
            case '[' -> {
                for (boolean more = open('['); more; more = more('[')) {
                    skipValue();
                }
            }
            default -> number();
        }
    }

    /** Passes a value, and returns it without the space between its tokens. */
    String compactValue() {
        peek();
        int start = at;
        skipValue();
        ByteBuilder compact = new ByteBuilder();
        boolean quoted = false;
        boolean escaped = false;
        for (int i = start; i < at; i++) {
            if (quoted || data[i] > ' ') {
                compact.add(data[i]);
            }
            quoted ^= data[i] == '"' && !escaped;
            escaped = data[i] == '\\' && !escaped;
        }
        return new String(compact.toArray(), UTF_8);
    }

    private RowException unexpected(String wanted) {
        return new RowException("It is no JSON: "
                + (at >= data.length ? "it ends before " : "byte " + (at + 1) + " should be ") + wanted);
    }
}
