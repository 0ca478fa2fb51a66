/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** A JSON Schema of draft 4, 6, 7, 2019-09 or 2020-12. */
public final class JsonSchema implements ParsedSchema {
    private final JsonNode tree;
    private final Map<String, String> imports;
    private final SchemaLimits limits;
    private final Codec codec;

    private JsonSchema(JsonNode tree, Map<String, String> imports, SchemaLimits limits) {
        this.tree = tree;
        this.imports = imports;
        this.limits = limits;
        this.codec = new JsonCodec(Optional.ofNullable(tree.path("title").textValue()), this::link, limits);
    }

    /**
     * @param strict whether to check the keywords and references now. Another registry may have stored a schema that
     *     refers to a URL, and its records can still be decoded
     */
    public static JsonSchema parse(String text, Map<String, String> imports, SchemaLimits limits, boolean strict) {
        JsonSchema schema = new JsonSchema(Documents.read(text, limits), imports, limits);
        if (strict) {
            schema.link();
        }
        return schema;
    }

    /** Do not change it. */
    public JsonNode tree() {
        return tree;
    }

    /** Finds the target of an object's {@code $ref}, also in the imports. One thread uses the function. */
    public Function<JsonNode, Optional<JsonNode>> references() {
        Documents documents = new Documents(tree, imports, limits);
        return object -> documents.resolve(
                documents.resourceOf(object), object.path("$ref").asText());
    }

    @Override
    public String text() {
        return tree.toString();
    }

    @Override
    public String normalized() {
        return Json.sorted(tree).toString();
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer, boolean lenient) {
        try {
            return new Comparison(lenient, new Steps(limits)).run(((JsonSchema) writer).link(), link());
        } catch (LimitException e) {
            throw e;
        } catch (SchemaException e) {
            return List.of("#: a stored version cannot be compared. " + e.getMessage()
                    + ". To replace that version, set the level NONE");
        }
    }

    @Override
    public Codec codec(List<Integer> message) {
        return codec;
    }

    private Subschema link() {
        return new Linker(new Documents(tree, imports, limits)).link(tree);
    }
}
