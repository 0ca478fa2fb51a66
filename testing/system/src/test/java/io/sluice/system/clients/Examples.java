/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.system.clients;

import io.sluice.testing.Checkout;
import java.io.IOException;
import java.io.Reader;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;

/** The files in {@code examples/}, which docs/guides/ecosystem.md tells users to run. */
final class Examples {
    private Examples() {}

    static Path file(String name) {
        return Checkout.file("examples").resolve(name).normalize();
    }

    /** Copies an example's properties into a folder, with some of them changed, and returns the path of the copy. */
    static String settings(String name, Path folder, Map<String, String> changes) throws IOException {
        var settings = new Properties();
        Path copy = Files.createTempFile(folder, "example", ".properties");
        try (Reader in = Files.newBufferedReader(file(name));
                Writer out = Files.newBufferedWriter(copy)) {
            settings.load(in);
            settings.putAll(changes);
            settings.store(out, name);
        }
        return copy.toString();
    }
}
