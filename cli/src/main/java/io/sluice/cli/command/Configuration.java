/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import io.sluice.cli.connection.PropertiesFile;
import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.Findings;
import io.sluice.settings.SettingsSource;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The settings that a node has before its command line: its file, and the variables of Kafka's images.
 *
 * @param file null if there is none
 * @param sources later ones win
 */
record Configuration(Path file, Map<String, String> defaults, List<SettingsSource> sources) {
    private static final String JAAS_PROPERTY = "java.security.auth.login.config";

    /** @param named the file of {@code --config}, or null */
    static Configuration read(Path named, boolean kafkaVariables, Findings findings) {
        Optional<Path> file = Optional.ofNullable(named);
        List<SettingsSource> sources = new ArrayList<>();
        Optional.ofNullable(System.getProperty(JAAS_PROPERTY))
                .ifPresent(jaas -> sources.add(new SettingsSource(JAAS_PROPERTY, Map.of(ImageFiles.JAAS_FILE, jaas))));
        Map<String, String> defaults = Map.of();
        List<SettingsSource> aboveFile = List.of();
        if (kafkaVariables) {
            ImageFiles files = new ImageFiles(Path.of("/"));
            KafkaVariables variables = new KafkaVariables(System.getenv(), files, findings);
            file = file.or(files::serverProperties);
            defaults = variables.defaults();
            sources.addAll(0, variables.belowFile());
            aboveFile = variables.aboveFile();
        }
        file = file.or(Configuration::shipped);
        file.ifPresent(path -> sources.add(settingsOf(path, findings)));
        sources.addAll(aboveFile);
        return new Configuration(file.orElse(null), defaults, List.copyOf(sources));
    }

    private static SettingsSource settingsOf(Path path, Findings findings) {
        PropertiesFile file = PropertiesFile.load("--config", path);
        // Only known keys are named, because a broken line of a secret would be a key too.
        Predicate<String> known = key -> ConfigCatalog.BROKER.find(key).isPresent();
        file.repeated().stream()
                .filter(known)
                .forEach(key -> findings.warn(path + ": " + key + ": is set more than once; the last value applies"));
        return new SettingsSource(path.toString(), file.values(), file.doubtful(), false);
    }

    /** The one in the distribution; a program that is put together in another way has none. */
    private static Optional<Path> shipped() {
        return Optional.ofNullable(System.getProperty("sluice.home"))
                .map(home -> Path.of(home, "config", "sluice.properties"))
                .filter(Files::exists);
    }
}
