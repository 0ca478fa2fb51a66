/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.cli.connection.Connection;
import io.sluice.cli.connection.RemoteSchemas;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.WireFormat;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Turns the JSON of {@code produce --value schema} into records of the registry. Without its options it changes nothing.
 * A line that does not fit causes an {@link IllegalArgumentException} in words.
 */
final class SchemaEncoder {
    @Mixin
    private Encodings encodings;

    @Option(
            names = "--value-schema",
            paramLabel = "ID",
            description = "Like --value schema, but with this schema instead of the latest version of TOPIC-value.")
    private Integer valueId;

    @Option(names = "--key-schema", paramLabel = "ID", description = "The same for keys and TOPIC-key.")
    private Integer keyId;

    private Set<RecordPart> parts;
    private RemoteSchemas schemas;
    private String topic;

    void open(Connection connection, String target) {
        topic = target;
        parts = encodings.withSchema();
        Stream.of(RecordPart.values()).filter(part -> givenId(part) != null).forEach(parts::add);
        if (isUsed()) {
            schemas = encodings.schemas(connection);
        }
    }

    boolean isUsed() {
        return !parts.isEmpty();
    }

    boolean encodes(RecordPart part) {
        return parts.contains(part);
    }

    /** For a line of text. Null if it is blank and should be JSON. */
    NewRecord encodeText(NewRecord line) {
        if (!isUsed()) {
            return line;
        } else if (encodes(RecordPart.VALUE)
                && line.key() == null
                && line.value() != null
                && JsonLine.isBlank(line.value())) {
            return null;
        }
        return new NewRecord(
                null,
                null,
                null,
                null,
                fromText(RecordPart.KEY, line.key()),
                fromText(RecordPart.VALUE, line.value()),
                line.headers());
    }

    /** For a line of JSON: puts bytes in place of its key and value. */
    void encodeMembers(ObjectNode line) {
        for (RecordPart part : parts) {
            String name = part.word();
            JsonNode id = line.path(name + "Schema");
            if (!id.isInt() && line.hasNonNull(name + "Schema")) {
                throw new IllegalArgumentException(name + "Schema must be the id of a schema");
            }
            line.remove(List.of(name + "Schema", name + "Error"));
            if (line.hasNonNull(name)) {
                line.put(name, encode(part, line.get(name), id));
                // The id is now in front of the payload, where readers would not expect it with this header.
                if (line.get("headers") instanceof ArrayNode headers) {
                    headers.removeIf(header -> header.path("key").asText().equals(part.header()));
                }
            }
        }
    }

    private byte[] fromText(RecordPart part, byte[] text) {
        if (text == null || !encodes(part)) {
            return text;
        }
        JsonNode json = JsonLine.readPart(part, text);
        return json.isNull() ? null : encode(part, json, MissingNode.getInstance());
    }

    private byte[] encode(RecordPart part, JsonNode json, JsonNode idInLine) {
        try {
            return WireFormat.encode(schema(part, idInLine), json);
        } catch (SchemaException e) {
            throw new IllegalArgumentException("cannot encode the " + part.word() + ": " + e.getMessage(), e);
        }
    }

    private RegisteredSchema schema(RecordPart part, JsonNode idInLine) {
        return givenId(part) == null && !idInLine.isInt()
                ? schemas.latest(topic + "-" + part.word())
                : schemas.get(new SchemaId.Numeric(Objects.requireNonNullElse(givenId(part), idInLine.intValue())));
    }

    private Integer givenId(RecordPart part) {
        return part == RecordPart.KEY ? keyId : valueId;
    }
}
