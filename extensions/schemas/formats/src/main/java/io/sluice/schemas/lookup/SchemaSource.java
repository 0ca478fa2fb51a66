/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.lookup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** A schema as text. Requests, responses and stored records have it in the same three members. */
public record SchemaSource(SchemaType type, String text, List<Reference> references) {
    /** @throws SchemaException if a member is missing or has the wrong form */
    public static SchemaSource of(JsonNode json) {
        if (!json.path("schema").isTextual()) {
            throw new SchemaException("The member schema must be a string with the text of the schema");
        }
        JsonNode references = json.path("references");
        if (json.hasNonNull("references") && !references.isArray()) {
            throw new SchemaException("The member references must be an array");
        }
        return new SchemaSource(
                json.hasNonNull("schemaType") ? type(json.get("schemaType").asText()) : SchemaType.AVRO,
                json.get("schema").textValue(),
                references.isEmpty()
                        ? List.of()
                        : references.valueStream().map(SchemaSource::reference).toList());
    }

    private static SchemaType type(String name) {
        try {
            return name.isEmpty() ? SchemaType.AVRO : SchemaType.valueOf(name);
        } catch (IllegalArgumentException unknown) {
            throw new SchemaException("The schemaType must be AVRO, PROTOBUF or JSON, not " + name);
        }
    }

    private static Reference reference(JsonNode json) {
        if (!json.path("name").isTextual()
                || !json.path("subject").isTextual()
                || !json.path("version")
                        .asText()
                        .equals(Integer.toString(json.path("version").asInt()))) {
            throw new SchemaException("Each reference needs a name, a subject and a version");
        }
        return new Reference(
                json.get("name").asText(),
                json.get("subject").asText(),
                json.get("version").asInt());
    }

    public ObjectNode addTo(ObjectNode json) {
        json.put("schemaType", type.name());
        for (Reference reference : references) {
            json.withArrayProperty("references")
                    .addObject()
                    .put("name", reference.name())
                    .put("subject", reference.subject())
                    .put("version", reference.version());
        }
        return json.put("schema", text);
    }

    /**
     * @param resolver throws if it does not find a reference
     * @param strict whether to apply the checks for new schemas, which stored ones need not pass
     * @throws SchemaException if the schema is invalid
     */
    public ParsedSchema parse(Function<Reference, SchemaSource> resolver, SchemaLimits limits, boolean strict) {
        Map<String, String> imports = new LinkedHashMap<>();
        collect(resolver, limits, imports, new HashSet<>());
        limits.requireImportedCharacters(
                imports.values().stream().mapToLong(String::length).sum());
        return type.parse(text.startsWith("\uFEFF") ? text.substring(1) : text, imports, limits, strict);
    }

    /** If several references have one name, the first counts. */
    private void collect(
            Function<Reference, SchemaSource> resolver,
            SchemaLimits limits,
            Map<String, String> imports,
            Set<String> seen) {
        for (Reference reference : references) {
            if (seen.add(reference.name())) {
                limits.requireReferences(seen.size());
                SchemaSource imported = resolver.apply(reference);
                if (imported.type != type) {
                    throw new SchemaException(
                            "The reference " + reference.name() + " is " + imported.type + ", not " + type);
                }
                imported.collect(resolver, limits, imports, seen);
                imports.put(reference.name(), imported.text);
            } else if (!imports.containsKey(reference.name())) {
                throw new SchemaException("The references form a cycle through " + reference.name());
            }
        }
    }
}
