/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.sluice.cli.connection.CommandFailure;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/**
 * The settings that {@code --from} and {@code --to} stand for.
 *
 * @param passwordSetting where the password of the address's user belongs
 * @param tables the tables of a source, with their schemas; empty for all
 */
record Preset(Map<String, String> settings, String passwordSetting, List<String> tables) {
    /** Begins the names of slots and publications, so that Debezium never changes a publication of somebody else. */
    static final String SLOT_PREFIX = "sluice_";

    /** A refused record that does not fit into the dead letters stops its sink. This is the size of a producer's buffer. */
    static final String DEAD_LETTER_BYTES_MAX = Integer.toString(32 << 20);

    /** Every worker has this class, so it is no {@link KnownConnector} with a plugin. */
    static final String FILES_SINK = "io.sluice.connectors.files.FilesSinkConnector";

    /** A larger change stops its source. One of this size still fits into the dead letters, with their headers. */
    static final String CHANGE_BYTES_MAX = Integer.toString(16 << 20);

    private static final int SLOT_LENGTH_MAX = 63;
    private static final Pattern SPECIAL = Pattern.compile("[\\p{ASCII}&&\\W]");

    static Preset source(String name, DatabaseUrl url, List<String> tables) {
        Preset preset = switch (url.scheme()) {
            case "postgres", "postgresql" -> postgres(name, url, tables);
            case "mysql" -> mysql(name, url, tables);
            case "mongodb", "mongodb+srv" -> mongoSource(url, tables);
            default -> throw unknown(url, "postgres://, mysql:// or mongodb://");
        };
        preset.settings.put("exactly.once.support", "required");
        // With these the worker creates topics, also if the broker does not. -1 is the broker's default.
        preset.settings.put("topic.creation.default.retention.ms", "-1"); // A row that does not change has one record.
        preset.settings.put("topic.creation.default.partitions", "-1");
        preset.settings.put("topic.creation.default.replication.factor", "-1");
        preset.settings.put("topic.creation.default.max.message.bytes", CHANGE_BYTES_MAX);
        preset.settings.put("producer.override.max.request.size", CHANGE_BYTES_MAX);
        return preset;
    }

    static Preset sink(String name, DatabaseUrl url, List<String> topics) {
        Preset preset = switch (url.scheme()) {
            case "postgres", "postgresql" -> own(KnownConnector.JDBC, url, url.as("jdbc:postgresql"));
            case "mysql" -> own(KnownConnector.JDBC, url, url.as("jdbc:mysql"));
            case "mongodb", "mongodb+srv" -> own(KnownConnector.MONGODB_SINK, url, url.as(url.scheme()));
            case "elasticsearch", "elasticsearch+http" -> elasticsearch(url, "http");
            case "elasticsearch+https" -> elasticsearch(url, "https");
            case "s3", "file" -> files(url);
            default ->
                throw unknown(
                        url,
                        "postgres://, mysql://, mongodb://, elasticsearch://, elasticsearch+https://, s3:// or file://");
        };
        if (!topics.isEmpty()) {
            preset.settings.put("topics", String.join(",", topics));
        }
        preset.settings.put("errors.tolerance", "all");
        preset.settings.put("errors.deadletterqueue.topic.name", name + ".dead-letters");
        preset.settings.put("errors.deadletterqueue.topic.replication.factor", "-1");
        preset.settings.put("errors.deadletterqueue.context.headers.enable", "true");
        preset.settings.put("producer.override.max.request.size", DEAD_LETTER_BYTES_MAX);
        return preset;
    }

    private static Preset postgres(String name, DatabaseUrl url, List<String> named) {
        Map<String, String> settings = debezium(KnownConnector.POSTGRES, name, url, 5432);
        List<String> tables = qualified("public", named);
        settings.put("database.dbname", url.database());
        url.parameters().forEach((key, value) -> settings.put("database." + key, value));
        settings.put("include.unknown.datatypes", "true");
        // Debezium would send NULL for a value that it can't convert.
        settings.put("event.converting.failure.handling.mode", "fail");
        settings.put("plugin.name", "pgoutput");
        settings.put("slot.name", slot(name));
        settings.put("publication.name", slot(name));
        settings.put("publication.autocreate.mode", "filtered");
        if (!tables.isEmpty()) {
            // Debezium ignores case, and PostgreSQL does not.
            settings.put("table.include.list", patterns("(?-i)", tables));
        }
        // Changes would otherwise have the names of the partitions, which are not in the list.
        settings.put("publish.via.partition.root", "true");
        return new Preset(settings, "database.password", tables);
    }

    private static Preset mysql(String name, DatabaseUrl url, List<String> named) {
        Map<String, String> settings = debezium(KnownConnector.MYSQL, name, url, 3306);
        List<String> tables = qualified(url.database(), named);
        url.parameters().forEach((key, value) -> {
            // Debezium would replace the driver's own parameter by its default, which accepts plain connections.
            if (key.matches("(?i)ssl[-.]?mode")) {
                settings.put("database.ssl.mode", value.toLowerCase(Locale.ROOT));
            } else {
                settings.put("database." + key, value);
            }
        });
        // Each reader of the binary log needs a number of its own. Servers usually have small ones.
        settings.put("database.server.id", Long.toString(1_000_000_000 + checksum(name) % 1_000_000_000));
        settings.put("schema.history.internal.kafka.topic", name + ".schema-history");
        settings.put("include.schema.changes", "false");
        // Debezium would move the year 1 to 2001.
        settings.put("enable.time.adjuster", "false");
        if (tables.isEmpty()) {
            settings.put("database.include.list", patterns("", List.of(url.database())));
        } else {
            settings.put("table.include.list", patterns("", tables));
        }
        return new Preset(settings, "database.password", tables);
    }

    private static Map<String, String> debezium(KnownConnector connector, String name, DatabaseUrl url, int port) {
        if (url.user().isEmpty() || url.database().isEmpty()) {
            throw CommandFailure.usage(
                    url.option() + ": name the user and the database, as in " + url.scheme() + "://USER@HOST/DATABASE");
        }
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(KnownConnector.CLASS, connector.className);
        settings.put("database.hostname", url.host());
        settings.put("database.port", url.port(port));
        settings.put("database.user", url.user());
        settings.put("topic.prefix", name);
        settings.put("decimal.handling.mode", "string");
        // A change can wait for two of these intervals, and the default is half a second.
        settings.put("poll.interval.ms", "100");
        // Debezium leaves out TRUNCATE by default, so a copy would silently keep its rows.
        settings.put("skipped.operations", "none");
        return settings;
    }

    private static Preset mongoSource(DatabaseUrl url, List<String> collections) {
        if (collections.size() > 1) {
            throw CommandFailure.usage("--tables: a connector reads one collection of MongoDB; create one for each");
        }
        Preset preset = own(KnownConnector.MONGODB_SOURCE, url, url.as(url.scheme()));
        collections.forEach(collection -> preset.settings.put("collection", collection));
        return preset;
    }

    private static Preset elasticsearch(DatabaseUrl url, String protocol) {
        requireNoParameters(url);
        Preset preset = own(KnownConnector.ELASTICSEARCH, url, protocol + "://" + url.host() + ":" + url.port(9200));
        if (!url.database().isEmpty()) {
            preset.settings.put("index", url.database());
        }
        return preset;
    }

    private static Preset files(DatabaseUrl url) {
        requireNoParameters(url);
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(KnownConnector.CLASS, FILES_SINK);
        settings.put("connection.url", url.toString());
        if (!url.user().isEmpty()) {
            settings.put("s3.access.key", url.user());
        }
        for (String part : List.of("key", "value", "header")) {
            settings.put(part + ".converter", "org.apache.kafka.connect.converters.ByteArrayConverter");
        }
        return new Preset(settings, "s3.secret.key", List.of());
    }

    private static void requireNoParameters(DatabaseUrl url) {
        if (!url.query().isEmpty()) {
            throw CommandFailure.usage(url.option() + ": this address has no parameters; add settings as KEY=VALUE");
        }
    }

    private static Preset own(KnownConnector connector, DatabaseUrl url, String address) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(KnownConnector.CLASS, connector.className);
        settings.put("connection.url", address);
        if (!url.user().isEmpty()) {
            settings.put("connection.user", url.user());
        }
        return new Preset(settings, "connection.password", List.of());
    }

    /** A slot has only small letters, digits and underscores. The checksum keeps {@code a-b} and {@code a.b} apart. */
    private static String slot(String name) {
        String slot = SLOT_PREFIX + name.toLowerCase(Locale.ROOT).replaceAll("\\W", "_");
        if (slot.equals(SLOT_PREFIX + name) && slot.length() <= SLOT_LENGTH_MAX) {
            return slot;
        }
        String suffix = "_%08x".formatted(checksum(name));
        return slot.substring(0, Math.min(slot.length(), SLOT_LENGTH_MAX - suffix.length())) + suffix;
    }

    private static long checksum(String name) {
        CRC32 checksum = new CRC32();
        checksum.update(name.getBytes(UTF_8));
        return checksum.getValue();
    }

    static List<String> qualified(String schema, List<String> tables) {
        return tables.stream()
                .map(table -> table.contains(".") ? table : schema + "." + table)
                .distinct()
                .toList();
    }

    /** Regular expressions that match only these names. Codes survive Debezium's splitting of the list. */
    static String patterns(String flags, List<String> names) {
        return names.stream()
                .map(name -> flags + SPECIAL.matcher(name).replaceAll(special -> escape(special.group())))
                .collect(Collectors.joining(","));
    }

    private static String escape(String character) {
        return Matcher.quoteReplacement(character.equals(".") ? "\\." : "\\x%02x".formatted((int) character.charAt(0)));
    }

    private static CommandFailure unknown(DatabaseUrl url, String known) {
        return CommandFailure.usage(url.option() + ": " + url.scheme() + ":// is not " + known
                + "; other connectors take their settings from --file");
    }
}
