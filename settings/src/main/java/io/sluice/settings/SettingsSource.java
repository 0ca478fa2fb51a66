/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.List;
import java.util.Map;

/**
 * Settings and where they were written, so that an error can name the place.
 *
 * @param where a file's name, a variable or an option; empty if it goes without saying
 * @param doubtfulKeys see {@link SavedText#doubtfulKeys}
 * @param completed whether the program has added a part of the values, such as the protocol of a listener
 */
public record SettingsSource(
        String where, Map<String, String> values, Map<String, Integer> doubtfulKeys, boolean completed) {
    /** A source that has no lines. */
    public SettingsSource(String where, Map<String, String> values) {
        this(where, values, Map.of(), false);
    }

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

    /** Leaves out the values, which may be secret. */
    @Override
    public String toString() {
        return where + values.keySet();
    }
}
