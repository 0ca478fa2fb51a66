/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.ParsedSchema;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.avro.NameValidator;
import org.apache.avro.Schema;

/** An Avro schema, and the codec of its records. */
public final class AvroSchema implements ParsedSchema, Codec {
    /** Allows names of about 200 characters in the densest usual schema. */
    private static final long NAME_GROWTH_MAX = 32;

    private final Schema schema;
    private final String text;
    private final Map<String, String> imports;
    private final SchemaLimits limits;
    private final AvroDecoder decoder;
    private volatile String normalized;

    private AvroSchema(Schema schema, String text, Map<String, String> imports, SchemaLimits limits) {
        this.schema = schema;
        this.text = text;
        this.imports = imports;
        this.limits = limits;
        this.decoder = new AvroDecoder(schema);
    }

    /** @param strict whether names and defaults must be valid */
    @SuppressWarnings("deprecation") // Nothing else prints a schema without the types that it imports.
    public static AvroSchema parse(String text, Map<String, String> imports, SchemaLimits limits, boolean strict) {
        return guarded(() -> {
            // The library refuses a comment after the schema.
            String plain = checked(text, limits);
            Schema.Parser parser = new Schema.Parser(strict ? NameValidator.UTF_VALIDATOR : NameValidator.NO_VALIDATION)
                    .setValidateDefaults(false);
            imports.values().stream().distinct().forEach(imported -> parser.parse(checked(imported, limits)));
            Map<String, Schema> imported = Map.copyOf(parser.getTypes());
            Schema schema = parser.parse(plain);
            if (strict) {
                Defaults defaults = new Defaults(limits);
                parser.getTypes().values().stream()
                        .filter(type -> !imported.containsKey(type.getFullName()))
                        .forEach(defaults::requireValid);
            }
            return new AvroSchema(schema, schema.toString(imported.values(), false), imports, limits);
        });
    }

    /** The library repeats the namespace for each name and alias, so a small text could fill the heap. */
    private static String checked(String text, SchemaLimits limits) {
        JsonNode tree = Json.readSchema(text, limits);
        long longest = Stream.of("name", "namespace")
                .flatMap(member -> tree.findValuesAsText(member).stream())
                .mapToInt(String::length)
                .max()
                .orElse(0);
        long strings = text.chars().filter(c -> c == '"').count() / 2;
        if (longest * strings > Math.max(1 << 20, NAME_GROWTH_MAX * text.length())) {
            throw new SchemaException(
                    "It has a name of " + longest + " characters, which is too long for so many types");
        }
        return tree.toString();
    }

    /** The library throws exceptions of many classes, and follows chains of named types without a limit. */
    private static <T> T guarded(Supplier<T> work) {
        try {
            return work.get();
        } catch (RuntimeException e) {
            throw e instanceof SchemaException known ? known : new SchemaException(e.getMessage());
        } catch (StackOverflowError e) {
            throw new LimitException("Its named types are nested too deeply", SchemaLimits.DEPTH);
        }
    }

    public Schema avro() {
        return schema;
    }

    /** The bytes of a field that has its default. */
    public byte[] encodeDefault(Schema.Field field) {
        return AvroEncoder.encodeDefault(field, limits);
    }

    @Override
    public String text() {
        return text;
    }

    /** The library prints its own attributes in a fixed order, and the others as it has read them. */
    @Override
    public String normalized() {
        if (normalized == null) {
            JsonNode sorted = Json.sorted(Json.readSchema(text, limits));
            sortAliases(sorted);
            normalized = parse(sorted.toString(), imports, limits, false).text;
        }
        return normalized;
    }

    private static void sortAliases(JsonNode node) {
        if (node.isArray()) {
            node.forEach(AvroSchema::sortAliases);
        } else if (node instanceof ObjectNode object) {
            if (object.get("aliases") instanceof ArrayNode aliases) {
                object.putArray("aliases")
                        .addAll(aliases.valueStream()
                                .sorted(Comparator.comparing(JsonNode::toString))
                                .toList());
            }
            Stream.of("type", "fields", "items", "values").map(object::path).forEach(AvroSchema::sortAliases);
        }
    }

    @Override
    public List<String> problemsReading(ParsedSchema writer, boolean lenient) {
        return guarded(() -> AvroCompatibility.problems(schema, ((AvroSchema) writer).schema, limits));
    }

    @Override
    public Codec codec(List<Integer> message) {
        return this;
    }

    @Override
    public Optional<String> name() {
        return schema.getType() == Schema.Type.RECORD ? Optional.of(schema.getFullName()) : Optional.empty();
    }

    @Override
    public void decode(ByteBuffer payload, JsonGenerator out) throws IOException {
        decoder.decode(new AvroInput(payload, limits), out);
    }

    @Override
    public void validate(ByteBuffer payload) {
        try (JsonGenerator nowhere = Json.MAPPER.getFactory().createGenerator(OutputStream.nullOutputStream())) {
            decode(payload, nowhere);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public byte[] encode(JsonNode value) {
        return AvroEncoder.encode(schema, value, limits);
    }
}
