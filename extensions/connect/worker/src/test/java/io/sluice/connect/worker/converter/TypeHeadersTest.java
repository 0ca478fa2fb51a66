/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.json.JsonConverter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TypeHeadersTest {
    @Test
    void aZeroKeepsItsSign() {
        Schema row = SchemaBuilder.struct()
                .name("shop.public.stock.Value")
                .field("id", Schema.INT32_SCHEMA)
                .field("floats", SchemaBuilder.array(Schema.FLOAT32_SCHEMA));
        var converter = TypeHeaders.around(
                new JsonConverter(), "value.converter", Map.of("value.converter.schemas.enable", "false"));
        converter.configure(Map.of("schemas.enable", "false"), false);
        var headers = new RecordHeaders();
        Struct value = new Struct(row).put("id", 1).put("floats", List.of(0f, -0f));

        byte[] written = converter.fromConnectData("t", headers, row, value);

        assertThat(converter.toConnectData("t", headers, written).value())
                .isEqualTo(Map.of("id", 1L, "floats", List.of(0.0, -0.0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"18446744073709551615", "-9223372036854775809", "1.123456789012345678", "1E+400", "1E-400"})
    void aNumberKeepsAllItsDigits(String number) {
        assertThat(read(true, "{\"n\":[" + number + "]}")).isEqualTo(Map.of("n", List.of(new BigDecimal(number))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "null",
                "7",
                "1.50",
                "2e3",
                "{\"z\":[true,null,\"x\",{}],\"a\":-9223372036854775808,\"m\":0.1}"
            })
    void anythingElseIsReadAsByKafkasConverter(String json) {
        assertThat(read(true, json)).isEqualTo(read(false, json));
        assertThat(String.valueOf(read(true, json))).isEqualTo(String.valueOf(read(false, json)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[1,", "{\"a\":}", "text", "1e99999999999"})
    void damagedJsonIsAnErrorOfItsRecord(String json) {
        assertThatExceptionOfType(DataException.class).isThrownBy(() -> read(true, json));
    }

    private static Object read(boolean exact, String json) {
        var kafkas = new JsonConverter();
        kafkas.configure(Map.of("schemas.enable", "false"), false);
        var converter = exact
                ? TypeHeaders.around(kafkas, "value.converter", Map.of("value.converter.schemas.enable", "false"))
                : kafkas;
        return converter
                .toConnectData("t", new RecordHeaders(), json.getBytes(UTF_8))
                .value();
    }

    @ParameterizedTest
    @ValueSource(strings = {"before", "after"})
    void onlyTheFieldsThatASinkCouldMisreadGetAHeader(String part) {
        Schema micros =
                SchemaBuilder.int64().name("io.debezium.time.MicroTimestamp").optional();
        Schema row = SchemaBuilder.struct()
                .field("recent", micros)
                .field("early", micros)
                .field("absent", micros)
                .field("coarse", SchemaBuilder.int64().name("io.debezium.time.Timestamp"));
        Schema envelope =
                SchemaBuilder.struct().name("shop.public.stock.Envelope").field(part, row);
        Struct fields = new Struct(row)
                .put("recent", 1_700_000_000_000_000L)
                .put("early", 1L)
                .put("coarse", 1L);
        Struct value = new Struct(envelope).put(part, fields);
        var json = new JsonConverter();
        json.configure(Map.of("schemas.enable", "false"), false);
        var headers = new RecordHeaders();

        byte[] written = TypeHeaders.around(json, "value.converter", Map.of("value.converter.schemas.enable", "false"))
                .fromConnectData("t", headers, envelope, value);

        assertThat(written).isEqualTo(json.fromConnectData("t", envelope, value));
        assertThat(headers.toArray())
                .extracting(Header::key)
                .containsExactly("sluice.micros.early", "sluice.millis.coarse");
    }
}
