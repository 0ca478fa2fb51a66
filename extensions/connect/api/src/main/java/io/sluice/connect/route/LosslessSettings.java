/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.route;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The settings without which Debezium or Connect changes or leaves out values. A connector gets those that are unset. */
final class LosslessSettings {
    /** Names the settings that were added. A stored connector without it keeps the form of its records. */
    static final String ADDED = "sluice.defaults";

    private LosslessSettings() {}

    /** Returns the settings to add. Only Sluice's sinks, and Debezium's sources for PostgreSQL and MySQL, get any. */
    static Map<String, String> of(Map<String, String> given) {
        String type = get(given, "connector.class");
        boolean isPostgres = type.matches("(io\\.debezium\\..*)?postgres(connector)?");
        boolean isSource = isPostgres || type.matches("(io\\.debezium\\..*)?mysql(connector)?");
        String converter = get(given, "value.converter");
        boolean isJson = converter.matches("(.*\\.)?json(converter)?");
        if (!isSource && !(isJson && LoginSettings.isOwnSink(Objects.toString(given.get("connector.class"))))) {
            return Map.of();
        }
        Map<String, String> added = new TreeMap<>();
        if (isJson) {
            added.put("value.converter.replace.null.with.default", "false");
        }
        if (isSource) {
            boolean hasSchemas =
                    isJson ? !get(given, "value.converter.schemas.enable").equals("false") : !converter.isEmpty();
            addForSource(added, isPostgres, hasSchemas);
        }
        added.keySet().removeIf(name -> given.get(name) != null);
        added.put(ADDED, String.join(",", added.keySet()));
        return added;
    }

    private static void addForSource(Map<String, String> added, boolean isPostgres, boolean hasSchemas) {
        added.put("skipped.operations", "none");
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
    }

    private static String get(Map<String, String> settings, String name) {
        return Objects.requireNonNullElse(settings.get(name), "").strip().toLowerCase(Locale.ROOT);
    }
}
