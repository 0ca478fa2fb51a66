/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.connect;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks the plugin what is wrong with some settings. Connect's own refusal has all problems in one text, without the names of the settings. */
final class Validation {
    /** Only for validation: the worker then also looks at the database of a Debezium source. */
    static final String CHECK = "sluice.check";

    /** And at these tables, or at all if the list is empty. */
    static final String TABLES = "sluice.check.tables";

    /** Debezium reports every failure to connect as one of the host name, even a wrong password. */
    private static final String NO_CONNECTION = "^(Error while validating connector config|Unable to connect): ";

    private Validation() {}

    /** One line for each problem. */
    static List<String> problems(ConnectClient client, Map<String, String> settings) {
        String type = ConnectClient.segment(settings.get(KnownConnector.CLASS));
        JsonNode result = client.call("PUT", Plugins.CLASSES + "/" + type + "/config/validate", settings);
        Set<String> lines = new LinkedHashSet<>();
        for (JsonNode config : result.path("configs")) {
            for (JsonNode error : config.at("/value/errors")) {
                String message = error.asText().strip().replaceAll("\\s*\\p{Cc}\\s*", " ");
                String reason = message.replaceFirst(NO_CONNECTION, "");
                String setting = config.at("/value/name").asText();
                if (!reason.equals(message)) {
                    lines.add("cannot connect to " + server(settings) + ": " + reason);
                } else {
                    lines.add(setting.equals(CHECK) ? message : setting + ": " + message);
                }
            }
        }
        return List.copyOf(lines);
    }

    private static String server(Map<String, String> settings) {
        String port = settings.get("database.port");
        return settings.getOrDefault("database.hostname", "the database") + (port == null ? "" : ":" + port);
    }
}
