/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;

/** The rules of compatibility for the properties of two objects. */
final class ObjectRules {
    private static final String OR_LENIENT = ", or set \"compatibilityPolicy\": \"LENIENT\" in /config";

    /** @param certain false if it depends on a pattern that cannot be run */
    private record Applicable(List<Subschema> schemas, boolean certain) {}

    private final Comparison comparison;
    private final boolean lenient;
    private final Map<String, Optional<Regex>> patterns = new HashMap<>();

    ObjectRules(Comparison comparison, boolean lenient) {
        this.comparison = comparison;
        this.lenient = lenient;
    }

    void compare(Subschema writer, Subschema reader, Problems problems) {
        JsonNode written = writer.get("properties");
        JsonNode read = reader.get("properties");
        comparison.steps.take((long) written.size() + read.size());
        Set<String> present = names(writer.get("required"));
        Set<String> required = names(reader.get("required"));
        read.forEachEntry((name, node) -> {
            Subschema property = reader.child(node);
            if (written.has(name)) {
                problems.addAll(at(name), comparison.compare(writer.child(written.get(name)), property));
            } else if (!lenient) {
                compareAdded(name, writer, property, problems);
            }
            if (required.contains(name) && !present.contains(name) && !hasDefault(property)) {
                problems.add(
                        at(name),
                        "the reader requires this property, but the writer does not. Give it a default, or make it optional");
            }
        });
        if (!lenient) {
            written.forEachEntry((name, node) -> {
                if (!read.has(name)) {
                    compareRemoved(name, writer.child(node), reader, problems);
                }
            });
            compareOthers(writer, reader, problems);
        }
        compareDependencies(writer, reader, problems);
    }

    private void compareAdded(String name, Subschema writer, Subschema property, Problems problems) {
        Applicable before = applicable(writer, name);
        List<Subschema> uncovered = before.schemas().stream()
                .filter(schema -> !comparison.compare(schema, property).isEmpty())
                .toList();
        // A value had to fit all schemas that applied, so it is enough to cover one.
        if (uncovered.isEmpty()
                || (before.certain() && uncovered.size() < before.schemas().size())) {
            return;
        }
        if (comparison.shapes.of(uncovered.get(0)).is(Shape.Kind.ANYTHING)) {
            problems.add(
                    at(name),
                    "only the reader has this property. The writer's object is open, so its records may have any value"
                            + " under this name. Close the object with \"additionalProperties\": false from its first version on"
                            + OR_LENIENT);
        } else {
            problems.add(
                    at(name),
                    "only the reader has this property, and the writer allows %s under this name. Accept that too"
                            + OR_LENIENT,
                    uncovered.get(0).source);
        }
    }

    private void compareRemoved(String name, Subschema property, Subschema reader, Problems problems) {
        for (Subschema schema : applicable(reader, name).schemas()) {
            if (!comparison.compare(property, schema).isEmpty()) {
                problems.add(
                        at(name),
                        "only the writer has this property, and the reader's schema for other properties is %s. Give the"
                                + " reader the property, open its object" + OR_LENIENT,
                        schema.source);
            }
        }
    }

    private void compareOthers(Subschema writer, Subschema reader, Problems problems) {
        Subschema written = writer.child(others(writer));
        Subschema read = reader.child(others(reader));
        Problems found = comparison.compare(written, read);
        if (!found.isEmpty()) {
            Pointer at = Problems.here().to(others(reader));
            problems.add(at, "the reader restricts other properties more than the writer. Allow as much" + OR_LENIENT);
            if (written.source.isObject() && read.source.isObject()) {
                problems.addAll(at, found);
            }
        }
    }

    private void compareDependencies(Subschema writer, Subschema reader, Problems problems) {
        for (String keyword : List.of("dependentRequired", "dependentSchemas")) {
            reader.get(keyword).forEachEntry((name, read) -> {
                comparison.steps.take(1);
                Pointer at = Problems.here()
                        .to(reader.source.has("dependencies") ? "dependencies" : keyword)
                        .to(name);
                JsonNode written = writer.get(keyword).path(name);
                if (written.isMissingNode()) {
                    problems.add(at, "only the reader has this dependency. Remove it");
                } else if (!read.isArray()) {
                    problems.addAll(at, comparison.compare(writer.child(written), reader.child(read)));
                } else if (!names(written).containsAll(names(read))) {
                    problems.add(
                            at, "the reader requires %s, but the writer only %s. Remove the others", read, written);
                }
            });
        }
    }

    /** The schemas for a name that is not among the object's properties. */
    private Applicable applicable(Subschema object, String name) {
        List<Subschema> schemas = new ArrayList<>();
        int unknown = 0;
        for (Map.Entry<String, JsonNode> entry : object.get("patternProperties").properties()) {
            Optional<Regex> pattern = patterns.computeIfAbsent(entry.getKey(), this::compile);
            comparison.steps.take(pattern.isEmpty() ? 1 : 0);
            unknown += pattern.isEmpty() ? 1 : 0;
            if (pattern.isEmpty() || pattern.get().isFoundIn(name, comparison.steps)) {
                schemas.add(object.child(entry.getValue()));
            }
        }
        if (schemas.size() == unknown) {
            schemas.add(object.child(others(object)));
        }
        return new Applicable(schemas, unknown == 0);
    }

    private Optional<Regex> compile(String pattern) {
        try {
            return Optional.of(Regex.compile(pattern, comparison.steps));
        } catch (PatternSyntaxException unsupported) {
            return Optional.empty();
        }
    }

    private boolean hasDefault(Subschema property) {
        return property.source.has("default")
                || comparison.shapes.of(property).schema().source.has("default");
    }

    private Set<String> names(JsonNode array) {
        comparison.steps.take(array.size());
        return array.valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    }

    private static String others(Subschema object) {
        return object.either("additionalProperties", "unevaluatedProperties");
    }

    private static Pointer at(String property) {
        return Problems.here().to("properties").to(property);
    }
}
