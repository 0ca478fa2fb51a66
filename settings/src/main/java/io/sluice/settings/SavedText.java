/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_32BE;
import static org.apache.commons.io.ByteOrderMark.UTF_32LE;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.ByteOrderMark;
import org.apache.commons.io.input.BOMInputStream;

/**
 * The text of a file, so that all files are read alike: as UTF-8, or as their byte-order mark says. Other bytes cause
 * an {@link IllegalArgumentException} that names their line, unless they are in a comment. The text may be secret, so
 * no message quotes it.
 */
public final class SavedText {
    /** This noncharacter stands for undecodable bytes, because a valid text may contain U+FFFD. */
    private static final char INVALID = '\uFFFF';

    private static final Pattern CLEAR_SETTING = Pattern.compile("\\s*[\\w-]+\\.[\\w.-]+\\s*=\\s*[^\\s=]");

    /** The syntax of comments. Group 1 is a comment; the other alternatives skip text in which none can begin. */
    public enum Comments {
        NONE("(\\z)"),
        PROPERTIES("[ \\t\\f]*+(?:([#!][^\\r\\n]*)|(?:[^\\\\\\r\\n]++|\\\\\\r\\n|\\\\.?)++)"),
        HASH_LINES("[ \\t]*+(#[^\\r\\n]*)|[^\\r\\n]+"),
        PEM("-----BEGIN.*?-----END|(.)"),
        SQL("'[^']*'|\"[^\"]*\"|`[^`]*`|(--[^\\r\\n]*|/\\*.*?\\*/)"),
        SLASHES("\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\.)*+'|(//[^\\r\\n]*|/\\*.*?\\*/)");

        private final Pattern pattern;

        Comments(String regex) {
            pattern = Pattern.compile(regex, Pattern.DOTALL);
        }
    }

    private final Charset charset;
    private final String decoded;

    private SavedText(Charset charset, String decoded) {
        this.charset = charset;
        // Files that were joined have a mark in the middle too.
        this.decoded = decoded.replace("\uFEFF", "");
    }

    public static SavedText of(byte[] bytes) throws IOException {
        Charset charset = markedCharset(bytes).orElse(UTF_8);
        return new SavedText(
                charset,
                charset.newDecoder()
                        .onMalformedInput(CodingErrorAction.REPLACE)
                        .replaceWith(String.valueOf(INVALID))
                        .decode(ByteBuffer.wrap(bytes))
                        .toString());
    }

    public static SavedText of(String text) {
        return new SavedText(UTF_8, text);
    }

    /** The encoding that a byte-order mark at the start names. */
    public static Optional<Charset> markedCharset(byte[] beginning) {
        try (BOMInputStream in = BOMInputStream.builder()
                .setInputStream(new ByteArrayInputStream(beginning))
                .setByteOrderMarks(ByteOrderMark.UTF_8, UTF_16LE, UTF_16BE, UTF_32LE, UTF_32BE)
                .get()) {
            return Optional.ofNullable(in.getBOMCharsetName()).map(Charset::forName);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public boolean startsWith(Pattern beginning) {
        return beginning.matcher(decoded).lookingAt();
    }

    /** The text of a file without comments. */
    public String text() {
        return text(Comments.NONE);
    }

    /** The text with its comments, in which U+FFFD replaces undecodable bytes. */
    public String text(Comments comments) {
        StringBuilder text = new StringBuilder(decoded);
        Matcher token = comments.pattern.matcher(decoded);
        while (token.find()) {
            for (int at = token.start(1); at < token.end(1); at++) {
                if (text.charAt(at) == INVALID) {
                    text.setCharAt(at, '\uFFFD');
                }
            }
        }
        for (int at = 0; at < text.length(); at++) {
            // UTF-16 without a mark can be valid UTF-8, but no text has its zero bytes.
            if (text.charAt(at) == INVALID || text.charAt(at) == 0) {
                throw new IllegalArgumentException(
                        "line " + lineOf(at) + " is not " + charset + "; save the file as UTF-8");
            }
        }
        return text.toString();
    }

    /**
     * The values of a {@code .properties} file, sorted by key.
     *
     * @throws IllegalArgumentException in words, if it is no such file
     */
    public Map<String, String> properties() {
        return parse(text(Comments.PROPERTIES), key -> {});
    }

    /** The keys of {@link #properties} that are set more than once, sorted. */
    public List<String> repeatedKeys() {
        Set<String> repeated = new TreeSet<>();
        parse(text(Comments.PROPERTIES), repeated::add);
        return List.copyOf(repeated);
    }

    /**
     * The keys of {@link #properties} that are not written like {@code dotted.key=value}, with their line numbers.
     * Java takes the first word of any line for a key, so such a key may be the rest of a password.
     */
    public Map<String, Integer> doubtfulKeys() {
        Map<String, Integer> numbers = new TreeMap<>();
        Matcher entry = Comments.PROPERTIES.pattern.matcher(text(Comments.PROPERTIES));
        while (entry.find()) {
            if (!CLEAR_SETTING.matcher(entry.group()).lookingAt()) {
                parse(entry.group(), key -> {}).keySet().forEach(key -> numbers.put(key, lineOf(entry.start())));
            }
        }
        return numbers;
    }

    private int lineOf(int index) {
        return (int) decoded.substring(0, index + 1).lines().count();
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
