/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command;

import io.sluice.cluster.config.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A {@code .properties} file as editors save it ({@link SavedText}), the keys whose values depend on a guess of its
 * encoding, those that it repeats, and the lines of those that may be the rest of a secret.
 */
public record PropertiesFile(
        Map<String, String> values, List<String> readAsLatin1, List<String> repeated, Map<String, Integer> doubtful) {
    /** Reads the file that {@code option} names; says on stderr which values were read as Latin-1 (not the values: some are secrets). */
    public static Map<String, String> read(String option, Path file) {
        PropertiesFile read = load(option, file);
        if (!read.readAsLatin1.isEmpty()) {
            System.err.println("sluice: " + SavedText.guessed(file, read.namesOfLatin1Lines()));
        }
        return read.values;
    }

    String namesOfLatin1Lines() {
        return readAsLatin1.stream()
                .map(key -> doubtful.containsKey(key) ? "line " + doubtful.get(key) : key)
                .collect(Collectors.joining(", "));
    }

    static PropertiesFile load(String option, Path file) {
        try {
            return of(Files.readAllBytes(file));
        } catch (IOException e) {
            throw CommandFailure.usage(option + ": can't read " + file + ": " + Connection.reason(e));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(option + ": " + file + " is not a .properties file: " + e.getMessage());
        }
    }

    /** @throws IllegalArgumentException in words, if the bytes are no such file */
    static PropertiesFile of(byte[] bytes) {
        SavedText text = SavedText.of(bytes);
        return new PropertiesFile(text.properties(), text.guessedKeys(), text.repeatedKeys(), text.doubtfulKeys());
    }
}
