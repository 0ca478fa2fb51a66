/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.schemas.lookup.WireFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.cache.LRUCache;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.errors.DataException;

/** Registers the schemas of a source, and encodes its keys or values. Not thread-safe. */
final class RecordWriter {
    private record Use(String topic, Schema schema) {}

    private final SchemaChoice choice;
    private final ConverterSettings settings;
    private final LRUCache<Use, Function<Object, byte[]>> encoders;

    RecordWriter(RegistryCalls registry, ConverterSettings settings) {
        this.choice = settings.schemaChoice(registry);
        this.settings = settings;
        this.encoders = new LRUCache<>(settings.cacheSize());
    }

    byte[] write(String topic, Schema schema, Object value) {
        Use use = new Use(topic, schema == null && settings.writesAvro() ? primitive(value) : schema);
        Function<Object, byte[]> encoder = encoders.get(use);
        if (encoder == null) {
            encoder = register(topic, use.schema());
            encoders.put(use, encoder);
        }
        return encoder.apply(value);
    }

    private Function<Object, byte[]> register(String topic, Schema schema) {
        boolean avro = settings.writesAvro();
        JsonNode json = avro ? ToAvroSchema.of(schema) : ToJsonSchema.of(schema);
        if (avro && !settings.writesMetadata()) {
            removeMetadata(json);
        }
        RegisteredSchema registered = choice.choose(
                settings.subject(topic, json.path(avro ? "name" : "title").textValue()),
                new SchemaSource(avro ? SchemaType.AVRO : SchemaType.JSON, json.toString(), List.of()));
        ToJson values = new ToJson(avro ? ToJson.Target.AVRO : ToJson.Target.JSON_SCHEMA);
        return value -> WireFormat.encode(registered, values.of(schema, value));
    }

    private static void removeMetadata(JsonNode avro) {
        if (avro instanceof ObjectNode type) {
            // A map would become an array without the internal type.
            type.properties()
                    .removeIf(attribute -> attribute.getKey().startsWith("connect.")
                            && !attribute.getKey().equals(Attributes.INTERNAL_TYPE));
            Stream.of("type", "fields", "items", "values").map(type::path).forEach(RecordWriter::removeMetadata);
        } else {
            avro.forEach(RecordWriter::removeMetadata);
        }
    }

    private Schema primitive(Object value) {
        Schema.Type type = ConnectSchema.schemaType(value.getClass());
        if (type == null || !type.isPrimitive()) {
            throw new DataException("The connector gives it no schema, which Avro needs. Set " + settings.part()
                    + ".converter.format=json-schema");
        }
        return new ConnectSchema(type);
    }
}
