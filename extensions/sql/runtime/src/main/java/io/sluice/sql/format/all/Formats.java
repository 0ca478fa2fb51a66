/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.all;

import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.client.RegistryClientException;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.WireFormat;
import io.sluice.sql.Limits;
import io.sluice.sql.format.Format;
import io.sluice.sql.format.Registry;
import io.sluice.sql.format.RowFormat;
import io.sluice.sql.format.avro.AvroMapping;
import io.sluice.sql.format.json.JsonFormat;
import io.sluice.sql.format.json.JsonSchemaMapping;
import io.sluice.sql.format.plain.DelimitedFormat;
import io.sluice.sql.format.plain.KafkaFormat;
import io.sluice.sql.format.plain.NoFormat;
import io.sluice.sql.format.protobuf.PlainProtobufFormat;
import io.sluice.sql.format.protobuf.ProtobufMapping;
import io.sluice.sql.format.schema.RegistryFormat;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds the reader and writer of a format. Thread-safe. */
public final class Formats {
    private final Registry registry;
    private final Limits limits;

    public Formats(Registry registry, Limits limits) {
        this.registry = registry;
        this.limits = limits;
    }

    public RowFormat of(Format format) {
        return switch (format) {
            case JSON -> new JsonFormat(limits);
            case JSON_SR -> new RegistryFormat(registry, new JsonSchemaMapping(limits));
            case AVRO -> new RegistryFormat(registry, new AvroMapping(limits));
            case PROTOBUF -> new RegistryFormat(registry, new ProtobufMapping(limits));
            case PROTOBUF_NOSR -> new PlainProtobufFormat(limits);
            case DELIMITED -> new DelimitedFormat(limits);
            case KAFKA -> new KafkaFormat();
            case NONE -> new NoFormat();
        };
    }

    /** As JSON, if the data begins with the id of a known schema and fits it. */
    public Optional<String> decode(String topic, byte[] data) {
        ByteBuffer buffer = ByteBuffer.wrap(data);
        StringWriter text = new StringWriter();
        try (JsonGenerator json = Json.MAPPER.createGenerator(text)) {
            Optional<RegisteredSchema> schema = registry.findFor(topic, WireFormat.id(buffer, null));
            if (schema.isEmpty()) {
                return Optional.empty();
            }
            WireFormat.Payload payload = WireFormat.payload(buffer, null, schema.get());
            payload.codec().decode(payload.bytes(), json);
        } catch (SchemaException | IOException other) {
            return Optional.empty();
        } catch (RegistryClientException e) {
            if (e.code() == RegistryClientException.FOREIGN_ID) {
                return Optional.empty();
            }
            throw e;
        }
        return Optional.of(text.toString());
    }
}
