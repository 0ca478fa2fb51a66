/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The settings without which Debezium changes or leaves out values. A source gets those that its user has left unset. */
final class LosslessSettings {
    /** Names the settings that were added. A stored source without it keeps the form of its records. */
    static final String ADDED = "sluice.defaults";

    private LosslessSettings() {}

    /** Returns the settings to add. They are empty for any connector but Debezium's for PostgreSQL and MySQL. */
    static Map<String, String> of(Map<String, String> given) {
        String type = get(given, "connector.class");
        boolean isPostgres = type.matches("(io\\.debezium\\..*)?postgres(connector)?");
        if (!isPostgres && !type.matches("(io\\.debezium\\..*)?mysql(connector)?")) {
            return Map.of();
        }
        String converter = get(given, "value.converter");
        boolean isJson = converter.matches("(.*\\.)?json(converter)?");
        boolean hasSchemas =
                isJson ? !get(given, "value.converter.schemas.enable").equals("false") : !converter.isEmpty();

        Map<String, String> added = new TreeMap<>(Map.of("skipped.operations", "none"));
        if (isJson) {
            added.put("value.converter.replace.null.with.default", "false");
        }
        if (!hasSchemas) {
            added.put("decimal.handling.mode", "string");
        }
        if (isPostgres) {
            added.put("event.converting.failure.handling.mode", "fail");
            added.put("include.unknown.datatypes", "true");
            added.put("interval.handling.mode", "string");
        } else {
            added.put("enable.time.adjuster", "false");
            if (hasSchemas) {
                added.put("bigint.unsigned.handling.mode", "precise");
            }
        }
        added.keySet().removeIf(name -> given.get(name) != null);
        added.put(ADDED, String.join(",", added.keySet()));
        return added;
    }

    private static String get(Map<String, String> settings, String name) {
        return Objects.requireNonNullElse(settings.get(name), "").strip().toLowerCase(Locale.ROOT);
    }
}
