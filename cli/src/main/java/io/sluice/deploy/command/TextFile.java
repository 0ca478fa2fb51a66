/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import io.sluice.cluster.config.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A schema or a script, as editors save it.
 *
 * @param name for messages
 * @param text its lines end in a line feed, because nothing else ends a comment in a .proto file
 */
public record TextFile(String name, String text) {
    public static final int MAX_BYTES = 16 << 20;

    /** Latin-1 has no letters here, so the file is in another encoding. */
    private static final Pattern NOT_LATIN_1 = Pattern.compile("[\\x80-\\x9f]");

    public TextFile {
        text = text.replace("\r\n", "\n").replace('\r', '\n');
    }

    /** @param name {@code -} for standard input */
    public static TextFile read(String name, Consumer<String> warnings) {
        String shown = name.equals("-") ? "the input" : name;
        try (InputStream in = name.equals("-") ? System.in : Files.newInputStream(Path.of(name))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException("it is larger than 16 MiB");
            }
            SavedText saved = SavedText.of(bytes);
            TextFile file = new TextFile(shown, saved.text());
            if (saved.isGuessed()) {
                requireLatin1(file.text);
                warnings.accept(SavedText.guessed(shown, "its text"));
            }
            return file;
        } catch (IOException e) {
            throw CommandFailure.usage("can't read " + shown + ": " + Connection.reason(e));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(shown + ": " + e.getMessage());
        }
    }

    private static void requireLatin1(String text) {
        Matcher other = NOT_LATIN_1.matcher(text);
        if (other.find()) {
            throw new IllegalArgumentException(
                    "line " + text.substring(0, other.end()).lines().count()
                            + " is neither UTF-8 nor Latin-1; save the file as UTF-8");
        }
    }
}
