/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cli.connection.CommandFailure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import picocli.CommandLine.Option;

/**
 * Lines of text as records, and the options that say what is in a line. Lines end at {@code \n} only (a {@code \r} is part of the value unless
 * {@code --crlf} is given), and an empty line is an empty value. With {@code --exact}, {@code consume} gives back the same bytes: a last line without
 * {@code \n} is marked by the header {@value #UNTERMINATED}, and a first one behind a byte-order mark by {@value #MARKED}.
 */
final class TextLines {
    /** Header of a record whose line did not end in a line feed: the last one of such a file. */
    static final String UNTERMINATED = "sluice.unterminated";

    /** Header of a record whose line began with the byte-order mark of UTF-8, which is no part of its value: the first one of such a file. */
    static final String MARKED = "sluice.bom";

    static final byte[] BYTE_ORDER_MARK = "\uFEFF".getBytes(UTF_8);

    @Option(
            names = {"-k", "--key-separator"},
            paramLabel = "TEXT",
            description = "Split each line at the first TEXT: the key is before it, the value after it.")
    private String keySeparator;

    @Option(
            names = "--null-value",
            paramLabel = "TEXT",
            description = "Write a tombstone (a record without a value) where the value is TEXT.")
    private String nullValue;

    @Option(names = "--crlf", description = "Lines end in CR LF, as in Windows files: leave the CR out of the value.")
    private boolean crlf;

    @Option(
            names = "--exact",
            description = "Let consume give the file back byte for byte: the header " + MARKED
                    + " marks a byte-order mark, and " + UNTERMINATED + " a last line without a line feed.")
    private boolean exact;

    /** Whether any of these options was given. */
    boolean areDescribed() {
        return keySeparator != null || nullValue != null || crlf || exact;
    }

    boolean haveKeys() {
        return keySeparator != null;
    }

    void validate() {
        if (keySeparator != null && keySeparator.isEmpty()) {
            throw CommandFailure.usage("--key-separator: must not be empty");
        }
    }

    /** Whether the values will end in a CR that is hardly meant. */
    boolean keepCr(byte[] first) {
        return !crlf && endsInCr(first);
    }

    static byte[] withoutMark(byte[] first) {
        return startsWith(first, BYTE_ORDER_MARK)
                ? Arrays.copyOfRange(first, BYTE_ORDER_MARK.length, first.length)
                : first;
    }

    /**
     * @param first the first line of the input
     * @param terminated it ended in a line feed
     */
    NewRecord read(byte[] line, boolean first, boolean terminated) {
        byte[] key = null;
        byte[] value = first ? withoutMark(line) : line;
        boolean marked = value.length < line.length;
        if (crlf) {
            value = withoutCr(value);
        }
        if (keySeparator != null) {
            byte[] separator = keySeparator.getBytes(UTF_8);
            int at = indexOf(value, separator);
            if (at >= 0) {
                key = Arrays.copyOf(value, at);
                value = Arrays.copyOfRange(value, at + separator.length, value.length);
            }
        }
        if (nullValue != null && Arrays.equals(withoutCr(value), nullValue.getBytes(UTF_8))) {
            value = null;
        }
        List<Header> headers = new ArrayList<>();
        if (exact && !terminated) {
            headers.add(new RecordHeader(UNTERMINATED, new byte[0]));
        }
        if (exact && marked && key == null) {
            headers.add(new RecordHeader(MARKED, new byte[0]));
        }
        return new NewRecord(null, null, null, null, key, value, headers);
    }

    private static boolean startsWith(byte[] line, byte[] beginning) {
        return line.length >= beginning.length
                && Arrays.equals(line, 0, beginning.length, beginning, 0, beginning.length);
    }

    private static boolean endsInCr(byte[] line) {
        return line.length > 0 && line[line.length - 1] == '\r';
    }

    private static byte[] withoutCr(byte[] line) {
        return endsInCr(line) ? Arrays.copyOf(line, line.length - 1) : line;
    }

    private static int indexOf(byte[] line, byte[] separator) {
        for (int i = 0; i + separator.length <= line.length; i++) {
            if (Arrays.equals(line, i, i + separator.length, separator, 0, separator.length)) {
                return i;
            }
        }
        return -1;
    }
}
