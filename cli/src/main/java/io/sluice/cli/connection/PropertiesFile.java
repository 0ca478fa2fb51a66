/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connection;

import io.sluice.settings.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A {@code .properties} file, the keys that it repeats, and the lines of those that may be the rest of a secret. */
public record PropertiesFile(Map<String, String> values, List<String> repeated, Map<String, Integer> doubtful) {
    /** Reads the file that {@code option} names. */
    public static Map<String, String> read(String option, Path file) {
        return load(option, file).values;
    }

    public static PropertiesFile load(String option, Path file) {
        try {
            SavedText text = SavedText.of(Files.readAllBytes(file));
            return new PropertiesFile(text.properties(), text.repeatedKeys(), text.doubtfulKeys());
        } catch (IOException e) {
            throw CommandFailure.usage(option + ": can't read " + file + ": " + Connection.reason(e));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(option + ": " + file + ": " + e.getMessage());
        }
    }
}
