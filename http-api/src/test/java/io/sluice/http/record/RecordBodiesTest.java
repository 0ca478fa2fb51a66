/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.http.encoding.Encoding;
import io.sluice.node.produce.ProducerRecord;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RecordBodiesTest {
    private static final int PARTITIONS = 3;
    private static final long LINES_BEFORE = 10;

    private static List<ProducerRecord> lines(String lines) {
        return RecordBodies.lines(
                lines.getBytes(UTF_8),
                LINES_BEFORE,
                new BodyForm(false, Encoding.UTF8, Encoding.UTF8, SchemaEncoder.NONE),
                PARTITIONS);
    }

    private static List<ProducerRecord> parse(String body, Encoding encoding) {
        return RecordBodies.parse(
                body.getBytes(UTF_8), false, new BodyForm(false, encoding, encoding, SchemaEncoder.NONE), PARTITIONS);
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
                new BodyForm(false, Encoding.JSON, Encoding.JSON, SchemaEncoder.NONE),
                PARTITIONS);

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
        List<ProducerRecord> records = lines("{\"value\": \"a\"}\n\n{\"value\": \"b\"}\r\n{\"value\": \"c\"}");

        assertThat(records).extracting(record -> text(record.value())).containsExactly("a", "b", "c");
    }

    @Test
    void itemsMayBeValuesAlone() {
        // Given JSON in every form, with a number of twenty digits and a tombstone
        String lines = "{\"a\": 12345678901234567890}\r\n[1, 2]\n\"text\"\n\n17 \nnull\n1.50";
        String texts = "[\"a\", \"b\"]";

        // When
        List<ProducerRecord> json = RecordBodies.parse(
                lines.getBytes(UTF_8),
                true,
                new BodyForm(true, Encoding.UTF8, Encoding.JSON, SchemaEncoder.NONE),
                PARTITIONS);
        List<ProducerRecord> text = RecordBodies.parse(
                texts.getBytes(UTF_8),
                false,
                new BodyForm(true, Encoding.UTF8, Encoding.UTF8, SchemaEncoder.NONE),
                PARTITIONS);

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
                "'' | The body must be a record, an array of records",
                "17 | The body must be a record, an array of records",
                "{} | The body must be a record, an array of records",
                "{\"record\": []} | Invalid record 0: the member \"record\" is unknown",
                "{\"records\": 1} | Invalid record 0: records must be an array.",
                "{\"records\": [], \"more\": 1} | The body has the unknown member \"more\" beside records.",
                "{\"records\": [{}], \"partition\": 3} | Invalid record 0: the topic has no partition 3",
                "[{}] [] | The body has more than one JSON value: for one record a line, send",
                "[{}, 17] | Invalid record 1: it must be a JSON object.",
                "[{\"valu\": 1}] | Invalid record 0: the member \"valu\" is unknown; a record has key, value, headers, partition and timestamp.",
                "[{\"value\": 1}] | Invalid record 0: value must be a string; to write any JSON, add ?value=json to the URL.",
                "[{\"value\": {\"base64\": \"\", \"more\": 1}}] | Invalid record 0: value must be a string",
                "[{}, {\"partition\": -1}] | Invalid record 1: partition must be a whole number, at least 0.",
                "[{\"partition\": 1.5}] | Invalid record 0: partition must be a whole number",
                "[{\"partition\": 99999999999}] | Invalid record 0: the topic has no partition 99999999999",
                "[{\"timestamp\": \"now\"}] | Invalid record 0: timestamp must be a whole number",
                "[{\"keyBase64\": \"*\"}] | Invalid record 0: keyBase64 must be a string in base64.",
                "[{\"key\": {\"base64\": \"*\"}}] | Invalid record 0: key.base64 must be a string in base64.",
                "[{\"key\": \"a\", \"keyBase64\": \"\"}] | Invalid record 0: it has both key and keyBase64.",
                "[{\"headers\": 7}] | Invalid record 0: headers must be an array or an object.",
                "[{\"headers\": [7]}] | Invalid record 0: a header must be an object with a string key.",
                "[{\"headers\": {\"a\": 1}}] | Invalid record 0: the value of the header \"a\" must be a string.",
                "[{\"value\": \"a\\ud800b\"}] | Invalid record 0: value contains half of a character (an unpaired surrogate).",
                "[{\"headers\": [{\"key\": \"\\ude00\"}]}] | Invalid record 0: the name of a header contains half of a character",
                "[{\"headers\": [{\"key\": \"a\", \"value\": \"\\ud83d\"}]}] | Invalid record 0: value contains half of a character",
                "[{}, {\"value\": \"a\", \"value\": \"b\"}] | Invalid record 1: \"value\" appears twice.",
                "[{}, {\"headers\": {\"a\": \"1\", \"a\": \"2\"}}] | Invalid record 1: it has \"a\" twice in one object (line 1, column ",
                "[{\"headers\": [{\"key\": \"a\", \"key\": \"b\"}]}] | Invalid record 0: it has \"key\" twice in one object (line 1, column ",
                "[{\"headers\": [{\"key\": \"a\", \"valu\": \"1\"}]}] | Invalid record 0: the member \"valu\" of a header is unknown",
                "[{\"value\": NaN}] | Invalid record 0: it is not valid JSON: Non-standard token 'NaN' (line 1, column ",
                "/* mine */ [{}] | Invalid record 0: it is not valid JSON: Unexpected character ('/' (code 47)): maybe a (non-standard) comment? (line 1, column 1).",
                "[{}, {\"value\": tru}] | Invalid record 1: it is not valid JSON: Unrecognized token",
                "[{}, {\"value\": | Invalid record 1: it is not valid JSON: Unexpected end-of-input",
                "[{} | Invalid record 1: it is not valid JSON: Unexpected end-of-input: expected close marker for Array (line 1, column 4).",
            })
    void whatIsWrongIsSaidInOneSentence(String body, String beginning) {
        assertThatThrownBy(() -> parse(body, Encoding.UTF8)).hasMessageStartingWith(beginning);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{\"partition\": -1} | partition must be a whole number, at least 0.",
                "{\"value\": tru} | it is not valid JSON: Unrecognized token",
                "nonsense | (line 13, column ",
                "{\"value\": \"a\" | (line 14, column ",
                "{\"event\": \"progress\", \"positions\": {}, \"mine\": 1} | the member \"event\" is unknown",
                "{\"event\": \"problem\", \"detail\": \"...\"} | records may be missing",
            })
    void aWrongLineIsNamedByItsNumberInTheWholeBody(String line, String what) {
        assertThatThrownBy(() -> lines("{}\r\n\n" + line + "\n{}\n"))
                .hasMessageStartingWith("Invalid record in line 13: ")
                .hasMessageContaining(what);
    }

    /** The command line's export, a line of a stream, and the answer to a read. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'topic':'t','partition':2,'offset':7,'timestamp':17,'key':{'base64':'/w=='},'value':{'base64':'/g=='},'headers':[{'key':'h','value':{'base64':'/Q=='}}]}",
                "{'topic':'t','partition':2,'offset':7,'timestamp':17,'keyBase64':'/w==','valueBase64':'/g==','headers':[{'key':'h','valueBase64':'/Q=='}]}",
                "{'topic':'t','id':'x','records':[{'offset':7,'timestamp':17,'keyBase64':'/w==','valueBase64':'/g==','headers':[{'key':'h','valueBase64':'/Q=='}]}],'partition':2,'next':8,'start':0,'end':8}"
            })
    void whatSluiceHasExportedIsReadAloneAndAsALine(String export) {
        String body = export.replace('\'', '"');

        for (List<ProducerRecord> records : List.of(parse(body, Encoding.UTF8), lines(body))) {
            assertThat(records).singleElement().satisfies(record -> {
                assertThat(record.partition()).isEqualTo(2);
                assertThat(record.timestampMs()).isEqualTo(17);
                assertThat(record.key()).containsExactly(0xff);
                assertThat(record.value()).containsExactly(0xfe);
                assertThat(record.headers().get(0).value().get(0)).isEqualTo((byte) 0xfd);
            });
        }
    }

    @Test
    void theEventsOfAStreamAreNoRecords() {
        List<ProducerRecord> records = lines("""
                {"event":"subscribed","positions":{"t":{"0":0}}}
                {"event":"gap","topic":"t","partition":0,"from":0,"to":7,"reason":"deleted"}
                {"value":"v","timestamp":-1}
                {"event":"progress","positions":{"t":{"0":9}}}
                """);

        assertThat(records).extracting(record -> text(record.value())).containsExactly("v");
    }

    @Test
    void withJsonValuesAnObjectNamedBase64StaysJson() {
        assertThat(text(parse("{\"value\": {\"base64\": \"/w==\"}}", Encoding.JSON)
                        .get(0)
                        .value()))
                .isEqualTo("{\"base64\": \"/w==\"}");
    }
}
