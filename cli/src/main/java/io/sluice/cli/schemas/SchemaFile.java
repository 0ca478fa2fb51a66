/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.cli.command.TextFile;
import io.sluice.cli.connection.CommandFailure;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.schemas.protobuf.ProtobufSchema;
import io.sluice.settings.SavedText.Comments;
import java.util.List;
import java.util.Locale;

/** The file of a schema, as editors save it. */
record SchemaFile(SchemaType type, String text) {
    /**
     * @param name {@code -} for standard input
     * @param type null if the file's ending decides
     */
    static SchemaFile read(String name, SchemaType type) {
        TextFile file = TextFile.read(name, Comments.SLASHES);
        try {
            if (file.text().isBlank()) {
                throw new IllegalArgumentException("it is empty");
            }
            return new SchemaFile(type == null ? typeOf(name, file.text()) : type, file.text());
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(file.name() + ": " + e.getMessage());
        }
    }

    private static SchemaType typeOf(String name, String text) {
        return switch (name.substring(name.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT)) {
            case "avsc", "avro" -> SchemaType.AVRO;
            case "proto" -> SchemaType.PROTOBUF;
            case "json", "jsonc" -> typeOfJson(tree(text));
            case "avdl" ->
                throw new IllegalArgumentException("it is Avro IDL; convert it with avro-tools idl2schemata");
            default ->
                throw new IllegalArgumentException(
                        "only .avsc, .proto and .json show the type; add --type avro, protobuf or json");
        };
    }

    private static SchemaType typeOfJson(JsonNode json) {
        // As a JSON Schema, this would be valid and accept everything.
        if (json.path("schema").isTextual()) {
            throw new IllegalArgumentException(
                    "it is a request or an answer of a registry; jq -r .schema extracts the schema");
        }
        boolean isAvro =
                List.of("record", "enum", "fixed").contains(json.path("type").asText());
        return isAvro ? SchemaType.AVRO : SchemaType.JSON;
    }

    /** A missing node if the text is not JSON. Only the registry decides what is valid. */
    static JsonNode tree(String text) {
        try {
            return Json.readSchema(text, SchemaLimits.DEFAULTS);
        } catch (SchemaException e) {
            return MissingNode.getInstance();
        }
    }

    /** The files that a Protobuf file imports. None if it is invalid, which the registry will explain. */
    List<String> imports() {
        try {
            return type == SchemaType.PROTOBUF ? ProtobufSchema.importsOf(text) : List.of();
        } catch (SchemaException e) {
            return List.of();
        }
    }
}
