/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import io.sluice.schemas.ConnectTypes;
import java.util.Map;
import java.util.Optional;

/** The rules of compatibility for two shapes that are not combinations. */
final class TypeRules {
    private final Comparison comparison;
    private final ObjectRules objects;

    TypeRules(Comparison comparison, ObjectRules objects) {
        this.comparison = comparison;
        this.objects = objects;
    }

    Problems compare(Shape writer, Shape reader) {
        Problems problems = new Problems();
        if (writer.listsValues() && reader.listsValues()) {
            compareValues(writer, reader, problems);
        } else if (!writer.is(reader.kind()) && !(writer.is(Shape.Kind.INTEGER) && reader.is(Shape.Kind.NUMBER))) {
            problems.add(
                    Problems.here(),
                    "the writer allows %s, but the reader has %s. Keep the type, or give the reader a union of both",
                    writer,
                    reader);
        } else {
            compareBounds(writer.schema(), reader, problems);
            compareMeanings(writer, reader, problems);
            switch (reader.kind()) {
                case OBJECT -> objects.compare(writer.schema(), reader.schema(), problems);
                case ARRAY -> compareItems(writer.schema(), reader.schema(), problems);
                case NOT -> compareNot(writer.schema(), reader.schema(), problems);
                default -> {}
            }
        }
        return problems;
    }

    private static void compareMeanings(Shape writer, Shape reader, Problems problems) {
        Optional<String> written = meaning(writer);
        Optional<String> read = meaning(reader);
        if (written.isPresent() && read.isPresent() && !written.equals(read)) {
            problems.add(
                    Problems.here(),
                    "the reader has %s and the writer %s, so values would change. Keep the type, or add a new property",
                    read.get(),
                    written.get());
        }
    }

    /** What annotations say about a value that does not describe itself. A decimal that is a number does. */
    private static Optional<String> meaning(Shape shape) {
        JsonNode source = shape.schema().source;
        String title = source.path("title").asText();
        return switch (shape.kind()) {
            case INTEGER, NUMBER -> ConnectTypes.unit(title);
            case STRING ->
                title.equals(ConnectTypes.DECIMAL)
                        ? Optional.of("a decimal of scale "
                                + source.at("/connect.parameters/scale").asInt())
                        : Optional.ofNullable(source.path("contentEncoding").textValue());
            default -> Optional.empty();
        };
    }

    private void compareValues(Shape writer, Shape reader, Problems problems) {
        Map<String, JsonNode> read = comparison.shapes.values(reader);
        comparison.shapes.values(writer).forEach((key, value) -> {
            comparison.steps.take(1);
            if (!read.containsKey(key)) {
                problems.add(
                        Problems.here().to(reader.kind().word),
                        "the writer allows %s, but the reader does not. List it in an enum of the reader",
                        value);
            }
        });
    }

    private void compareNot(Subschema writer, Subschema reader, Problems problems) {
        Subschema narrower = reader.child("not");
        Subschema wider = writer.child("not");
        if (!comparison.compare(narrower, wider).isEmpty()) {
            problems.add(
                    Problems.here().to("not"),
                    "the reader excludes %s, but the writer only %s. Exclude no more than the writer does",
                    narrower.source,
                    wider.source);
        }
    }

    private void compareBounds(Subschema writer, Shape reader, Problems problems) {
        reader.schema().keywords.forEachEntry((name, read) -> {
            JsonNode written = writer.get(name);
            if (Keyword.named(name).appliesTo(reader.kind().word) && isTighter(name, written, read)) {
                problems.add(
                        Problems.here().to(name),
                        "the reader has %s and the writer %s, so the reader may refuse its values. Remove it, or use the same in both",
                        read,
                        written.isMissingNode() ? "none" : written);
            }
        });
    }

    private boolean isTighter(String keyword, JsonNode written, JsonNode read) {
        return switch (keyword) {
            case "minimum", "exclusiveMinimum", "minLength", "minItems", "minContains", "minProperties" ->
                written.isMissingNode() || read.decimalValue().compareTo(written.decimalValue()) > 0;
            case "maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxContains", "maxProperties" ->
                written.isMissingNode() || read.decimalValue().compareTo(written.decimalValue()) < 0;
            case "multipleOf" ->
                written.isMissingNode()
                        || !Values.isMultiple(written.decimalValue(), read.decimalValue(), comparison.steps);
            case "pattern" -> !read.equals(written);
            case "uniqueItems" -> read.booleanValue() && !written.booleanValue();
            default -> false;
        };
    }

    private void compareItems(Subschema writer, Subschema reader, Problems problems) {
        // Before 2020-12, a schema for all items is compared only with its like, and not with a tuple.
        boolean older = writer.resource.draft().isBefore(Draft.V2020)
                && reader.resource.draft().isBefore(Draft.V2020);
        if (older) {
            problems.addAll(Problems.here().to("items"), comparison.compare(allItems(writer), allItems(reader)));
        }
        String rest = older ? "additionalItems" : "items";
        String readersKeyword = reader.either(rest, "unevaluatedItems");
        Subschema writersRest = writer.child(writer.either(rest, "unevaluatedItems"));
        Subschema readersRest = reader.child(readersKeyword);
        JsonNode written = writer.get("prefixItems");
        JsonNode read = reader.get("prefixItems");
        for (int i = 0; i < Math.max(written.size(), read.size()); i++) {
            compareItem(
                    written.has(i) ? writer.child(written.get(i)) : writersRest,
                    read.has(i) ? reader.child(read.get(i)) : readersRest,
                    Problems.here().to(older ? "items" : "prefixItems").to(i),
                    problems);
        }
        compareItem(writersRest, readersRest, Problems.here().to(readersKeyword), problems);
    }

    private void compareItem(Subschema writer, Subschema reader, Pointer at, Problems problems) {
        Problems found = comparison.compare(writer, reader);
        if (!found.isEmpty() && comparison.shapes.of(reader).is(Shape.Kind.NOTHING)) {
            problems.add(at, "the writer allows an item here, but the reader does not. Allow it in the reader");
        } else {
            problems.addAll(at, found);
        }
    }

    private static Subschema allItems(Subschema array) {
        return array.has("prefixItems") ? array.child(BooleanNode.TRUE) : array.child("items");
    }
}
