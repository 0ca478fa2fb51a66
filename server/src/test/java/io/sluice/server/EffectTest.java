/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.Effect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What the catalog says of a setting's effect is true: it acts if, and only if, the broker's code asks for it by name. */
class EffectTest {
    private static final List<String> BROKER = List.of(
            "../log/src/main/java",
            "../actors/src/main/java",
            "../settings/src/main/java",
            "../security/src/main/java",
            "../cluster/src/main/java",
            "../node/src/main/java",
            "../extensions/queues/core/src/main/java",
            "../extensions/queues/api/src/main/java",
            "../extensions/scrub/src/main/java",
            "../extensions/backup/src/main/java",
            "../kafka-api/src/main/java",
            "../http-api/src/main/java",
            "../extensions/schemas/formats/src/main/java",
            "../extensions/schemas/registry/src/main/java",
            "../extensions/mqtt/src/main/java",
            "../extensions/connect/api/src/main/java",
            "../extensions/sql/api/src/main/java",
            "../extensions/sql/runtime/src/main/java/io/sluice/sql/Limits.java",
            "../extensions/sql/runtime/src/main/java/io/sluice/sql/process",
            "../server/src/main/java/io/sluice/server");

    private static final Pattern NAME = Pattern.compile("\"([a-z][a-z0-9.]+)\"");

    /** The code puts these names together from parts. */
    private static final Pattern FROM_PARTS = Pattern.compile(
            "compression\\..+\\.level|sluice\\.cluster\\.discovery\\..+|group\\.(consumer|share|streams)\\.(min|max)\\..+\\.(ms|limit|locks)"
                    + "|ssl\\.(keystore|truststore)\\.(location|password|type)|sluice\\.connect\\.worker\\.KEY"
                    + "|sluice\\.(connect|sql)\\.(client\\.config|java\\.options)|sluice\\.tier\\.s3\\..+"
                    + "|((offsets|example|sluice\\.mqtt\\.(sessions|retained))\\.topic|transaction\\.state\\.log|share\\.coordinator\\.state\\.topic)"
                    + "\\.(num\\.partitions|replication\\.factor|segment\\.bytes|min\\.isr)");

    private static final Set<String> ASKED_FOR = new HashSet<>();

    @BeforeAll
    static void readTheCode() throws IOException {
        for (String folder : BROKER) {
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".java")).toList()) {
                    NAME.matcher(Files.readString(file))
                            .results()
                            .map((MatchResult found) -> found.group(1))
                            .forEach(ASKED_FOR::add);
                }
            }
        }
    }

    @Test
    void whatIsSaidToHaveNoEffectIsNotAskedFor() {
        assertThat(keys(Effect.NONE)).isNotEmpty().doesNotContainAnyElementsOf(ASKED_FOR);
    }

    @Test
    void whatIsSaidToActIsAskedFor() {
        // Given: a broker's key also acts as the default of another one that does
        Set<String> acting = new HashSet<>(ASKED_FOR);
        Stream.of(ConfigCatalog.TOPIC, ConfigCatalog.BROKER, ConfigCatalog.GROUP)
                .flatMap(keys -> keys.all().stream())
                .filter(key -> key.effect() == Effect.ACTS)
                .forEach(key -> key.fallbacks().stream()
                        .map(ConfigKey.Fallback::key)
                        .filter(name -> !name.equals(key.name()))
                        .forEach(acting::add));

        assertThat(keys(Effect.ACTS))
                .isNotEmpty()
                .filteredOn(name -> !FROM_PARTS.matcher(name).matches())
                .isSubsetOf(acting);
    }

    private static List<String> keys(Effect effect) {
        return Stream.of(ConfigCatalog.TOPIC, ConfigCatalog.BROKER)
                .flatMap(keys -> keys.all().stream())
                .filter(key -> key.effect() == effect)
                .map(ConfigKey::name)
                .distinct()
                .toList();
    }
}
