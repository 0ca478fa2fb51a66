/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.SchemaType;
import io.sluice.sql.format.Registry;
import io.sluice.sql.format.RowWriter;
import io.sluice.sql.format.TopicText;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.source.Source;
import io.sluice.sql.source.SourceReader;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.sql.type.Values;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value that does not fit its column is read truly or not at all. */
class LossyValuesTest {
    private record OneSchema(RegisteredSchema schema) implements Registry {
        @Override
        public RegisteredSchema register(String subject, SchemaSource source) {
            return schema;
        }

        @Override
        public Optional<RegisteredSchema> find(SchemaId id) {
            return Optional.of(schema);
        }

        @Override
        public Optional<RegisteredSchema> latest(String subject) {
            return Optional.of(schema);
        }
    }

    /** The schema has one field, as the stream has one column. */
    private static Formats formats(String format, String field) {
        SchemaSource source = switch (format) {
            case "AVRO" ->
                new SchemaSource(
                        SchemaType.AVRO,
                        "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"v_0\",\"type\":" + field + "}]}",
                        List.of());
            case "PROTOBUF" ->
                new SchemaSource(
                        SchemaType.PROTOBUF,
                        "package google.protobuf.test; import 'google/protobuf/wrappers.proto';"
                                + " import 'google/protobuf/struct.proto'; message R { "
                                + (field.contains("=") ? field : "optional " + field + " v_0 = 1;")
                                + " }",
                        List.of());
            default -> new SchemaSource(SchemaType.JSON, "{}", List.of());
        };
        RegisteredSchema schema =
                new RegisteredSchema(0, source.type(), source.parse(reference -> null, SchemaLimits.DEFAULTS, true));
        return new Formats(new OneSchema(schema), Limits.DEFAULT);
    }

    private static Source stream(String format, String type) {
        Planning planning = new Planning(Limits.DEFAULT);
        planning.run("CREATE STREAM s (k STRING KEY, v_0 %s) WITH (kafka_topic = 's1', value_format = '%s')"
                .formatted(type, format));
        return planning.catalog().source(Name.unquoted("s"));
    }

    private static SqlType column(Source source) {
        return source.valueLayout().fields().get(0).type();
    }

    private static String read(String format, String field, String type, byte[] data) {
        Source source = stream(format, type);
        SourceReader reader = new SourceReader(source, formats(format, field), column -> true);
        try {
            Object[] row = reader.value(data);
            return Values.text(row[row.length - 1], column(source));
        } catch (RowException unreadable) {
            return "error";
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            INT | -2147483648 | -2147483648
            INT | 2147483648 | error
            INT | 3e9 | error
            INT | 2.0 | 2
            INT | -2.5 | error
            INT | 1e-999999999 | error
            INT | 1e-99999999999 | error
            BIGINT | 9223372036854775807 | 9223372036854775807
            BIGINT | 9223372036854775808 | error
            TIMESTAMP | 18446744073709551617 | error
            DATE | 1.5 | error
            ARRAY<INT> | [1.5, 2] | error
            DOUBLE | 1e999 | error
            DOUBLE | "7d" | error
            DOUBLE | "-Infinity" | -Infinity
            STRING | [1,2] | [1, 2]
            STRING | ["a, b",["c"]] | ["a, b", ["c"]]
            MAP<STRING, INT> | [{"key":"a","value":1}] | {a=1}
            MAP<STRING, INT> | [{"a":1}] | error
            """)
    void json(String type, String value, String expected) {
        String record = "{\"v_0\":" + value + "}";

        assertThat(read("JSON", null, type, record.getBytes(ISO_8859_1))).isEqualTo(expected);
        assertThat(read("JSON_SR", null, type, ("\0".repeat(5) + record).getBytes(ISO_8859_1)))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO | {"type":"int","logicalType":"date"} | TIMESTAMP | 02 | 1970-01-02T00:00:00.000
            AVRO | {"type":"long","logicalType":"timestamp-millis"} | DATE | 02 | error
            AVRO | {"type":"long","logicalType":"time-micros"} | TIMESTAMP | 02 | error
            AVRO | {"type":"long","connect.name":"io.debezium.time.MicroTimestamp"} | TIMESTAMP | d00f | 1970-01-01T00:00:00.001
            AVRO | "long" | TIMESTAMP | d00f | 1970-01-01T00:00:01.000
            AVRO | "float" | DECIMAL(12, 10) | cdcccc3d | 0.1000000000
            AVRO | "double" | DECIMAL(2, 1) | 343333333333d33f | 0.3
            AVRO | "double" | DECIMAL(2, 1) | 000000000000d03f | error
            AVRO | "float" | DECIMAL(2, 1) | 0000803e | error
            PROTOBUF | double | DECIMAL(2, 1) | 0009000000000000d03f | error
            PROTOBUF | uint64 | BIGINT | 0008ffffffffffffffffff01 | error
            PROTOBUF | uint64 | INT | 0008ffffffffffffffffff01 | error
            PROTOBUF | uint64 | DECIMAL(20, 0) | 0008ffffffffffffffffff01 | 18446744073709551615
            PROTOBUF | fixed64 | STRING | 0009ffffffffffffffff | 18446744073709551615
            PROTOBUF | UInt64Value | STRING | 000a0b08ffffffffffffffffff01 | 18446744073709551615
            PROTOBUF | FloatValue | STRING | 000a050dcdcccc3d | 0.1
            PROTOBUF | string | STRING | 000a01e4 | error
            PROTOBUF | oneof v { int32 n = 1; } | INT | 000801 | error
            PROTOBUF | Struct | STRING | 000a090a070a016112022001 | {"a":true}
            PROTOBUF | Struct | STRING | 000a020a07 | error
            PROTOBUF_NOSR | | INT | 088080808008 | error
            PROTOBUF_NOSR | | INT | 08ffffffffffffffffff01 | -1
            PROTOBUF_NOSR | | BOOLEAN | 0802 | error
            DELIMITED | | STRING | e4 | error
            KAFKA | | INT | 0000000000000001 | error
            KAFKA | | STRING | e4 | error
            KAFKA | | STRING | efbfbd | \uFFFD
            """)
    void bytes(String format, String field, String type, String hex, String expected) {
        byte[] data = HexFormat.of().parseHex((field == null ? "" : "0000000000") + hex);

        assertThat(read(format, field, type, data)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO | {"type":"fixed","name":"F","size":3,"logicalType":"decimal","precision":4,"scale":1} | DECIMAL(4, 1) | -0.2 | fffffe
            AVRO | {"type":"fixed","name":"F","size":3,"logicalType":"decimal","precision":4,"scale":1} | DECIMAL(4, 1) | 12.8 | 000080
            PROTOBUF | sint32 | INT | -2147483648 | 0008ffffffff0f
            PROTOBUF | sint64 | BIGINT | -2 | 000803
            PROTOBUF | sfixed32 | INT | -2 | 000dfeffffff
            PROTOBUF | fixed32 | BIGINT | 4294967294 | 000dfeffffff
            """)
    void aNumberKeepsItsSign(String format, String field, String type, String value, String hex) {
        Source source = stream(format, type);
        RowWriter writer = formats(format, field).of(source.value().format()).writer(source.valueLayout());

        byte[] data = writer.write(new Object[] {TopicText.parse(value, column(source))}, 0);

        assertThat(HexFormat.of().formatHex(data)).isEqualTo("0000000000" + hex);
        assertThat(read(format, field, type, data)).isEqualTo(value);
    }

    @Test
    void aRepeatedFieldCannotHoldNull() {
        Source source = stream("PROTOBUF", "ARRAY<INT>");
        RowWriter writer = formats("PROTOBUF", "repeated int32 v_0 = 1;")
                .of(source.value().format())
                .writer(source.valueLayout());

        assertThatThrownBy(() -> writer.write(new Object[] {Arrays.asList(null, 7)}, 0))
                .hasMessageContaining("cannot hold null");
    }

    @Test
    void aKeyThatIsNotUtf8CannotBeRead() {
        SourceReader reader = new SourceReader(stream("JSON", "INT"), formats("JSON", null), column -> true);

        assertThatThrownBy(() -> reader.key(new byte[] {-1})).hasMessageContaining("is not UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            AVRO | "float" | DOUBLE | 1e39 | does not fit
            AVRO | {"type":"long","logicalType":"timestamp-micros"} | DATE | 1 | cannot be written as TIMESTAMP
            AVRO | {"type":"long","logicalType":"timestamp-micros"} | TIMESTAMP | 9223372036854776 | does not fit
            AVRO | {"type":"fixed","name":"F","size":2} | BYTES | AQ== | needs 2 bytes
            PROTOBUF | float | DOUBLE | 1e39 | does not fit
            PROTOBUF | uint32 | BIGINT | -1 | does not fit
            PROTOBUF | uint64 | BIGINT | -1 | does not fit
            PROTOBUF | fixed64 | BIGINT | -1 | does not fit
            PROTOBUF | Struct | STRING | [] | must be an object
            PROTOBUF | Value | STRING | `` | is no JSON
            """)
    void aValueIsNotWrittenAsAnother(String format, String field, String type, String value, String cause) {
        Source source = stream(format, type);
        RowWriter writer = formats(format, field).of(source.value().format()).writer(source.valueLayout());
        Object[] row = {TopicText.parse(value, column(source))};

        assertThatThrownBy(() -> writer.write(row, 0)).hasMessageContaining(cause);
    }
}
