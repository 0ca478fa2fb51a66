/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.secret;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;

/**
 * Reads the secrets of {@code ${file:PATH:KEY}} and {@code ${env:NAME}}, as far as the node's settings allow it. Kafka's
 * own providers leave a reference unresolved if it is not allowed, and the connector then uses it as its password.
 * Each refusal is an {@link IllegalArgumentException} with the reason.
 */
record ExternalSecrets(List<Path> folders, List<String> variables, Map<String, String> environment) {
    private static final long FILE_BYTES_MAX = 1 << 20;

    String variable(String name) {
        if (!variables.contains(name)) {
            throw new IllegalArgumentException("add " + name + " to sluice.connect.secret.variables on every node");
        } else if (!environment.containsKey(name)) {
            throw new IllegalArgumentException("the node was started without the variable " + name);
        }
        return environment.get(name);
    }

    String file(String pathAndKey) {
        int colon = pathAndKey.lastIndexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("write it as ${file:PATH:KEY}");
        }
        Path file = Path.of(pathAndKey.substring(0, colon)).toAbsolutePath().normalize();
        String key = pathAndKey.substring(colon + 1);
        if (folders.stream()
                .noneMatch(folder -> file.startsWith(folder.toAbsolutePath().normalize()))) {
            throw new IllegalArgumentException(
                    "add the folder of " + file + " to sluice.connect.secret.folders on every node");
        }
        String value = read(file).getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException(file + " has no key " + key);
        }
        return value;
    }

    private static Properties read(Path file) {
        try {
            if (Files.size(file) > FILE_BYTES_MAX) {
                throw new IllegalArgumentException(file + " is larger than " + FILE_BYTES_MAX + " bytes");
            }
            Properties properties = new Properties();
            properties.load(new StringReader(Files.readString(file).replaceFirst("^\uFEFF", "")));
            return properties;
        } catch (NoSuchFileException e) {
            throw new IllegalArgumentException("there is no file " + file, e);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException(file + " must be saved as UTF-8", e);
        } catch (IOException e) {
            throw new IllegalArgumentException(file + " can't be read (" + e + ")", e);
        }
    }
}
