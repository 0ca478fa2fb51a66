/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.connect;

import io.sluice.cli.connection.CommandFailure;
import java.util.List;
import java.util.Map;

/** The settings that {@code --format} stands for. */
final class RecordFormat {
    private static final String JSON = "org.apache.kafka.connect.json.JsonConverter";
    private static final String SCHEMAS = "io.sluice.connect.worker.converter.SchemaConverter";

    private RecordFormat() {}

    /** @param preset whether the settings stand for an address, and are not the user's own */
    static void apply(String format, Map<String, String> settings, boolean preset) {
        if (format.equals("protobuf")) {
            throw CommandFailure.usage(
                    "--format: connectors do not write Protobuf; a sink reads it with --format avro");
        } else if (!List.of("json", "avro", "json-schema").contains(format)) {
            throw CommandFailure.usage("--format: \"" + format + "\" is not json, avro or json-schema");
        } else if (format.equals("avro")
                && KnownConnector.MONGODB_SOURCE.className.equals(settings.get(KnownConnector.CLASS))) {
            throw CommandFailure.usage("--format avro: MongoDB's documents have no schema; use json or json-schema");
        } else if (preset && format.equals("json") && Preset.FILES_SINK.equals(settings.get(KnownConnector.CLASS))) {
            // This sink reads JSON itself, without rounding its numbers.
            return;
        }
        for (String converter : List.of("key.converter", "value.converter")) {
            settings.keySet().removeIf(key -> key.startsWith(converter + "."));
            if (format.equals("json")) {
                settings.put(converter, JSON);
                settings.put(converter + ".schemas.enable", "false");
                settings.put(converter + ".replace.null.with.default", "false");
            } else {
                settings.put(converter, SCHEMAS);
                settings.put(converter + ".format", format);
            }
        }
        if (preset && !format.equals("json")) {
            settings.replace("decimal.handling.mode", "precise");
        }
    }
}
