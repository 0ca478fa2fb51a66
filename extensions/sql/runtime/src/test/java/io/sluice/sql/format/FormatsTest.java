/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.sql.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaLimits;
import io.sluice.schemas.lookup.RegisteredSchema;
import io.sluice.schemas.lookup.SchemaId;
import io.sluice.schemas.lookup.SchemaSource;
import io.sluice.schemas.lookup.WireFormat;
import io.sluice.sql.Limits;
import io.sluice.sql.format.all.Formats;
import io.sluice.sql.type.Field;
import io.sluice.sql.type.RowException;
import io.sluice.sql.type.SqlType;
import io.sluice.testing.Seed;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What every format does with random rows, and with damaged records. */
class FormatsTest {
    private static final int ROUNDS = Integer.getInteger("sluice.sql.layouts", 60);

    private final RandomRows random = new RandomRows(new Random(Seed.get()));
    private final List<RegisteredSchema> schemas = new ArrayList<>();
    private final Formats formats = new Formats(
            new Registry() {
                @Override
                public RegisteredSchema register(String subject, SchemaSource source) {
                    schemas.add(new RegisteredSchema(
                            schemas.size(),
                            source.type(),
                            source.parse(reference -> null, SchemaLimits.DEFAULTS, true)));
                    return latest(subject).orElseThrow();
                }

                @Override
                public Optional<RegisteredSchema> find(SchemaId id) {
                    return schemas.stream()
                            .filter(schema -> id.equals(new SchemaId.Numeric(schema.id())))
                            .findFirst();
                }

                @Override
                public Optional<RegisteredSchema> latest(String subject) {
                    return Optional.of(schemas.get(schemas.size() - 1));
                }
            },
            Limits.DEFAULT);

    private Layout layout(Format format) {
        return new Layout(
                "S",
                "s",
                false,
                new Encoding(format, false, Map.of()),
                random.columns(format == Format.DELIMITED ? 0 : 2));
    }

    private static BitSet all(Layout layout) {
        BitSet all = new BitSet();
        all.set(0, layout.fields().size());
        return all;
    }

    private Object[] row(Layout layout) {
        return random.row(layout.fields(), layout.encoding().format().canUnwrap());
    }

    @ParameterizedTest
    @EnumSource(
            names = {"KAFKA", "NONE"},
            mode = EnumSource.Mode.EXCLUDE)
    void aRowIsReadAsItWasWrittenAlsoIfOtherColumnsAreSkipped(Format format) {
        for (int i = 0; i < ROUNDS; i++) {
            Layout layout = layout(format);
            Object[] row = row(layout);
            byte[] data = formats.of(format).writer(layout).write(row, 0);
            Object[] whole = new Object[row.length];
            Object[] last = new Object[row.length];

            formats.of(format).reader(layout, all(layout)).read(data, whole, 0);
            formats.of(format)
                    .reader(layout, BitSet.valueOf(new long[] {1L << (row.length - 1)}))
                    .read(data, last, 0);

            assertThat(whole).as("%s", layout).isEqualTo(row);
            assertThat(last[row.length - 1]).isEqualTo(row[row.length - 1]);
        }
    }

    /** The registry's codecs are separate code, which real clients have checked. */
    @ParameterizedTest
    @EnumSource(names = {"AVRO", "PROTOBUF", "JSON_SR"})
    void theRegistryAcceptsARecordAndItsSchemaGivesTheColumns(Format format) throws IOException {
        for (int i = 0; i < ROUNDS; i++) {
            Layout layout = layout(format);
            Object[] row = row(layout);
            ByteBuffer data = ByteBuffer.wrap(formats.of(format).writer(layout).write(row, 0));
            RegisteredSchema schema = schemas.get(schemas.size() - 1);

            WireFormat.Payload payload = WireFormat.strictPayload(data, null, schema);
            payload.codec().validate(payload.bytes());
            StringWriter json = new StringWriter();
            try (JsonGenerator out = Json.MAPPER.createGenerator(json)) {
                payload.codec().decode(payload.bytes(), out);
            }
            Object[] again = new Object[row.length];
            formats.of(format)
                    .reader(layout, all(layout))
                    .read(WireFormat.encode(schema, Json.MAPPER.readTree(json.toString())), again, 0);

            assertThat(again).as("%s", layout).isEqualTo(row);
            assertThat(formats.of(format).infer(new Layout("S", "s", false, layout.encoding(), List.of())))
                    .contains(layout.fields());
        }
    }

    @ParameterizedTest
    @EnumSource(
            names = {"KAFKA", "NONE"},
            mode = EnumSource.Mode.EXCLUDE)
    void aDamagedRecordCostsOnlyItsRow(Format format) {
        int refused = 0;
        for (int i = 0; i < ROUNDS; i++) {
            Layout layout = layout(format);
            byte[] data = formats.of(format).writer(layout).write(row(layout), 0);
            RowReader reader = formats.of(format).reader(layout, all(layout));

            for (int j = 0; j < 100; j++) {
                try {
                    reader.read(random.damage(data), new Object[layout.fields().size()], 0);
                } catch (RowException unreadable) {
                    refused++;
                }
            }
        }

        assertThat(refused).isGreaterThan(ROUNDS);
    }

    @Test
    void anAvroValueHasTheNameThatGeneratedClassesExpect() {
        formats.of(Format.AVRO).register(layout(Format.AVRO), true);

        assertThat(schemas.get(0).parsed().codec(List.of()).name())
                .contains("io.confluent.ksql.avro_schemas.KsqlDataSourceSchema");
    }

    @ParameterizedTest
    @EnumSource(names = {"JSON", "DELIMITED", "AVRO", "PROTOBUF_NOSR"})
    void aRowAboveTheLimitIsNotWritten(Format format) {
        Layout layout = new Layout(
                "S", "s", false, new Encoding(format, false, Map.of()), List.of(Field.of("A", SqlType.STRING)));
        RowWriter writer = formats.of(format).writer(layout);
        int most = Limits.DEFAULT.get(Limits.Limit.ROW_BYTES);
        int fitting = most - (writer.write(new Object[] {"x".repeat(100_000)}, 0).length - 100_000);

        assertThat(writer.write(new Object[] {"x".repeat(fitting)}, 0)).hasSize(most);
        assertThatThrownBy(() -> writer.write(new Object[] {"x".repeat(fitting + 1)}, 0))
                .hasMessageContaining("sluice.sql.row.bytes.max");
    }
}
