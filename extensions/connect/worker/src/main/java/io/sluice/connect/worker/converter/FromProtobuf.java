/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;

/** Translates one Protobuf message for Connect, in the form that its codec gives it. */
final class FromProtobuf {
    private final SchemaSize size;

    private FromProtobuf(SchemaSize size) {
        this.size = size;
    }

    static Schema of(Descriptor message, SchemaSize size) {
        return new FromProtobuf(size).message(message, 1).build();
    }

    /** Connect's own times end at milliseconds, and its decimals have one scale, so most of these stay text. */
    private SchemaBuilder message(Descriptor message, int depth) {
        return switch (message.getFile().getName()) {
            case "google/protobuf/wrappers.proto" -> value(message.getField(0), depth);
            case "google/protobuf/timestamp.proto" -> SchemaBuilder.string().name("io.debezium.time.ZonedTimestamp");
            case "google/type/timeofday.proto" -> SchemaBuilder.string().name("io.debezium.time.IsoTime");
            case "google/type/date.proto" -> Date.builder();
            case "google/protobuf/duration.proto",
                    "google/type/decimal.proto",
                    "confluent/type/decimal.proto",
                    "confluent/types/decimal.proto" -> SchemaBuilder.string();
            default -> {
                SchemaBuilder struct = SchemaBuilder.struct().name(message.getFullName());
                message.getFields().forEach(field -> struct.field(field.getName(), field(field, depth)));
                yield struct;
            }
        };
    }

    private Schema field(FieldDescriptor field, int depth) {
        if (field.isMapField()) {
            Descriptor entry = field.getMessageType();
            return SchemaBuilder.map(
                            value(entry.getField(0), depth).build(),
                            value(entry.getField(1), depth).build())
                    .optional()
                    .build();
        }
        SchemaBuilder value = value(field, depth);
        SchemaBuilder schema = field.isRepeated() ? SchemaBuilder.array(value.build()) : value;
        return field.isRequired() ? schema.build() : schema.optional().build();
    }

    private SchemaBuilder value(FieldDescriptor field, int depth) {
        size.addType(depth);
        return switch (field.getType()) {
            case BOOL -> SchemaBuilder.bool();
            case INT32, SINT32, SFIXED32 -> SchemaBuilder.int32();
            case INT64, SINT64, SFIXED64, UINT32, FIXED32 -> SchemaBuilder.int64();
            case UINT64, FIXED64 -> Decimal.builder(0).parameter(Attributes.PRECISION, "20");
            case FLOAT -> SchemaBuilder.float32();
            case DOUBLE -> SchemaBuilder.float64();
            case STRING, ENUM -> SchemaBuilder.string();
            case BYTES -> SchemaBuilder.bytes();
            case MESSAGE, GROUP -> message(field.getMessageType(), depth + 1);
        };
    }
}
