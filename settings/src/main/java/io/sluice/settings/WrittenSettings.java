/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.settings;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The settings of all sources, on their way from what was written for Kafka to what {@link BrokerSettings} acts on. */
final class WrittenSettings {
    private final Map<String, String> defaults;
    private final Map<String, String> values;
    private final Set<String> written = new HashSet<>();
    private final Set<String> completed = new HashSet<>();
    private final Map<String, String> doubtfulLines = new HashMap<>();
    private final Findings findings;

    /** @param sources later ones win */
    WrittenSettings(Map<String, String> defaults, List<SettingsSource> sources, Findings findings) {
        this.defaults = defaults;
        this.values = new TreeMap<>(defaults);
        this.findings = findings;
        for (SettingsSource source : sources) {
            source.doubtfulKeys().forEach((key, line) -> doubtfulLines.put(key, source.where() + ", line " + line));
            source.values().forEach((key, value) -> {
                findings.locate(key, source.where());
                if (value == null) {
                    findings.refuse(key + ": has no value");
                } else {
                    put(key, value);
                    if (source.completed()) {
                        completed.add(key);
                    }
                }
            });
        }
    }

    Findings findings() {
        return findings;
    }

    /** File and line of a key that may be the rest of a secret; empty for any other key. */
    Optional<String> doubtfulLine(String key) {
        return Optional.ofNullable(doubtfulLines.get(key));
    }

    /** A copy, sorted by key. */
    Map<String, String> values() {
        return new TreeMap<>(values);
    }

    /** Empty if the key has no value. */
    String get(String key) {
        return values.getOrDefault(key, "");
    }

    List<String> list(String key) {
        return ConfigKey.elements(get(key));
    }

    /** Whether a source gives the key a value. A default does not count. */
    boolean isSet(String key) {
        return written.contains(key) && !get(key).isEmpty();
    }

    /** Whether the user has written the whole value. */
    boolean isSpelledOut(String key) {
        return isSet(key) && !completed.contains(key);
    }

    /** The default that replaces the built-in one, as in a container image; empty if there is none. */
    String defaultOf(String key) {
        return defaults.getOrDefault(key, "");
    }

    void put(String key, String value) {
        values.put(key, value.trim());
        written.add(key);
    }

    /** Sets a key because of another one, whose place findings then name. */
    void derive(String key, String value, String from) {
        put(key, value);
        findings.locate(key, findings.placeOf(from));
    }

    /** Removes a key and returns its value. */
    String take(String key) {
        String value = get(key);
        values.remove(key);
        written.remove(key);
        return value;
    }
}
