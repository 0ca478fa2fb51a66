/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A keyword that restricts values. All others are annotations.
 *
 * @param type of the values that it restricts; empty for all
 */
record Keyword(String name, String type, Syntax syntax, Draft since) {
    private static final Map<String, Keyword> ALL = Stream.of(
                    group("", Syntax.TYPES, Draft.V4, "type"),
                    group("", Syntax.ARRAY, Draft.V4, "enum"),
                    group("", Syntax.VALUE, Draft.V6, "const"),
                    group("", Syntax.REFERENCE, Draft.V4, "$ref"),
                    group("", Syntax.REFERENCE, Draft.V2019, "$recursiveRef"),
                    group("", Syntax.REFERENCE, Draft.V2020, "$dynamicRef"),
                    group("", Syntax.SCHEMAS, Draft.V4, "allOf", "anyOf", "oneOf"),
                    group("", Syntax.SCHEMA, Draft.V4, "not"),
                    group("", Syntax.SCHEMA, Draft.V7, "if", "then", "else"),
                    group("number", Syntax.NUMBER, Draft.V4, "minimum", "maximum"),
                    group("number", Syntax.NUMBER_OR_FLAG, Draft.V4, "exclusiveMinimum", "exclusiveMaximum"),
                    group("number", Syntax.POSITIVE, Draft.V4, "multipleOf"),
                    group("string", Syntax.COUNT, Draft.V4, "minLength", "maxLength"),
                    group("string", Syntax.STRING, Draft.V4, "pattern"),
                    group("array", Syntax.COUNT, Draft.V4, "minItems", "maxItems"),
                    group("array", Syntax.COUNT, Draft.V2019, "minContains", "maxContains"),
                    group("array", Syntax.FLAG, Draft.V4, "uniqueItems"),
                    group("array", Syntax.SCHEMA, Draft.V4, "items", "additionalItems"),
                    group("array", Syntax.SCHEMA, Draft.V6, "contains"),
                    group("array", Syntax.SCHEMA, Draft.V2019, "unevaluatedItems"),
                    group("array", Syntax.SCHEMAS, Draft.V2020, "prefixItems"),
                    group("object", Syntax.COUNT, Draft.V4, "minProperties", "maxProperties"),
                    group("object", Syntax.NAMES, Draft.V4, "required"),
                    group("object", Syntax.NAMED_SCHEMAS, Draft.V4, "properties", "patternProperties"),
                    group("object", Syntax.SCHEMA, Draft.V4, "additionalProperties"),
                    group("object", Syntax.SCHEMA, Draft.V6, "propertyNames"),
                    group("object", Syntax.SCHEMA, Draft.V2019, "unevaluatedProperties"),
                    group("object", Syntax.DEPENDENCIES, Draft.V4, "dependencies"),
                    group("object", Syntax.NAMED_SCHEMAS, Draft.V2019, "dependentSchemas"),
                    group("object", Syntax.NAMED_NAMES, Draft.V2019, "dependentRequired"))
            .flatMap(group -> group)
            .collect(Collectors.toUnmodifiableMap(Keyword::name, keyword -> keyword));

    private static Stream<Keyword> group(String type, Syntax syntax, Draft since, String... names) {
        return Stream.of(names).map(name -> new Keyword(name, type, syntax, since));
    }

    /** Null for an annotation. */
    static Keyword named(String name) {
        return ALL.get(name);
    }

    boolean appliesTo(String valueType) {
        return type.isEmpty() || type.equals(valueType.equals("integer") ? "number" : valueType);
    }

    boolean hasEffectIn(JsonNode schema, Draft draft) {
        if (draft.ignoresAllButRef(schema)) {
            return name.equals("$ref");
        }
        boolean dropped = draft == Draft.V2020 && name.equals("additionalItems");
        JsonNode declared = schema.path("type");
        return !dropped && !draft.isBefore(since) && (!declared.isTextual() || appliesTo(declared.asText()));
    }
}
