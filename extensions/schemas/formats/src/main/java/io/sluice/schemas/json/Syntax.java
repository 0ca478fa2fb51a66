/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.SchemaException;
import java.util.Set;

/** What a keyword takes. The drafts' own schemas are stricter: they refuse harmless things such as an empty list. */
enum Syntax {
    VALUE("a value"),
    ARRAY("an array"),
    FLAG("true or false"),
    STRING("a string"),
    REFERENCE("a string"),
    NUMBER("a number"),
    NUMBER_OR_FLAG("a number"),
    POSITIVE("a number above 0"),
    COUNT("a whole number of 0 or more"),
    TYPES("null, boolean, integer, number, string, array or object in quotes, or an array of these"),
    NAMES("an array of strings"),
    NAMED_NAMES("an object with arrays of strings"),
    SCHEMA("a schema (an object, true or false)"),
    SCHEMAS("an array of schemas"),
    NAMED_SCHEMAS("an object with schemas"),
    DEPENDENCIES("an object with schemas or arrays of strings");

    private static final Set<String> TYPE_NAMES =
            Set.of("null", "boolean", "integer", "number", "string", "array", "object");

    private final String description;

    Syntax(String description) {
        this.description = description;
    }

    void require(JsonNode value, Pointer at) {
        if (!allows(value)) {
            throw new SchemaException(at + " must be " + description + ", not " + Values.brief(value));
        }
    }

    private boolean allows(JsonNode value) {
        return switch (this) {
            case VALUE -> true;
            case ARRAY, SCHEMAS -> value.isArray();
            case FLAG -> value.isBoolean();
            case STRING, REFERENCE -> value.isTextual();
            case NUMBER -> value.isNumber();
            case NUMBER_OR_FLAG -> value.isNumber() || value.isBoolean();
            case POSITIVE -> value.isNumber() && value.decimalValue().signum() > 0;
            case COUNT ->
                value.canConvertToExactIntegral() && value.decimalValue().signum() >= 0;
            case TYPES ->
                Values.oneOrMany(value).allMatch(type -> type.isTextual() && TYPE_NAMES.contains(type.asText()));
            case NAMES -> value.isArray() && value.valueStream().allMatch(JsonNode::isTextual);
            case NAMED_NAMES -> value.isObject() && value.valueStream().allMatch(NAMES::allows);
            case SCHEMA -> value.isObject() || value.isBoolean();
            case NAMED_SCHEMAS -> value.isObject();
            case DEPENDENCIES ->
                value.isObject() && value.valueStream().allMatch(one -> NAMES.allows(one) || SCHEMA.allows(one));
        };
    }
}
