/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The places where compose files mount something for Kafka's container images.
 *
 * @param root of the file system
 */
record ImageFiles(Path root) {
    /** The setting that names a JAAS file. */
    static final String JAAS_FILE = "sluice.security.jaas.file";

    Optional<Path> serverProperties() {
        return Optional.of(root.resolve("mnt/shared/config/server.properties"))
                .filter(Files::exists)
                .or(() -> ofBitnami("server.properties"));
    }

    /** A file in the configuration folder of Bitnami's image. */
    Optional<Path> ofBitnami(String name) {
        return Stream.of("bitnami/kafka/config", "opt/bitnami/kafka/config")
                .map(folder -> root.resolve(folder).resolve(name))
                .filter(Files::exists)
                .findFirst();
    }

    /** A file in the folder of secrets of Apache's and Confluent's images. */
    Path secret(String name) {
        return root.resolve("etc/kafka/secrets").resolve(name);
    }

    /** The default data folder of one of the images, if it is on a volume. Data in any other folder would not outlive the container. */
    Optional<Path> dataOnVolume() {
        if (Stream.of("bitnami", "bitnami/kafka", "bitnami/kafka/data").anyMatch(this::isMounted)) {
            return Optional.of(root.resolve("bitnami/kafka/data"));
        }
        return Stream.of("var/lib/kafka", "var/lib/kafka/data").anyMatch(this::isMounted)
                ? Optional.of(root.resolve("var/lib/kafka/data"))
                : Optional.empty();
    }

    private boolean isMounted(String name) {
        Path folder = root.resolve(name);
        try {
            return !Files.getFileStore(folder).equals(Files.getFileStore(folder.getParent()));
        } catch (IOException missing) {
            return false;
        }
    }
}
