/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cli.connection.CommandFailure;
import io.sluice.cli.connection.Connection;
import io.sluice.settings.SavedText;
import io.sluice.settings.SavedText.Comments;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A schema or a script, as editors save it.
 *
 * @param name for messages
 * @param text its lines end in a line feed, because nothing else ends a comment in a .proto file
 */
public record TextFile(String name, String text) {
    public static final int MAX_BYTES = 16 << 20;

    public TextFile {
        text = text.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** @param name {@code -} for standard input */
    public static TextFile read(String name, Comments comments) {
        String shown = name.equals("-") ? "the input" : name;
        try (InputStream in = name.equals("-") ? System.in : Files.newInputStream(Path.of(name))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException("it is larger than 16 MiB");
            }
            return new TextFile(shown, SavedText.of(bytes).text(comments));
        } catch (IOException e) {
            throw CommandFailure.usage("can't read " + shown + ": " + Connection.reason(e));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(shown + ": " + e.getMessage());
        }
    }

    /**
     * A name or a password in the first line of a file or a pipe, or an empty text. The end of a pipe is awaited only
     * in UTF-16 and UTF-32, where one byte can't tell that a line ends.
     *
     * @param source for messages
     */
    public static String firstLine(String source, InputStream in) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            bytes.write(next);
            if (next == '\n') {
                break;
            }
        }
        if (!SavedText.markedCharset(bytes.toByteArray()).orElse(UTF_8).equals(UTF_8)) {
            in.transferTo(bytes);
        }
        try {
            return SavedText.of(bytes.toByteArray()).text().lines().findFirst().orElse("");
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(source + ": " + e.getMessage());
        }
    }
}
