/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.cluster.produce.ProducerRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordBodiesTest {
    private static List<ProducerRecord> parse(String body, Encoding encoding) {
        return RecordBodies.parse(body.getBytes(UTF_8), false, new BodyForm(false, encoding, encoding));
    }

    private static String text(byte[] bytes) {
        return bytes == null ? null : new String(bytes, UTF_8);
    }

    @Test
    void aRecordWithAllItCanHave() {
        ProducerRecord record = parse("""
                        [{"key": "k\\u00e4", "value": "v", "partition": 2, "timestamp": 17,
                          "headers": [{"key": "a", "value": "1"}, {"key": "b", "valueBase64": "/w=="}, {"key": "c"}]}]
                        """, Encoding.UTF8).get(0);

        assertThat(text(record.key())).isEqualTo("kä");
        assertThat(text(record.value())).isEqualTo("v");
        assertThat(record.partition()).isEqualTo(2);
        assertThat(record.timestampMs()).isEqualTo(17);
        assertThat(record.headers()).extracting(header -> header.key()).containsExactly("a", "b", "c");
        assertThat(record.headers().get(1).value().get(0)).isEqualTo((byte) 0xff);
        assertThat(record.headers().get(2).value()).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[{}]",
                "[{\"key\": null, \"value\": null, \"headers\": null, \"partition\": null}]",
                "{\"records\": [{}]}"
            })
    void whatIsLeftOutIsNotThere(String body) {
        ProducerRecord record = parse(body, Encoding.UTF8).get(0);

        assertThat(record.key()).isNull();
        assertThat(record.value()).isNull();
        assertThat(record.partition()).isEqualTo(ProducerRecord.ANY_PARTITION);
        assertThat(record.timestampMs()).isEqualTo(ProducerRecord.NOW);
        assertThat(record.headers()).isEmpty();
    }

    @Test
    void keysAndValuesAreEncodedAsIsSaid() {
        assertThat(parse("[{\"value\": \"AP8=\"}]", Encoding.BASE64).get(0).value())
                .containsExactly(0, 0xff);
        assertThat(text(parse("[{\"value\": {\"a\": [1, null]}}]", Encoding.JSON)
                        .get(0)
                        .value()))
                .isEqualTo("{\"a\": [1, null]}");
        assertThat(text(parse("[{\"value\": \"x\"}]", Encoding.JSON).get(0).value()))
                .isEqualTo("\"x\"");
        assertThat(parse("[{\"keyBase64\": \"/w==\", \"valueBase64\": \"/g==\"}]", Encoding.UTF8)
                        .get(0))
                .satisfies(record -> assertThat(record.key()).containsExactly(0xff))
                .satisfies(record -> assertThat(record.value()).containsExactly(0xfe));
    }

    @Test
    void jsonIsWrittenAsItStandsToTheLastDigit() {
        String value =
                "{\"big\": 12345678901234567890.1234567890, \"e\": 1e5, \"s\": \"\\ud83d\\ude00 \\/ ż\", \"twice\": 1, \"twice\": 2}";

        List<ProducerRecord> one =
                parse("{\"records\": [{\"value\": " + value + " , \"key\":1.10}, {\"value\": null}]}", Encoding.JSON);
        List<ProducerRecord> lines = RecordBodies.parse(
                ("{\"key\":\"a\"}\n{\"value\":" + value + "}\n").getBytes(UTF_8),
                true,
                new BodyForm(false, Encoding.JSON, Encoding.JSON));

        assertThat(text(one.get(0).value())).isEqualTo(value);
        assertThat(text(one.get(0).key())).isEqualTo("1.10");
        assertThat(one.get(1).value()).isNull();
        assertThat(text(lines.get(0).key())).isEqualTo("\"a\"");
        assertThat(text(lines.get(1).value())).isEqualTo(value);
    }

    @Test
    void aWholeNumberMayHaveAPoint() {
        ProducerRecord record = parse("[{\"partition\": 2.0, \"timestamp\": 1795242000000.0}]", Encoding.UTF8)
                .get(0);

        assertThat(record.partition()).isEqualTo(2);
        assertThat(record.timestampMs()).isEqualTo(1795242000000L);
    }

    @Test
    void aCharacterOfTwoHalvesIsWhole() {
        assertThat(text(parse("[{\"value\": \"\\ud83d\\ude00\"}]", Encoding.UTF8)
                        .get(0)
                        .value()))
                .isEqualTo("\ud83d\ude00");
    }

    @Test
    void oneRecordALine() {
        List<ProducerRecord> records = RecordBodies.parse(
                "{\"value\": \"a\"}\n\n{\"value\": \"b\"}\r\n{\"value\": \"c\"}".getBytes(UTF_8),
                true,
                new BodyForm(false, Encoding.UTF8, Encoding.UTF8));

        assertThat(records).extracting(record -> text(record.value())).containsExactly("a", "b", "c");
    }

    @Test
    void itemsMayBeValuesAlone() {
        // Given JSON in every form, with a number of twenty digits and a tombstone
        String lines = "{\"a\": 12345678901234567890}\r\n[1, 2]\n\"text\"\n\n17 \nnull\n1.50";
        String texts = "[\"a\", \"b\"]";

        // When
        List<ProducerRecord> json =
                RecordBodies.parse(lines.getBytes(UTF_8), true, new BodyForm(true, Encoding.UTF8, Encoding.JSON));
        List<ProducerRecord> text =
                RecordBodies.parse(texts.getBytes(UTF_8), false, new BodyForm(true, Encoding.UTF8, Encoding.UTF8));

        // Then
        assertThat(json)
                .extracting(record -> text(record.value()))
                .containsExactly("{\"a\": 12345678901234567890}", "[1, 2]", "\"text\"", "17", null, "1.50");
        assertThat(json).allSatisfy(record -> assertThat(record.key()).isNull());
        assertThat(text).extracting(record -> text(record.value())).containsExactly("a", "b");
    }

    @Test
    void headersMayBeAnObject() {
        assertThat(parse("[{\"headers\": {\"a\": \"1\", \"b\": null}}]", Encoding.UTF8)
                        .get(0)
                        .headers())
                .extracting(
                        header -> header.key() + "=" + (header.value() == null ? null : UTF_8.decode(header.value())))
                .containsExactly("a=1", "b=null");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '\'',
            value = {
                "[] | The body has no record.",
                "'' | The body must be an array of records",
                "17 | The body must be an array of records",
                "{\"record\": []} | The body must be an array of records",
                "{\"records\": [], \"more\": 1} | The body must be an array of records",
                "[{}] [] | The body must be an array of records",
                "[{}, 17] | Record 1 of the body, counted from 0, must be an object.",
                "[{\"valu\": 1}] | Record 0 of the body, counted from 0, has a member \"valu\"; only key, value, headers, partition and timestamp are known.",
                "[{\"value\": 1}] | Record 0 of the body, counted from 0, has a value that is not text; to write any JSON, add ?value=json to the URL.",
                "[{}, {\"partition\": -1}] | Record 1 of the body, counted from 0, has a partition that is no whole number from 0 on.",
                "[{\"partition\": 1.5}] | Record 0 of the body, counted from 0, has a partition that is no whole number",
                "[{\"partition\": 99999999999}] | Record 0 of the body, counted from 0, has a partition that is no whole number",
                "[{\"timestamp\": \"now\"}] | Record 0 of the body, counted from 0, has a timestamp that is no whole number",
                "[{\"keyBase64\": \"*\"}] | Record 0 of the body, counted from 0, has a keyBase64 that is no base64.",
                "[{\"key\": \"a\", \"keyBase64\": \"\"}] | Record 0 of the body, counted from 0, has both key and keyBase64.",
                "[{\"headers\": 7}] | Record 0 of the body, counted from 0, has headers that are neither an array nor an object.",
                "[{\"headers\": [7]}] | Record 0 of the body, counted from 0, has a header that is no object with a text key.",
                "[{\"headers\": {\"a\": 1}}] | Record 0 of the body, counted from 0, has a header \"a\" whose value is no text.",
                "[{\"value\": \"a\\ud800b\"}] | Record 0 of the body, counted from 0, has a value with half of a character (an unpaired surrogate), which is no UTF-8.",
                "[{\"headers\": [{\"key\": \"\\ude00\"}]}] | Record 0 of the body, counted from 0, has a header with half of a character",
                "[{\"headers\": [{\"key\": \"a\", \"value\": \"\\ud83d\"}]}] | Record 0 of the body, counted from 0, has a value with half of a character",
                "[{}, {\"value\": \"a\", \"value\": \"b\"}] | Record 1 of the body, counted from 0, has more than one value.",
                "[{}, {\"headers\": {\"a\": \"1\", \"a\": \"2\"}}] | Record 1 of the body, counted from 0, has \"a\" twice in one object (line 1, column ",
                "[{\"headers\": [{\"key\": \"a\", \"key\": \"b\"}]}] | Record 0 of the body, counted from 0, has \"key\" twice in one object (line 1, column ",
                "[{\"headers\": [{\"key\": \"a\", \"valu\": \"1\"}]}] | Record 0 of the body, counted from 0, has a header with a member \"valu\"; only key, value and valueBase64 are known.",
                "[{\"value\": NaN}] | Record 0 of the body, counted from 0, is not valid JSON: Non-standard token 'NaN' (line 1, column ",
                "/* mine */ [{}] | Record 0 of the body, counted from 0, is not valid JSON: Unexpected character ('/' (code 47)): maybe a (non-standard) comment? (line 1, column 1).",
                "[{}, {\"value\": tru}] | Record 1 of the body, counted from 0, is not valid JSON: Unrecognized token",
                "[{}, {\"value\": | Record 1 of the body, counted from 0, is not valid JSON: Unexpected end-of-input",
                "[{} | Record 1 of the body, counted from 0, is not valid JSON: Unexpected end-of-input: expected close marker for Array (line 1, column 4).",
            })
    void whatIsWrongIsSaidInOneSentence(String body, String beginning) {
        assertThatThrownBy(() -> parse(body, Encoding.UTF8)).hasMessageStartingWith(beginning);
    }
}
