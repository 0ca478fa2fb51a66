/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** One aspect of a schema. A schema with several, such as a type and an enum, is compared like an allOf of them. */
record Shape(Subschema schema, Kind kind) {
    enum Kind {
        ANYTHING("any value"),
        NOTHING("false"),
        NULL("null"),
        BOOLEAN("boolean"),
        INTEGER("integer"),
        NUMBER("number"),
        STRING("string"),
        ARRAY("array"),
        OBJECT("object"),
        ENUM("enum"),
        CONST("const"),
        NOT("not"),
        ALL_OF("allOf"),
        ANY_OF("anyOf"),
        ONE_OF("oneOf"),
        TYPES("type"),
        ASPECTS("several keywords");

        final String word;

        Kind(String word) {
            this.word = word;
        }
    }

    boolean is(Kind other) {
        return kind == other;
    }

    boolean isUnion() {
        return is(Kind.ANY_OF) || is(Kind.ONE_OF) || is(Kind.TYPES);
    }

    boolean isIntersection() {
        return is(Kind.ALL_OF) || is(Kind.ASPECTS);
    }

    boolean listsValues() {
        return is(Kind.ENUM) || is(Kind.CONST);
    }

    JsonNode argument() {
        return schema.get(kind.word);
    }

    List<Shape> parts() {
        return switch (kind) {
            case ASPECTS -> aspects();
            case TYPES ->
                Values.oneOrMany(argument())
                        .map(type -> ofType(type.asText()))
                        .distinct()
                        .toList();
            case ALL_OF, ANY_OF, ONE_OF ->
                argument()
                        .valueStream()
                        .map(branch -> new Shape(schema.child(branch), Kind.ASPECTS))
                        .toList();
            default -> List.of();
        };
    }

    private List<Shape> aspects() {
        List<Shape> aspects = new ArrayList<>();
        if (!schema.has("type")) {
            schema.keywords
                    .propertyStream()
                    .map(keyword -> Keyword.named(keyword.getKey()).type())
                    .filter(type -> !type.isEmpty())
                    .distinct()
                    .forEach(type -> aspects.add(ofType(type)));
        }
        for (Kind aspect :
                List.of(Kind.TYPES, Kind.ENUM, Kind.CONST, Kind.NOT, Kind.ALL_OF, Kind.ANY_OF, Kind.ONE_OF)) {
            if (schema.has(aspect.word)) {
                aspects.add(new Shape(schema, aspect));
            }
        }
        schema.references.values().forEach(target -> aspects.add(new Shape(target, Kind.ASPECTS)));
        if (aspects.isEmpty()) {
            aspects.add(new Shape(schema, schema.source.asBoolean(true) ? Kind.ANYTHING : Kind.NOTHING));
        }
        return aspects;
    }

    private Shape ofType(String type) {
        return new Shape(schema, Kind.valueOf(type.toUpperCase(Locale.ROOT)));
    }

    @Override
    public String toString() {
        return switch (kind) {
            case ASPECTS -> schema.keywords.toString();
            case ENUM, CONST, NOT, ALL_OF, ANY_OF, ONE_OF, TYPES -> kind.word + " " + argument();
            default -> kind.word;
        };
    }
}
