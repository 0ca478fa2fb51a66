/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.ForeignSettings.Limit;
import io.sluice.connectors.Settings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The settings of other JDBC sinks that this one refuses, and those that go to the driver. */
final class OtherSinks {
    private static final String UTC = "(Etc/)?(UTC|GMT)|Z";

    static final List<Limit> LIMITS = List.of(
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
            new Limit(
                    "column.naming.strategy", ".*\\.Default\\w+", "rename fields with the transformation ReplaceField"),
            new Limit("table.naming.strategy", "", "use table.name.format"),
            new Limit("collection.naming.strategy", "", "use table.name.format"),
            new Limit("dialect.postgres.postgis.schema", "public", "the sink creates no columns of PostGIS"));

    private static final Pattern DRIVER =
            Pattern.compile("connection\\.(?!(?:url|user|password|attempts|backoff\\.ms|pool\\..*)$)(.+)");

    private OtherSinks() {}

    static Map<String, String> driverProperties(Settings settings) {
        var given = new ForeignSettings(settings);
        var properties = new HashMap<String, String>();
        for (String name : settings.originals().keySet()) {
            Matcher property = DRIVER.matcher(name);
            if (property.matches() && !given.text(name).isEmpty()) {
                properties.put(property.group(1).equals("username") ? "user" : property.group(1), given.text(name));
            }
        }
        return properties;
    }
}
