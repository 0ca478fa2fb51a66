/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Replaces references to secrets that are kept outside a configuration file. Use it only for the operator's own files:
 * in a value from a client, it would let that client read the broker's files.
 *
 * <pre>
 *   ${env:NAME}        an environment variable
 *   ${file:PATH:KEY}   a value in a properties file
 *   ${file:PATH}       a whole file, without the final line break
 * </pre>
 */
public final class Variables {
    private static final Pattern REFERENCE = Pattern.compile("\\$\\{(env|file):([^}]+)}");

    private Variables() {}

    /**
     * Replaces all references in a text.
     *
     * @param place where the text is written, for error messages
     * @throws InvalidConfigException if a reference has no value
     */
    public static String resolve(String place, String text) {
        return resolve(place, text, UnaryOperator.identity(), Variables::warn);
    }

    /** The logger is looked up late, because the command line reads its settings before it sets up logging. */
    static void warn(String warning) {
        LoggerFactory.getLogger(Variables.class).warn("{}", warning);
    }

    static String resolve(String place, String text, UnaryOperator<String> escape, Consumer<String> warnings) {
        return REFERENCE.matcher(text).replaceAll(found -> {
            String where = place + ": " + found.group();
            String value = found.group(1).equals("env")
                    ? System.getenv(found.group(2))
                    : read(where, found.group(2), warnings);
            if (value == null) {
                throw new InvalidConfigException(where + " is not set");
            }
            return Matcher.quoteReplacement(escape.apply(value));
        });
    }

    private static String read(String where, String reference, Consumer<String> warnings) {
        int colon = reference.lastIndexOf(':');
        String file = colon < 0 ? reference : reference.substring(0, colon);
        String key = reference.substring(colon + 1);
        try {
            SavedText saved = SavedText.of(Files.readAllBytes(Path.of(file)));
            if (colon < 0 ? saved.isGuessed() : saved.guessedKeys().contains(key)) {
                warnings.accept(SavedText.guessed(where, "the value"));
            }
            return colon < 0
                    ? saved.text().replaceFirst("\\R\\z", "")
                    : saved.properties().get(key);
        } catch (IOException unreadable) {
            throw new InvalidConfigException(
                    where + " can't be read: check that the file exists and that the broker may read it");
        } catch (IllegalArgumentException malformed) {
            throw new InvalidConfigException(where + " can't be read: " + malformed.getMessage());
        }
    }
}
