/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.deploy.command.schemas;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.sluice.cluster.config.SavedText;
import io.sluice.deploy.command.CommandFailure;
import io.sluice.deploy.command.Connection;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.schemas.protobuf.ProtobufSchema;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The file of a schema, as editors save it. */
record SchemaFile(SchemaType type, String text) {
    static final int MAX_BYTES = 16 << 20;

    /** Latin-1 has no letters here, so the file is in another encoding. */
    private static final Pattern NOT_LATIN_1 = Pattern.compile("[\\x80-\\x9f]");

    /**
     * @param name {@code -} for standard input
     * @param type null if the file's ending decides
     */
    static SchemaFile read(String name, SchemaType type, Consumer<String> warnings) {
        String shown = name.equals("-") ? "the input" : name;
        try (InputStream in = name.equals("-") ? System.in : Files.newInputStream(Path.of(name))) {
            byte[] bytes = in.readNBytes(MAX_BYTES + 1);
            if (bytes.length > MAX_BYTES) {
                throw new IllegalArgumentException("it is larger than 16 MiB");
            }
            SavedText saved = SavedText.of(bytes);
            // In a .proto file, only a line feed ends a comment.
            String text = saved.text().replace("\r\n", "\n").replace('\r', '\n');
            if (text.isBlank()) {
                throw new IllegalArgumentException("it is empty");
            }
            if (saved.isGuessed()) {
                requireLatin1(text);
                warnings.accept(SavedText.guessed(shown, "its text"));
            }
            return new SchemaFile(type == null ? typeOf(name, text) : type, text);
        } catch (IOException e) {
            throw CommandFailure.usage("can't read " + shown + ": " + Connection.reason(e));
        } catch (IllegalArgumentException e) {
            throw CommandFailure.usage(shown + ": " + e.getMessage());
        }
    }

    private static void requireLatin1(String text) {
        Matcher other = NOT_LATIN_1.matcher(text);
        if (other.find()) {
            throw new IllegalArgumentException(
                    "line " + text.substring(0, other.end()).lines().count()
                            + " is neither UTF-8 nor Latin-1; save the file as UTF-8");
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
