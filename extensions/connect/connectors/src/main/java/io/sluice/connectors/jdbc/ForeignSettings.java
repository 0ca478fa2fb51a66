/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.Settings;
import io.sluice.connectors.WrongSetting;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the settings that the manuals of Confluent's and Debezium's JDBC sinks define, under either name. */
final class ForeignSettings {
    private static final String CONFLUENT = "io.confluent.connect.jdbc.JdbcSinkConnector";
    private static final String UTC = "(Etc/)?(UTC|GMT)|Z";

    /** A setting of which only some values describe this sink. */
    private record Limit(String name, String accepted, String reason) {}

    private static final List<Limit> LIMITS = List.of(
            new Limit("db.timezone", UTC, "the sink writes times in UTC"),
            new Limit("database.time_zone", UTC, "the sink writes times in UTC"),
            new Limit("use.time.zone", UTC, "the sink writes times in UTC"),
            new Limit("date.timezone", "UTC|DB_TIMEZONE", "the sink writes dates in UTC"),
            new Limit("date.calendar.system", "PROLEPTIC_GREGORIAN", "the sink knows only the Gregorian calendar"),
            new Limit("timestamp.fields.list", "", "the type of a column decides how a field is read"),
            new Limit("timestamp.precision.mode", "microseconds", "the databases store microseconds"),
            new Limit("dialect.name", "(PostgreSql|MySql)DatabaseDialect", "the sink writes to PostgreSQL and MySQL"),
            new Limit("table.types", "((PARTITIONED )?TABLE[, ]*)+", "the sink writes to tables"),
            new Limit("jdbc.credentials.provider.class", ".*\\.Default\\w+", "use connection.password"),
            new Limit("connection.provider", "", "each task has one connection"),
            new Limit("use.reduction.buffer", "false", "the sink writes every change"),
            new Limit("column.naming.strategy", ".*\\.Default\\w+", "rename fields with the transformation ReplaceField"),
            new Limit("table.naming.strategy", "", "use table.name.format"),
            new Limit("collection.naming.strategy", "", "use table.name.format"),
            new Limit("dialect.postgres.postgis.schema", "public", "the sink creates no columns of PostGIS"));

    private static final Pattern DRIVER =
            Pattern.compile("connection\\.(?!(?:url|user|password|attempts|backoff\\.ms|pool\\..*)$)(.+)");

    private final Map<String, Object> values;
    private final Set<String> ignored = new TreeSet<>();

    ForeignSettings(Settings settings) {
        values = settings.originals();
    }

    boolean isConfluent() {
        return String.valueOf(values.get("connector.class")).strip().equals(CONFLUENT);
    }

    /** Whether a build that ignored these settings has stored the connector. The node marks newer ones. */
    boolean isLegacy() {
        return values.containsKey("sluice.user") && !values.containsKey("sluice.jdbc.strict") && !isConfluent();
    }

    /** The settings of a legacy connector that were asked for so far. */
    Set<String> ignored() {
        return ignored;
    }

    void refuseUnsupported() {
        for (Limit limit : LIMITS) {
            if (!text(limit.name()).matches("(?i)|" + limit.accepted())) {
                throw new WrongSetting(limit.name(), "Remove " + limit.name() + ": " + limit.reason());
            }
        }
    }

    Map<String, String> driverProperties() {
        var properties = new HashMap<String, String>();
        for (String name : values.keySet()) {
            Matcher property = DRIVER.matcher(name);
            if (property.matches() && !text(name).isEmpty()) {
                properties.put(property.group(1).equals("username") ? "user" : property.group(1), text(name));
            }
        }
        return properties;
    }

    /** The value of a setting with several names, or the empty string. */
    String text(String... names) {
        String found = "";
        for (String name : names) {
            String value = Objects.toString(values.get(name), "").strip();
            if (value.isEmpty()) {
                continue;
            }
            if (isLegacy()) {
                ignored.add(name);
            } else if (found.isEmpty() || found.equals(value)) {
                found = value;
            } else {
                throw new WrongSetting(name, "Set only one of " + String.join(" and ", names));
            }
        }
        return found;
    }

    List<String> list(String... names) {
        return Stream.of(text(names).split(",", -1))
                .map(String::strip)
                .filter(item -> !item.isEmpty())
                .toList();
    }

    /** One of the choices, which have {@code |} between them, or else the fallback. */
    String choice(String choices, String fallback, String... names) {
        for (String name : names) {
            if (!text(name).matches("(?i)|" + choices)) {
                throw new WrongSetting(name, name + " must be " + choices.replace("|", " or "));
            }
        }
        return text(names).isEmpty() ? fallback : text(names).toLowerCase(Locale.ROOT);
    }

    boolean flag(String name, boolean fallback) {
        return Boolean.parseBoolean(choice("true|false", Boolean.toString(fallback), name));
    }

    int number(int fallback, String... names) {
        for (String name : names) {
            if (!text(name).matches("\\d{0,18}")) {
                throw new WrongSetting(name, name + " must be a whole number, from 0 on");
            }
        }
        return text(names).isEmpty() ? fallback : (int) Math.min(Long.parseLong(text(names)), Integer.MAX_VALUE);
    }
}
