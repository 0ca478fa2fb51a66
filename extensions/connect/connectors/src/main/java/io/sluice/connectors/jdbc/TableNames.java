/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.jdbc;

import io.sluice.connectors.ForeignSettings;
import io.sluice.connectors.Settings;
import io.sluice.connectors.SourceTable;
import io.sluice.connectors.WrongSetting;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names that the table for a source may have. */
final class TableNames {
    private static final String FORMAT = "table.name.format";
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{(topic|source\\.schema|source\\.table)}");

    private final String format;
    private final boolean merges;
    private final boolean underscores;
    private final boolean lowerCase;
    private final boolean followsSources;
    private final boolean usesSchemas;

    TableNames(Settings settings, ForeignSettings given) {
        String table = settings.text(Options.TABLE);
        String foreign = given.text(FORMAT, "collection.name.format");
        if (!table.isEmpty() && !foreign.isEmpty()) {
            throw new WrongSetting(FORMAT, "Set only one of table and " + FORMAT);
        } else if (PLACEHOLDER.matcher(foreign).replaceAll("").contains("${")) {
            throw new WrongSetting(FORMAT, FORMAT + " knows only ${topic}, ${source.schema} and ${source.table}");
        }
        String named = table.isEmpty() ? foreign : table;
        format = named.isEmpty() && given.isConfluent() ? "${topic}" : named;
        merges = !table.isEmpty() || (!format.isEmpty() && !format.contains("${"));
        underscores = !given.text("collection.name.format").isEmpty();
        boolean postgres = settings.url().startsWith("jdbc:postgresql:");
        boolean quotes =
                given.choice("always|never", "always", "quote.sql.identifiers").equals("always");
        lowerCase = !given.flag("quote.identifiers", quotes) && postgres;
        followsSources = settings.rules().namesTablesAfterSources();
        // In MySQL the source's schema is a database, and on the same server that would be the source itself.
        usesSchemas = postgres
                && !settings.url().contains("currentSchema=")
                && !OtherSinks.driverProperties(settings).containsKey("currentSchema");
    }

    /** Whether the settings ask for several sources in one table. */
    boolean merges() {
        return merges;
    }

    /** The name that the database would make of this one, if the settings ask for no quotes. */
    String fold(String name) {
        return lowerCase ? name.toLowerCase(Locale.ROOT) : name;
    }

    /** One name, or a name in the source's schema and then the same without a schema. */
    List<TableName> candidates(SourceTable source, String catalog) {
        String topic = source.routed();
        String[] parts = topic.split("\\.", -1);
        String end = parts[parts.length - 1];
        String schema = source.isNamed() ? source.schema() : parts.length > 2 ? parts[parts.length - 2] : "";
        String table = source.isNamed() ? source.table() : end;
        if (!format.isEmpty()) {
            String name = underscores ? topic.replace('.', '_') : topic;
            return List.of(formatted(Map.of("topic", name, "source.schema", schema, "source.table", table), catalog));
        } else if (!followsSources || !endsWith(topic, table)) {
            return List.of(new TableName(null, fold(end)));
        }
        var plain = new TableName(null, fold(table));
        return usesSchemas && !schema.isEmpty() && !schema.equals("public") && endsWith(topic, schema + "." + table)
                ? List.of(new TableName(fold(schema), fold(table)), plain)
                : List.of(plain);
    }

    private TableName formatted(Map<String, String> values, String catalog) {
        String name =
                PLACEHOLDER.matcher(format).replaceAll(found -> Matcher.quoteReplacement(values.get(found.group(1))));
        TableName parsed = TableName.parse(fold(name));
        return followsSources
                        && catalog.equals(parsed.schema())
                        && parsed.table().contains(".")
                ? TableName.parse(parsed.table())
                : parsed;
    }

    /** Otherwise a transformation has named the topic, and with it the table. */
    private static boolean endsWith(String topic, String name) {
        var end = new StringBuilder(".");
        name.chars()
                .forEach(c ->
                        end.append(c < 128 && (Character.isLetterOrDigit(c) || c == '.' || c == '-') ? (char) c : '_'));
        return ("." + topic).endsWith(end.toString());
    }
}
