/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.connect.data.ConnectSchema;
import org.apache.kafka.connect.data.Date;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.data.Time;
import org.apache.kafka.connect.data.Timestamp;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** What a source writes, a sink gets with the same schema. */
@ParameterizedClass
@ValueSource(strings = {"avro", "json-schema"})
class RoundTripTest {
    @AutoClose
    private final FakeRegistry registry = new FakeRegistry();

    private final Converter converter;
    private final boolean avro;

    RoundTripTest(String format) {
        converter = registry.converter("format", format);
        avro = format.equals("avro");
    }

    @Test
    void everyTypeKeepsItsValueAndItsDefault() {
        Map<Object, Supplier<SchemaBuilder>> samples = new LinkedHashMap<>();
        for (Object value :
                List.of(true, (byte) -128, (short) 300, 7, Long.MIN_VALUE, 0.1f, 1e-300, "ä😀", new byte[] {0, -1})) {
            samples.put(value, () -> SchemaBuilder.type(ConnectSchema.schemaType(value.getClass())));
        }
        samples.put(new BigDecimal("-12345678901234567890.10"), () -> Decimal.builder(2));
        samples.put(new BigDecimal("12E+3"), () -> Decimal.builder(-3));
        samples.put(Date.toLogical(Date.SCHEMA, -3), Date::builder);
        samples.put(Time.toLogical(Time.SCHEMA, 60_000), Time::builder);
        samples.put(Timestamp.toLogical(Timestamp.SCHEMA, 1_700_000_000_123L), Timestamp::builder);
        samples.put(Timestamp.toLogical(Timestamp.SCHEMA, 9_223_372_036_825_200_000L), Timestamp::builder);
        samples.put(Long.MAX_VALUE, () -> SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp"));
        samples.put(
                "sad",
                () -> SchemaBuilder.string().name("mood").version(3).doc("How").parameter("allowed", "sad"));
        samples.put(List.of(1, 2), () -> SchemaBuilder.array(Schema.INT32_SCHEMA));
        samples.put(Map.of("a", 1), () -> SchemaBuilder.map(Schema.STRING_SCHEMA, Schema.INT32_SCHEMA));
        samples.put(Map.of(1, "a"), () -> SchemaBuilder.map(Schema.INT32_SCHEMA, Schema.STRING_SCHEMA));
        List<Object> fields = new ArrayList<>();
        samples.forEach((value, type) -> {
            Collections.addAll(fields, "plain" + fields.size(), type.get().build(), value);
            Collections.addAll(
                    fields, "optional" + fields.size(), type.get().optional().build(), value);
            Collections.addAll(
                    fields,
                    "default" + fields.size(),
                    type.get().defaultValue(value).build(),
                    value);
            Collections.addAll(
                    fields,
                    "null" + fields.size(),
                    type.get().optional().defaultValue(value).build(),
                    null);
        });
        Collections.addAll(fields, "nan", Schema.OPTIONAL_FLOAT64_SCHEMA, Double.NaN);
        Collections.addAll(fields, "low", Schema.FLOAT32_SCHEMA, Float.NEGATIVE_INFINITY);

        assertSurvives(struct("shop.Row", fields.toArray()));

        assertThat(registry.schemas.get(0).text()).contains(avro ? "\"logicalType\":\"decimal\"" : "date-time");
    }

    @Test
    void namesThatAvroForbidsComeBack() {
        Object[] fields = Stream.of("a b", "a_b", "a-b", "1st", "名前", "住所")
                .flatMap(name -> Stream.<Object>of(name, Schema.STRING_SCHEMA, name))
                .toArray();

        assertSurvives(struct("my-shop.2024..string", fields));
    }

    @Test
    void structsMayShareAName() {
        Struct one = struct("Part", "n", Schema.INT32_SCHEMA, 1);
        Struct other = struct("Part", "s", Schema.STRING_SCHEMA, "x");

        assertSurvives(struct("shop.Row", "a", one.schema(), one, "b", one.schema(), one, "c", other.schema(), other));
    }

    @Test
    void aValueNeedNotBeAStruct() {
        assertThat(copy(Schema.INT64_SCHEMA, 5L)).isEqualTo(new SchemaAndValue(Schema.INT64_SCHEMA, 5L));
        assertThat(copy(Schema.BYTES_SCHEMA, ByteBuffer.wrap(new byte[] {9, 2})).value())
                .isEqualTo(new byte[] {9, 2});
        assertThat(copy(null, "text").value()).isEqualTo("text");
    }

    @Test
    void aTombstoneStaysOne() {
        assertThat(copy(SchemaBuilder.string().defaultValue("x").build(), null)).isEqualTo(SchemaAndValue.NULL);
        assertThat(registry.requests).isEmpty();
    }

    @Test
    void aRecursiveValueArrivesWithoutASchema() {
        SchemaBuilder tree = SchemaBuilder.struct();
        tree.field("below", SchemaBuilder.array(tree).build());

        SchemaAndValue read =
                copy(tree, new Struct(tree).put("below", List.of(new Struct(tree).put("below", List.of()))));

        assertThat(read).isEqualTo(new SchemaAndValue(null, Map.of("below", List.of(Map.of("below", List.of())))));
    }

    @Test
    void aNewColumnAndAColumnThatBecomesOptionalAreCompatible() {
        Struct before = struct(null, "a", Schema.FLOAT64_SCHEMA, 1.0, "b", Schema.OPTIONAL_INT32_SCHEMA, 1);
        Struct after = struct(
                null,
                "c",
                Schema.OPTIONAL_STRING_SCHEMA,
                "x",
                "a",
                Schema.OPTIONAL_FLOAT64_SCHEMA,
                1.0,
                "b",
                Schema.OPTIONAL_INT32_SCHEMA,
                1);

        Stream.of(before, after).forEach(row -> converter.fromConnectData("rows", row.schema(), row));

        assertThat(registry.parsed(2)
                        .parsed()
                        .problemsReading(registry.parsed(1).parsed(), false))
                .isEmpty();
    }

    @Test
    void aDocumentWithoutASchemaNeedsJsonSchema() {
        Map<String, Object> document = Map.of("a", List.of(1L, "two", 0.5));

        if (avro) {
            assertThatThrownBy(() -> copy(null, document)).hasMessageContaining("value.converter.format=json-schema");
        } else {
            assertThat(copy(null, document).value()).isEqualTo(document);
        }
    }

    private void assertSurvives(Struct written) {
        Struct read = (Struct) copy(written.schema(), written).value();
        assertThat(read.schema().fields())
                .containsExactlyElementsOf(written.schema().fields());
        assertThat(read).isEqualTo(written);
    }

    private SchemaAndValue copy(Schema schema, Object value) {
        return converter.toConnectData("rows", converter.fromConnectData("rows", schema, value));
    }

    /** @param fields names, schemas and values in turn */
    private static Struct struct(String name, Object... fields) {
        SchemaBuilder schema = SchemaBuilder.struct().name(name);
        for (int i = 0; i < fields.length; i += 3) {
            schema.field((String) fields[i], (Schema) fields[i + 1]);
        }
        Struct struct = new Struct(schema.build());
        schema.fields().forEach(field -> struct.put(field, fields[3 * field.index() + 2]));
        return struct;
    }
}
