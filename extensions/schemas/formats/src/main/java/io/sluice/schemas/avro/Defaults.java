/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import org.apache.avro.Schema;
import org.apache.avro.util.internal.Accessor;

/** Checks the defaults of fields. The library's own check takes exponential time if defaults rely on other defaults. */
final class Defaults {
    private final SchemaLimits limits;
    private long steps;

    Defaults(SchemaLimits limits) {
        this.limits = limits;
    }

    void requireValid(Schema type) {
        if (type.getType() != Schema.Type.RECORD) {
            return;
        }
        for (Schema.Field field : type.getFields()) {
            JsonNode value = Accessor.defaultValue(field);
            if (value != null && !fits(field.schema(), value)) {
                throw new SchemaException("The default of " + type.getName() + "." + field.name()
                        + " does not fit its type " + field.schema().getName() + ": " + value);
            }
        }
    }

    private boolean fits(Schema type, JsonNode value) {
        limits.requireSteps(++steps);
        return switch (type.getType()) {
            case UNION -> type.getTypes().stream().anyMatch(branch -> fits(branch, value));
            case ARRAY -> value.isArray() && value.valueStream().allMatch(item -> fits(type.getElementType(), item));
            case MAP -> value.isObject() && value.valueStream().allMatch(item -> fits(type.getValueType(), item));
            case RECORD ->
                value.isObject()
                        && type.getFields().stream().allMatch(field -> fitsField(field, value.get(field.name())));
            default -> type.isValidDefault(value);
        };
    }

    private boolean fitsField(Schema.Field field, JsonNode value) {
        limits.requireSteps(++steps);
        return value == null ? field.hasDefaultValue() : fits(field.schema(), value);
    }
}
