/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.settings.ConfigCatalog;
import io.sluice.settings.ConfigKey;
import io.sluice.settings.ConfigKeys;
import io.sluice.settings.Effect;
import io.sluice.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Keeps {@code docs/reference/configuration.md} true. {@code -Dsluice.docs.write=true} writes its tables anew. */
class ConfigurationDocTest {
    private static final Path PAGE = Checkout.file("docs/reference/configuration.md");

    @Test
    void thePageSaysWhatTheCatalogSays() throws IOException {
        String page = Files.readString(PAGE);
        String expected = page;
        for (Map.Entry<String, String> table : tables().entrySet()) {
            String begin = "<!-- begin: " + table.getKey() + " -->\n";
            String end = "<!-- end: " + table.getKey() + " -->";
            assertThat(expected).contains(begin).contains(end);
            int from = expected.indexOf(begin) + begin.length();
            expected = expected.substring(0, from) + table.getValue() + expected.substring(expected.indexOf(end));
        }
        if (Boolean.getBoolean("sluice.docs.write")) {
            Files.writeString(PAGE, expected);
        } else {
            assertThat(page).as("run this test with -Dsluice.docs.write=true").isEqualTo(expected);
        }
    }

    private static Map<String, String> tables() {
        return Map.of(
                "topic keys",
                table(
                        ConfigCatalog.TOPIC,
                        key -> key.effect() == Effect.ACTS && !key.name().startsWith("internal.")),
                "group keys",
                table(ConfigCatalog.GROUP, key -> key.effect() == Effect.ACTS),
                "topic keys without effect",
                list(ConfigCatalog.TOPIC, key -> key.effect() == Effect.NONE),
                "broker keys",
                table(
                        ConfigCatalog.BROKER,
                        key -> key.effect() == Effect.ACTS
                                && !own(key)
                                && !key.name().startsWith(ExampleService.SETTINGS_PREFIX)),
                "sluice keys",
                table(ConfigCatalog.BROKER, ConfigurationDocTest::own),
                "broker keys without effect",
                list(ConfigCatalog.BROKER, key -> key.effect() == Effect.NONE),
                "broker keys not supported",
                list(ConfigCatalog.BROKER, key -> key.effect() == Effect.UNSUPPORTED));
    }

    private static boolean own(ConfigKey key) {
        return key.name().startsWith("sluice.") || key.name().equals("log.flush");
    }

    private static String table(ConfigKeys keys, Predicate<ConfigKey> which) {
        return "| setting | default | valid values | dynamic | meaning |\n|---|---|---|---|---|\n"
                + keys.all().stream()
                        .filter(which)
                        .map(key -> "| `" + key.name() + "` | " + defaultOf(key) + " | " + key.allowedInWords() + " | "
                                + (key.startupOnly() ? "without effect" : key.dynamic() ? "yes" : "no") + " | "
                                + key.meaning() + " |\n")
                        .collect(Collectors.joining());
    }

    private static String defaultOf(ConfigKey key) {
        if (key.defaultValue() == null) {
            return "none";
        }
        return key.defaultValue().isEmpty() ? "empty" : "`" + key.defaultValue() + "`";
    }

    private static String list(ConfigKeys keys, Predicate<ConfigKey> which) {
        return keys.all().stream()
                .filter(which)
                .map(key -> "`" + key.name() + "`")
                .collect(Collectors.joining(",\n", "", "\n"));
    }
}
