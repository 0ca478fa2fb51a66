/* SPDX-License-Identifier: Apache-2.0 */
package fleet;

import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/** Finds the cluster and the login in the environment, as sluice does. */
final class ClientSettings {
    private ClientSettings() {}

    static Properties load() throws IOException {
        Properties settings = new Properties();
        String file = System.getenv().getOrDefault("SLUICE_CLIENT_CONFIG", "");
        if (!file.isEmpty()) {
            try (Reader reader = Files.newBufferedReader(Path.of(file))) {
                settings.load(reader);
            }
        }
        String configured = settings.getProperty("bootstrap.servers", "127.0.0.1:9092");
        settings.setProperty("bootstrap.servers", System.getenv().getOrDefault("SLUICE_BOOTSTRAP", configured));
        return settings;
    }
}
