/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The text of a file as editors save it, so that all files of the configuration are read alike. Java reads {@code .properties} files as Latin-1, people
 * save them as UTF-8; text in another encoding is almost never valid UTF-8, so the bytes decide:
 *
 * <ul>
 *   <li>a byte-order mark says which Unicode it is, and is no part of the text;
 *   <li>valid UTF-8 is UTF-8;
 *   <li>anything else is Latin-1, as Java has it. In a file with the mark of UTF-8 this concerns only the lines that are not valid.
 * </ul>
 *
 * <p>Any bytes are valid Latin-1, so that is a guess, and callers report what depends on it. The text may be secret: no message quotes it.
 */
public final class SavedText {
    private static final String MARK = "\uFEFF";
    private static final String UTF_8_MARK_AS_LATIN_1 = new String(MARK.getBytes(UTF_8), ISO_8859_1);
    private static final Pattern AFTER_LINE = Pattern.compile("(?<=[\\r\\n])");
    private static final Pattern COMMENT = Pattern.compile("\\s*[#!]");
    private static final Pattern CLEAR_SETTING = Pattern.compile("\\s*[\\w-]+\\.[\\w.-]+\\s*=\\s*[^\\s=]");

    private final String text;

    /** The same with replacement characters in place of the guessed ones. */
    private final String certain;

    private SavedText(String text, String certain) {
        if (text.indexOf('\0') >= 0) {
            throw new IllegalArgumentException(
                    "it has zero bytes, as UTF-16 without a byte-order mark has; save it as UTF-8");
        }
        // where files were joined there may be a mark in the middle
        this.text = text.replace(MARK, "");
        this.certain = certain.replace(MARK, "");
    }

    /** @throws IllegalArgumentException in words, if the bytes are no text */
    public static SavedText of(byte[] bytes) {
        Optional<String> unicode = utf16(bytes).or(() -> utf8(bytes));
        if (unicode.isPresent()) {
            return new SavedText(unicode.get(), unicode.get());
        }
        String latin1 = new String(bytes, ISO_8859_1);
        if (!latin1.contains(UTF_8_MARK_AS_LATIN_1)) {
            return new SavedText(latin1, new String(bytes, US_ASCII));
        }
        String mixed = AFTER_LINE
                .splitAsStream(latin1.replace(UTF_8_MARK_AS_LATIN_1, ""))
                .map(line -> utf8(line.getBytes(ISO_8859_1)).orElse(line))
                .collect(Collectors.joining());
        return new SavedText(mixed, new String(bytes, UTF_8));
    }

    /** What to tell the operator when {@code what} has characters that were guessed. */
    public static String guessed(Object file, String what) {
        return file + " is not UTF-8: " + what + " is read as Latin-1; save the file as UTF-8 if that is wrong";
    }

    public String text() {
        return text;
    }

    /** Whether any character was read as Latin-1. */
    public boolean isGuessed() {
        return !text.equals(certain);
    }

    /** The lines with characters that were read as Latin-1. */
    public List<String> guessedLines() {
        Set<String> known = certain.lines().collect(Collectors.toSet());
        return text.lines().filter(line -> !known.contains(line)).toList();
    }

    /**
     * The values of a {@code .properties} file, sorted by key.
     *
     * @throws IllegalArgumentException in words, if it is no such file
     */
    public Map<String, String> properties() {
        return parse(text, key -> {});
    }

    /** The keys of {@link #properties} that are set more than once, sorted. */
    public List<String> repeatedKeys() {
        Set<String> repeated = new TreeSet<>();
        parse(text, repeated::add);
        return List.copyOf(repeated);
    }

    /** The keys of {@link #properties} whose values were read as Latin-1. What is written as an escape is no guess. */
    public List<String> guessedKeys() {
        Map<String, String> known = parse(certain, key -> {});
        return properties().entrySet().stream()
                .filter(entry -> !entry.getValue().equals(known.get(entry.getKey())))
                .map(Map.Entry::getKey)
                .toList();
    }

    /**
     * The keys of {@link #properties} that are not written like {@code dotted.key=value}, with their line numbers.
     * Java takes the first word of any line for a key, so such a key may be the rest of a password.
     */
    public Map<String, Integer> doubtfulKeys() {
        Map<String, Integer> numbers = new TreeMap<>();
        List<String> lines = text.lines().toList();
        int next = 0;
        while (next < lines.size()) {
            int first = next++;
            boolean comment = COMMENT.matcher(lines.get(first)).lookingAt();
            while (!comment && next < lines.size() && isContinued(lines.get(next - 1))) {
                next++;
            }
            String entry = String.join("\n", lines.subList(first, next));
            if (!comment && !CLEAR_SETTING.matcher(entry).lookingAt()) {
                parse(entry, key -> {}).keySet().forEach(key -> numbers.put(key, first + 1));
            }
        }
        return numbers;
    }

    private static boolean isContinued(String line) {
        return line.replace("\\\\", "").endsWith("\\");
    }

    private static Optional<String> utf16(byte[] bytes) {
        int first = bytes.length < 2 ? 0 : ((bytes[0] & 0xFF) << 8) | (bytes[1] & 0xFF);
        return switch (first) {
            case 0xFFFE -> Optional.of(new String(bytes, UTF_16LE));
            case 0xFEFF -> Optional.of(new String(bytes, UTF_16BE));
            default -> Optional.empty();
        };
    }

    private static Optional<String> utf8(byte[] bytes) {
        try {
            return Optional.of(UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }

    private static Map<String, String> parse(String content, Consumer<String> repeated) {
        Properties read = new Properties() {
            private static final long serialVersionUID = 1;

            @Override
            public synchronized Object put(Object key, Object value) {
                if (containsKey(key)) {
                    repeated.accept((String) key);
                }
                return super.put(key, value);
            }
        };
        try {
            read.load(new StringReader(content));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "\\u must be followed by four hexadecimal digits; a backslash of a path is written \\\\", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Map<String, String> values = new TreeMap<>();
        read.stringPropertyNames().forEach(key -> values.put(key, read.getProperty(key)));
        return values;
    }
}
