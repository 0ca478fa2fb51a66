/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.SchemaException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Queue;
import java.util.Set;
import java.util.stream.IntStream;

/** Checks each schema that the root leads to, resolves its references, and rewrites it in the keywords of 2020-12. */
final class Linker {
    private final Documents documents;
    private final IdentityHashMap<JsonNode, Subschema> graph = new IdentityHashMap<>();
    private final Set<Documents.Resource> entered = Collections.newSetFromMap(new IdentityHashMap<>());

    /** A chain of references can be longer than the stack. */
    private final Queue<Runnable> pending = new ArrayDeque<>();

    Linker(Documents documents) {
        this.documents = documents;
    }

    Subschema link(JsonNode root) {
        reach(BooleanNode.TRUE, Pointer.of("#"));
        Subschema schema = reach(root, Pointer.of("#"));
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
        return schema;
    }

    private Subschema reach(JsonNode node, Pointer at) {
        Syntax.SCHEMA.require(node, at);
        return graph.computeIfAbsent(node, source -> {
            if (source.isBoolean()) {
                return new Subschema(source, null, graph);
            }
            Subschema schema = new Subschema(source, documents.resourceOf(source), graph);
            pending.add(() -> read(schema, at));
            return schema;
        });
    }

    private void read(Subschema schema, Pointer at) {
        Draft draft = schema.resource.draft();
        if (entered.add(schema.resource)) {
            schema.resource.dynamicAnchors().forEach((name, node) -> reach(node, Pointer.of("#" + name)));
        }
        schema.source.forEachEntry((name, value) -> {
            Keyword keyword = Keyword.named(name);
            if (keyword != null && keyword.hasEffectIn(schema.source, draft)) {
                boolean tuple = name.equals("items") && value.isArray() && draft.isBefore(Draft.V2020);
                add(schema, tuple ? Keyword.named("prefixItems") : keyword, value, at.to(name));
            }
        });
        if (schema.has("prefixItems") && schema.has("additionalItems")) {
            schema.keywords.set("items", schema.get("additionalItems"));
        }
        replaceFlag(schema, "exclusiveMinimum", "minimum");
        replaceFlag(schema, "exclusiveMaximum", "maximum");
    }

    private void add(Subschema schema, Keyword keyword, JsonNode value, Pointer at) {
        keyword.syntax().require(value, at);
        switch (keyword.syntax()) {
            case SCHEMA -> reach(value, at);
            case SCHEMAS -> IntStream.range(0, value.size()).forEach(i -> reach(value.get(i), at.to(i)));
            case NAMED_SCHEMAS -> value.forEachEntry((name, member) -> reach(member, at.to(name)));
            case REFERENCE -> schema.references.put(keyword.name(), target(schema, value.asText(), at));
            default -> {}
        }
        switch (keyword.name()) {
            case "dependencies", "dependentRequired", "dependentSchemas" -> addDependencies(schema, value, at);
            default -> schema.keywords.set(keyword.name(), value);
        }
    }

    private void addDependencies(Subschema schema, JsonNode dependencies, Pointer at) {
        ObjectNode names = schema.keywords.withObjectProperty("dependentRequired");
        ObjectNode schemas = schema.keywords.withObjectProperty("dependentSchemas");
        dependencies.forEachEntry((name, dependency) -> {
            if (dependency.isArray()) {
                names.set(name, dependency);
            } else {
                schemas.set(name, reach(dependency, at.to(name)).source);
            }
        });
    }

    private Subschema target(Subschema from, String ref, Pointer at) {
        JsonNode target = documents
                .resolve(from.resource, ref)
                .orElseThrow(() -> new SchemaException(at + " names " + Values.brief(ref)
                        + ", which is not in the schema or its references"
                        + (ref.startsWith("#")
                                ? ""
                                : ". URLs and files are never opened: register it and add a reference")));
        return reach(target, Pointer.of(ref.contains("#") ? ref : ref + "#"));
    }

    /** Draft 4 makes a bound exclusive with a flag. */
    private static void replaceFlag(Subschema schema, String exclusive, String bound) {
        if (schema.get(exclusive).booleanValue() && schema.has(bound)) {
            schema.keywords.set(exclusive, schema.get(bound));
        } else if (schema.get(exclusive).isBoolean()) {
            schema.keywords.remove(exclusive);
        }
    }
}
