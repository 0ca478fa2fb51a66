/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The shapes of one comparison. A reference counts as its target, and a combination of one branch as that branch. */
final class Shapes {
    private final Map<Shape, Shape> unwrapped = new HashMap<>();
    private final Map<Shape, List<Shape>> parts = new HashMap<>();
    private final Map<Shape, Map<String, JsonNode>> values = new HashMap<>();
    private final Steps steps;

    Shapes(Steps steps) {
        this.steps = steps;
    }

    Shape of(Subschema schema) {
        return unwrap(new Shape(schema, Shape.Kind.ASPECTS));
    }

    List<Shape> parts(Shape combination) {
        return parts.computeIfAbsent(
                combination, shape -> shape.parts().stream().map(this::unwrap).toList());
    }

    /** The values of an enum or const, by {@link Values#key}. */
    Map<String, JsonNode> values(Shape list) {
        return values.computeIfAbsent(list, shape -> {
            Map<String, JsonNode> byKey = new LinkedHashMap<>();
            Iterable<JsonNode> listed = shape.is(Shape.Kind.ENUM) ? shape.argument() : List.of(shape.argument());
            listed.forEach(value -> byKey.put(Values.key(value, steps), value));
            return byKey;
        });
    }

    private Shape unwrap(Shape outer) {
        Set<Shape> wrappers = new HashSet<>();
        Shape shape = outer;
        while (!unwrapped.containsKey(shape)) {
            steps.take(1);
            List<Shape> inner = shape.parts();
            if (inner.size() != 1) {
                unwrapped.put(shape, shape);
            } else {
                // A cycle of mere references restricts nothing.
                shape = wrappers.add(shape) ? inner.get(0) : new Shape(shape.schema(), Shape.Kind.ANYTHING);
            }
        }
        Shape core = unwrapped.get(shape);
        wrappers.forEach(wrapper -> unwrapped.put(wrapper, core));
        return core;
    }
}
