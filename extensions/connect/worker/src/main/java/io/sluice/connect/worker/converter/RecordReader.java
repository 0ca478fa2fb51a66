/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.avro.AvroSchema;
import io.sluice.schemas.json.JsonSchema;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.WireFormat;
import io.sluice.schemas.protobuf.ProtobufCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.errors.DataException;

/** Decodes the keys or values of a sink. What no schema of Connect describes arrives without one. Not thread-safe. */
final class RecordReader {
    private static final int CACHED_TYPES_MAX = 100_000;

    private final RegistryCalls registry;

    /** An entry goes when the registry's client forgets its schema. */
    private final Map<Codec, Optional<Schema>> translations = new WeakHashMap<>();

    private long cachedTypes;

    RecordReader(RegistryCalls registry) {
        this.registry = registry;
    }

    SchemaAndValue read(String topic, ByteBuffer data, ByteBuffer header) {
        RegisteredSchema registered = registry.find(topic, WireFormat.id(data, header));
        WireFormat.Payload payload = WireFormat.payload(data, header, registered);
        if (cachedTypes > CACHED_TYPES_MAX) {
            translations.clear();
            cachedTypes = 0;
        }
        Schema schema = translations
                .computeIfAbsent(payload.codec(), codec -> translate(registered, codec))
                .orElse(null);
        try {
            return schema != null && registered.parsed() instanceof AvroSchema avro
                    ? AvroValues.read(avro.avro(), schema, payload)
                    : FromJson.of(schema, tree(payload));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Schema> translate(RegisteredSchema registered, Codec codec) {
        SchemaSize size = new SchemaSize();
        try {
            Schema schema = switch (registered.type()) {
                case AVRO -> FromAvro.of(((AvroSchema) registered.parsed()).avro(), size);
                case JSON -> FromJsonSchema.of(((JsonSchema) registered.parsed()).tree(), size);
                case PROTOBUF -> FromProtobuf.of(((ProtobufCodec) codec).descriptor(), size);
            };
            cachedTypes += size.types();
            return Optional.of(schema);
        } catch (Schemaless | DataException e) {
            return Optional.empty();
        }
    }

    /** Through text, so that bytes and NaN are strings whatever the codec is. */
    private static JsonNode tree(WireFormat.Payload payload) throws IOException {
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        try (var out = Json.MAPPER.createGenerator(text)) {
            payload.codec().decode(payload.bytes(), out);
        }
        return Json.MAPPER.readTree(text.toByteArray());
    }
}
