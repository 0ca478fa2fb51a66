/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.secret;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.settings.ConfigKey;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the settings of the type PASSWORD: those of the connector, and of its converters, transforms and predicates. */
public final class DeclaredPasswords {
    /** The setting in which users list more of them. */
    public static final String LISTED = "sluice.secrets";

    /** A setting that names a plugin. Its one group that matches is the prefix of that plugin's settings. */
    private static final Pattern PLUGIN = Pattern.compile(
            "connector\\.class|((?:key|value|header)\\.converter)|((?:transforms|predicates)\\..+)\\.type");

    private DeclaredPasswords() {}

    /** @param definitions asks the worker for a plugin's list of settings */
    public static CompletionStage<Set<String>> of(
            Map<String, String> settings, Function<String, CompletionStage<JsonNode>> definitions) {
        Set<String> passwords = new HashSet<>(ConfigKey.elements(settings.get(LISTED)));
        CompletionStage<Void> done = CompletableFuture.completedFuture(null);
        for (Map.Entry<String, String> plugin : plugins(settings).entrySet()) {
            done = done.thenCompose(previous -> definitions.apply(plugin.getValue()))
                    .thenAccept(keys -> keys.forEach(key -> {
                        if (key.path("type").asText().equals("PASSWORD")) {
                            passwords.add(plugin.getKey() + key.path("name").asText());
                        }
                    }));
        }
        return done.thenApply(all -> passwords);
    }

    /** The classes by the prefix of their settings. */
    private static Map<String, String> plugins(Map<String, String> settings) {
        Map<String, String> plugins = new TreeMap<>();
        settings.forEach((name, value) -> {
            Matcher plugin = PLUGIN.matcher(name);
            if (value != null && !value.isBlank() && plugin.matches()) {
                String prefix = plugin.group(1) != null ? plugin.group(1) : plugin.group(2);
                plugins.put(prefix == null ? "" : prefix + ".", value.strip());
            }
        });
        return plugins;
    }
}
