/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cluster.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Settings and where they were written, so that an error can name the place.
 *
 * @param where a file's name or an option; empty if it goes without saying
 */
public record SettingsSource(String where, Map<String, String> values) {
    /** The keys in this source whose values are secret, sorted. */
    public List<String> secretKeys() {
        return values.keySet().stream()
                .filter(name -> ConfigCatalog.BROKER
                        .find(name)
                        .filter(ConfigKey::sensitive)
                        .isPresent())
                .sorted()
                .toList();
    }

    /**
     * Resolves {@link Variables} in the secret values. Other values are left alone, because clients can read them.
     *
     * @throws InvalidConfigException if a reference has no value
     */
    public SettingsSource withVariables() {
        return withVariables(Variables::warn);
    }

    /** The same for a caller that has no log yet. */
    public SettingsSource withVariables(Consumer<String> warnings) {
        Map<String, String> resolved = new HashMap<>(values);
        for (String key : secretKeys()) {
            resolved.put(
                    key,
                    Variables.resolve(
                            where + ": " + key,
                            values.get(key),
                            key.endsWith(ListenerSettings.JAAS) ? JaasText::escape : UnaryOperator.identity(),
                            warnings));
        }
        return new SettingsSource(where, resolved);
    }

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return where + values.keySet();
    }
}
