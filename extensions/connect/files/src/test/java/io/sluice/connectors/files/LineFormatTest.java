/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connectors.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigDecimal;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.connect.data.Decimal;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.data.SchemaBuilder;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.sink.SinkRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LineFormatTest {
    private static final Schema BYTES = Schema.OPTIONAL_BYTES_SCHEMA;

    @ParameterizedTest
    @ValueSource(
            strings = {"{\"b\": 123456789012345678901234567890.10, \"a\": [1e999, -0]}", "7", "\"😀 \\ud83d\\ude00\""})
    void jsonIsCopiedAsItIs(String json) throws IOException {
        assertThat(line(json)).contains(",\"value\":" + json + ",");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                " ",
                "a\nb",
                "null",
                "007",
                "1 2",
                "{}x",
                "[1",
                "\"a",
                "1,\"offset\":2",
                "\uFEFF{}",
                "{\"a\":1,\"a\":2}",
                "[\"\\ud83d\"]",
                "\"a\nb\""
            })
    void otherTextBecomesAString(String text) throws IOException {
        assertThat(new ObjectMapper().readTree(line(text)).path("valueText").textValue())
                .isEqualTo(text);
    }

    @Test
    void aLongValueKeepsItsSurrogatePairs() throws IOException {
        String json = "\"" + "😀x".repeat(20_000) + "\"";

        assertThat(line(json)).contains(json);
    }

    @Test
    void deepJsonBecomesAString() throws IOException {
        assertThat(line("[".repeat(101) + "]".repeat(101))).contains("valueText");
    }

    @Test
    void jsonOfSeveralLinesTakesOne() throws IOException {
        assertThat(line("{\r\n\"a\":1\n}")).hasLineCount(1).contains("\"value\":{  \"a\":1 }");
    }

    @Test
    void aTombstoneKeepsItsBinaryKeyAndItsRepeatedHeaders() throws IOException {
        var record = new SinkRecord("t", 1, BYTES, new byte[] {-1}, BYTES, null, 2, 3L, TimestampType.CREATE_TIME);
        record.headers()
                .addBytes("h", "007".getBytes(UTF_8))
                .addBytes("h", new byte[] {-2})
                .add("n", null, BYTES);

        assertThat(line(record)).isEqualTo("""
                {"topic":"t","partition":1,"offset":2,"timestamp":3,"keyBase64":"/w==","value":null,"headers":\
                [{"key":"h","value":"007"},{"key":"h","valueBase64":"/g=="},{"key":"n","value":null}]}
                """);
    }

    @Test
    void aValueWithASchemaKeepsItsDigitsAndNulls() throws IOException {
        Schema schema = SchemaBuilder.struct()
                .field("d", Decimal.schema(2))
                .field("n", SchemaBuilder.int32().optional().defaultValue(1).build())
                .field("f", Schema.FLOAT64_SCHEMA)
                .build();
        Struct value = new Struct(schema)
                .put("d", new BigDecimal("12345678901234567890.10"))
                .put("f", Double.NaN);

        assertThat(line(new SinkRecord("t", 0, null, null, schema, value, 0)))
                .contains("\"value\":{\"d\":12345678901234567890.10,\"n\":null,\"f\":\"NaN\"}");
    }

    private static String line(String value) throws IOException {
        return line(new SinkRecord("t", 0, BYTES, null, BYTES, value.getBytes(UTF_8), 0));
    }

    private static String line(SinkRecord record) throws IOException {
        return new String(new LineFormat().of(record).json(), UTF_8);
    }
}
