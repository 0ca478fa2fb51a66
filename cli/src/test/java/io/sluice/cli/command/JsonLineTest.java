/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonLineTest {
    private static NewRecord read(String line) {
        return JsonLine.read(line.getBytes(UTF_8), unchanged -> {});
    }

    @Test
    void onlyTheValueIsNeeded() {
        NewRecord record = read("{\"value\":\"v\"}\r");

        assertThat(record.value()).isEqualTo("v".getBytes(UTF_8));
        assertThat(record.key()).isNull();
        assertThat(record.partition()).isNull();
        assertThat(record.timestamp()).isNull();
        assertThat(record.headers()).isEmpty();
    }

    @Test
    void aRecordWithoutATimeGetsANewOne() {
        assertThat(read("{\"value\":null,\"timestamp\":-1}").timestamp()).isNull();
        assertThat(read("{\"value\":null,\"timestamp\":0}").timestamp()).isZero();
    }

    @Test
    void theLinesOfAStreamOverHttpAreRead() {
        NewRecord record = read("""
                {"topic":"t","partition":0,"offset":1,"timestamp":2,"keyBase64":"/w==","valueBase64":"/g==",
                 "headers":[{"key":"h","valueBase64":"/Q=="}]}
                """);

        assertThat(record.key()).containsExactly(0xff);
        assertThat(record.value()).containsExactly(0xfe);
        assertThat(record.headers().get(0).value()).containsExactly(0xfd);
        assertThat(read("{\"event\":\"subscribed\",\"positions\":{}}")).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"value\": \"v\" | not valid JSON at column",
                "{\"value\": \"v\"} {} | not valid JSON at column",
                "{\"value\": \"v\", \"value\": \"w\"} | not valid JSON at column",
                "[] | not a JSON object",
                "{\"value\": \"v\", \"valueBase64\": \"\"} | both value and valueBase64",
                "{\"event\": \"problem\", \"detail\": \"d\"} | the problem that ended a stream",
                "{\"partition\": 0, \"records\": []} | a page of records (jq",
                "{\"key\": \"k\"} | no value; a record without one has \"value\": null",
                "{\"valu\": \"v\"} | unknown field \"valu\"; a record has topic, partition, offset, timestamp, key, value, headers",
                "{\"value\": 12345678901234567890} | value must be text in quotes, null, or {\"base64\": \"...\"}",
                "{\"value\": {\"a\": 1}} | value must be text in quotes, null, or {\"base64\": \"...\"}",
                "{\"value\": {\"base64\": \"*\"}} | value is not valid base64",
                "{\"value\": \"\\ud800\"} | value has half of a character",
                "{\"value\": null, \"timestamp\": 12345678901234567890} | timestamp is 12345678901234567890, not a whole number",
                "{\"value\": null, \"timestamp\": \"now\"} | timestamp is \"now\", not a whole number",
                "{\"value\": null, \"partition\": 1.5} | partition is 1.5, not a whole number",
                "{\"value\": null, \"partition\": -1} | partition -1 is negative",
                "{\"value\": null, \"headers\": {}} | headers must be an array",
                "{\"value\": null, \"headers\": [{\"value\": \"v\"}]} | a header must be",
                "{\"value\": null, \"headers\": [{\"key\": \"k\", \"valu\": \"v\"}]} | a header must be",
            })
    void whatIsWrongIsSaid(String line, String message) {
        assertThatThrownBy(() -> read(line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith(message);
    }
}
