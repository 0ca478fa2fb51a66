/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.cli.command.Output;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the plugin and the worker find wrong with some settings. Connect's own refusal has all problems in one text,
 * without the names of the settings.
 *
 * @param tableList the checked tables as a {@code table.include.list}, if the source should store them
 */
record Validation(List<String> problems, List<String> warnings, Optional<String> tableList) {
    /** Only for validation: the worker then also refuses a Debezium source that is harmless, but would not work. */
    static final String CHECK = "sluice.check";

    /** The tables that must be copied, or all if the list is empty. */
    static final String TABLES = "sluice.check.tables";

    /** Debezium reports every failure to connect as one of the host name, even a wrong password. */
    private static final String NO_CONNECTION = "^(Error while validating connector config|Unable to connect): ";

    private static final String NOT_CHECKED = "the database could not be checked: ";

    static Validation of(ConnectClient client, Map<String, String> settings) {
        String type = ConnectClient.segment(settings.get(KnownConnector.CLASS));
        JsonNode result = client.call("PUT", Plugins.CLASSES + "/" + type + "/config/validate", settings);
        Set<String> lines = new LinkedHashSet<>();
        for (JsonNode config : result.path("configs")) {
            for (JsonNode error : config.at("/value/errors")) {
                String message = oneLine(error.asText());
                String reason = message.replaceFirst(NO_CONNECTION, "");
                String setting = config.at("/value/name").asText();
                if (!reason.equals(message)) {
                    lines.add("cannot connect to " + server(settings) + ": " + reason);
                } else {
                    lines.add(setting.equals(CHECK) ? message : setting + ": " + message);
                }
            }
        }
        // The plugin has usually said why.
        if (lines.size() > 1) {
            lines.removeIf(line -> line.startsWith(NOT_CHECKED));
        }
        return new Validation(
                List.copyOf(lines),
                recommended(result, CHECK).map(Validation::oneLine).toList(),
                recommended(result, TABLES).findFirst());
    }

    /** Prints the problems, or else the warnings, and tells whether the settings can be stored. */
    boolean report(Output output) {
        (problems.isEmpty() ? warnings : problems).forEach(output::warn);
        return problems.isEmpty();
    }

    private static Stream<String> recommended(JsonNode result, String setting) {
        return result.path("configs")
                .valueStream()
                .map(config -> config.path("value"))
                .filter(value -> value.path("name").asText().equals(setting))
                .flatMap(value -> value.path("recommended_values").valueStream())
                .map(JsonNode::asText);
    }

    private static String oneLine(String text) {
        return text.strip().replaceAll("\\s*\\p{Cc}\\s*", " ");
    }

    private static String server(Map<String, String> settings) {
        String port = settings.get("database.port");
        return settings.getOrDefault("database.hostname", "the database") + (port == null ? "" : ":" + port);
    }
}
