/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format.all;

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
}
