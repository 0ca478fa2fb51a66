/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.avro;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.testing.Seed;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.EncoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AvroSchemaTest {
    private static final String ORDER = record(
            "Order",
            "{'name':'item','type':'string'}, {'name':'next','type':['null','Order']},"
                    + "{'name':'tags','type':{'type':'map','values':{'type':'array','items':['long','double']}}},"
                    + "{'name':'size','type':{'type':'enum','name':'Size','symbols':['S','L']},'default':'L'}");
    private static final String VALUE =
            "{'item':'Füller','next':{'item':'','next':null,'tags':{},'size':'S'},'tags':{'a':[-1,2.5]},'size':'L'}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'boolean' | true | 01
            'long' | 9007199254740993 | 8280808080808020
            'float' | 0.1 | cdcccc3d
            'double' | '-Infinity' | 000000000000f0ff
            'bytes' | 'AQI=' | 0102
            ['bytes'] | 'AQI=' | 00040102
            ['long','bytes','string'] | '1234' | 040831323334
            [{'type':'int','logicalType':'time-millis'},'string'] | '10:00' | 020a31303a3030
            [{'type':'record','name':'A','fields':[{'name':'a','type':'int','default':1}]},{'type':'record','name':'B','fields':[]}] | {} | 02
            ['float','int','long'] | 2147483648 | 048080808010
            {'type':'int','logicalType':'date'} | '1969-12-31' | 01
            {'type':'int','logicalType':'time-millis'} | '00:00:00' | 00
            {'type':'int','logicalType':'time-millis'} | -1 | 01
            {'type':'long','logicalType':'timestamp-micros'} | '1969-12-31T23:59:59.999999Z' | 01
            {'type':'long','logicalType':'local-timestamp-millis'} | '1970-01-01T00:00:00.001' | 02
            {'type':'long','logicalType':'time-micros'} | '00:00:00.000001' | 02
            {'type':'long','logicalType':'timestamp-nanos'} | '1970-01-01T00:00:00.000000001Z' | 02
            {'type':'long','logicalType':'local-timestamp-nanos'} | '1970-01-01T00:00:00.000000001' | 02
            {'type':'int','logicalType':'time-millis'} | 86400000 | 80f0b252
            {'type':'fixed','name':'D','size':3,'logicalType':'decimal','precision':4,'scale':2} | -1.10 | ffff92
            """)
    void aValueHasItsBytes(String type, String json, String hex) throws IOException {
        assertThat(HexFormat.of().formatHex(encode(parse(type), json))).isEqualTo(hex);
        assertThat(decode(parse(type), HexFormat.of().parseHex(hex))).isEqualTo(json);
    }

    @Test
    void theLibraryReadsOurRecordsAndWeReadItsBlocks() throws IOException {
        AvroSchema schema = parse(ORDER);
        Object read = new GenericDatumReader<>(schema.avro())
                .read(null, DecoderFactory.get().binaryDecoder(encode(schema, VALUE), null));
        var bytes = new ByteArrayOutputStream();
        var blocks = EncoderFactory.get().blockingBinaryEncoder(bytes, null);
        new GenericDatumWriter<>(schema.avro()).write(read, blocks);
        blocks.flush();

        assertThat(decode(schema, bytes.toByteArray())).isEqualTo(VALUE);
    }

    @Test
    void missingFieldsGetTheirDefaultsOrNull() throws IOException {
        AvroSchema schema =
                parse(record("R", "{'name':'a','type':'bytes','default':'ÿ'}, {'name':'b','type':['int','null']}"));

        assertThat(decode(schema, encode(schema, "{}"))).isEqualTo("{'a':'/w==','b':null}");
    }

    @Test
    void aDefaultBelongsToTheFirstBranchThatFits() {
        AvroSchema schema = parse(record("R", "{'name':'a','type':['long','bytes','string'],'default':'7'}"));

        assertThat(HexFormat.of().formatHex(schema.encodeDefault(schema.avro().getField("a"))))
                .isEqualTo("020237");
    }

    @ParameterizedTest
    @ValueSource(strings = {"'AQ=='", "'AQID'"})
    void aFixedOfAnotherSizeIsRefused(String json) {
        assertThatThrownBy(() -> encode(parse("{'type':'fixed','name':'F','size':2}"), json))
                .hasMessage("$ must be 2 bytes in base64");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {} | $.item is missing, and has no default
            {'itme':''} | $.itme is not a field of Order
            {'item':'','next':{'item':1}} | $.next.item must be a string
            {'item':'','tags':{},'size':'M'} | $.size must be a symbol of the enum Size
            {'item':'','tags':{'a':[1,1e999999999]}} | $.tags.a[1] must be a long or a double
            """)
    void aValueThatDoesNotFitIsNamed(String json, String message) {
        assertThatThrownBy(() -> encode(parse(ORDER), json)).hasMessage(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1.001", "100", "1e999999999", "1e-999999999", "'x'"})
    void aDecimalLosesNoDigit(String json) {
        assertThatThrownBy(
                        () -> encode(parse("{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}"), json))
                .hasMessageContaining("at most 4 digits");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'a','type':'int' | 'a','type':'double' |
            'a','type':'long' | 'a','type':'int' | $.a: the reader's int can't read the writer's long
            'a','type':'string' | 'a','type':'bytes' |
            'a','type':'int' | 'a','type':'double' |
            'a','type':'int' | 'a','type':'float' | values would change
            'a','type':'long' | 'a','type':['null','double'] | values would change
            'a','type':'int' | 'b','type':'int' | $.b: the writer lacks this field
            'a','type':'int' | 'b','type':'int','default':0 |
            'a','type':'int' | 'b','type':'int','aliases':['a'] |
            'a','type':['null','int'] | 'a','type':['int'] | Keep each branch
            'a','type':'int' | 'a','type':{'type':'int','logicalType':'date'} |
            'a','type':{'type':'bytes','logicalType':'decimal','precision':6,'scale':2} | 'a','type':{'type':'bytes','logicalType':'decimal','precision':9,'scale':2} |
            'a','type':{'type':'bytes','logicalType':'decimal','precision':6,'scale':2} | 'a','type':['null',{'type':'bytes','logicalType':'decimal','precision':9,'scale':4}] | $.a: the reader has a decimal of scale 4 and the writer a decimal of scale 2
            'a','type':['null','string'] | 'a','type':['null',{'type':'bytes','logicalType':'decimal','precision':6}] | and the writer string
            'a','type':{'type':'bytes','logicalType':'decimal','precision':6} | 'a','type':'bytes' | the reader has bytes
            'a','type':{'type':'array','items':{'type':'long','logicalType':'timestamp-millis'}} | 'b','aliases':['a'],'type':{'type':'array','items':{'type':'long','logicalType':'timestamp-micros'}} | $.b[*]: the reader has timestamp-micros
            'a','type':{'type':'int','logicalType':'date'} | 'a','type':['null',{'type':'long','logicalType':'timestamp-millis'}] | and the writer date
            'a','type':{'type':'long','connect.name':'io.debezium.time.Timestamp'} | 'a','type':{'type':'long','connect.name':'io.debezium.time.MicroTimestamp'} | values would change
            'a','type':{'type':'long','connect.name':'io.debezium.time.Timestamp'} | 'a','type':{'type':'long','logicalType':'local-timestamp-millis'} |
            'a','type':{'type':'enum','name':'E','symbols':['X','Y']} | 'a','type':{'type':'enum','name':'E','symbols':['X']} | symbols [Y]
            'a','type':{'type':'enum','name':'E','symbols':['X','Y']} | 'a','type':{'type':'enum','name':'E','symbols':['X'],'default':'X'} |
            'a','type':{'type':'fixed','name':'F','size':1} | 'a','type':{'type':'fixed','name':'G','size':1} | the alias F
            'a','type':{'type':'fixed','name':'F','size':1} | 'a','type':{'type':'fixed','name':'F','size':2} | Keep the size
            """)
    void aChangeOfAFieldIsJudged(String written, String read, String problem) {
        List<String> problems = parse(record("R", "{'name':" + read + "}"))
                .problemsReading(parse(record("R", "{'name':" + written + "}")), false);

        assertThat(problems).hasSize(problem == null ? 0 : 1).allMatch(line -> line.contains(problem));
    }

    @Test
    void onlyANewSchemaNeedsValidDefaults() {
        String text = record("R", "{'name':'a','type':'int','default':null}");

        assertThatThrownBy(() -> parse(text)).hasMessageContaining("default of R.a");
        assertThat(AvroSchema.parse(text.replace('\'', '"'), Map.of(), SchemaLimits.DEFAULTS, false)
                        .name())
                .contains("R");
    }

    @Test
    void theNormalFormSortsAliasesAndAttributesButNoFields() {
        String normal = parse(record(
                        "R",
                        "{'z':1,'y':2,'name':'b','type':['null','int'],'aliases':['d','c']},{'name':'a','type':'int'}"))
                .normalized();

        assertThat(normal.replace('"', '\''))
                .containsSubsequence("'b'", "['null','int']", "['c','d']", "'y'", "'z'", "'a'");
    }

    @Test
    void schemasAndValuesMayHave100Levels() throws IOException {
        String deepest = "{'type':'array','items':".repeat(100) + "'int'" + "}".repeat(100);
        AvroSchema list = parse(record("L", "{'name':'n','type':['null','L']}"));
        String value = "{'n':".repeat(100) + "null" + "}".repeat(100);

        assertThat(parse(deepest).text()).contains("int");
        assertThat(decode(list, encode(list, value))).isEqualTo(value);
        assertThatThrownBy(() -> parse("[" + deepest + "]")).hasMessageContaining(SchemaLimits.DEPTH);
        assertThatThrownBy(() -> encode(list, "{'n':" + value + "}")).hasMessageContaining(SchemaLimits.DEPTH);
        assertThatThrownBy(() -> decode(list, HexFormat.of().parseHex("02".repeat(100) + "00")))
                .hasMessageContaining(SchemaLimits.DEPTH);
    }

    @Test
    void aFewBytesCannotAnnounceMoreThanTheDecodedSize() throws IOException {
        AvroSchema nulls = parse("{'type':'array','items':'null'}");
        long most = SchemaLimits.DEFAULTS.decodedBytes() / "null,".length();

        nulls.validate(ByteBuffer.wrap(Arrays.copyOf(encode(parse("'long'"), "" + most), 5)));
        assertThatThrownBy(() -> decode(nulls, encode(parse("'long'"), "" + (most + 1))))
                .hasMessageContaining(SchemaLimits.DECODED_BYTES);
    }

    @Test
    void aCheckEndsAfterAMillionSteps() {
        assertThat(doubled(18, "int").problemsReading(doubled(18, "long"), false))
                .isNotEmpty();
        assertThat(doubled(30, "int").problemsReading(doubled(30, "int"), false))
                .isEmpty();
        assertThatThrownBy(() -> doubled(19, "int").problemsReading(doubled(19, "long"), false))
                .hasMessageContaining(SchemaLimits.STEPS);
        assertThatThrownBy(() -> encode(doubled(30, "int"), "{}")).hasMessageContaining(SchemaLimits.STEPS);
    }

    @Test
    void damagedSchemasAndRecordsEndWithAResultOrOneLine() throws IOException {
        Random random = new Random(Seed.get());
        AvroSchema intact = parse(ORDER);
        byte[] record = encode(intact, VALUE);
        int refused = 0;
        for (int run = 0; run < 10_000; run++) {
            try {
                if (run % 4 == 0) {
                    AvroSchema schema = parse(new String(damage(ORDER.getBytes(UTF_8), random), UTF_8));
                    assertThat(parse(schema.normalized()).problemsReading(schema, false))
                            .isEmpty();
                    decode(schema, record);
                } else {
                    decode(intact, damage(record, random));
                }
            } catch (SchemaException clear) {
                assertThat(clear.getMessage()).hasLineCount(1).doesNotContain("Cannot invoke");
                refused++;
            }
        }
        assertThat(refused).isBetween(1_000, 9_500);
    }

    @Test
    void aStringMustBeUtf8() throws IOException {
        assertThat(decode(parse("'string'"), HexFormat.of().parseHex("06efbfbd")))
                .isEqualTo("'\uFFFD'");
        assertThatThrownBy(() -> parse("'string'").validate(ByteBuffer.wrap(new byte[] {2, (byte) 0xfc})))
                .hasMessageContaining("UTF-8");
    }

    @Test
    void aLongNamespaceIsNotRepeatedForManyAliases() {
        String aliases = IntStream.range(0, 10_000)
                .mapToObj(i -> "'a" + i + "'")
                .toList()
                .toString();

        assertThatThrownBy(() -> parse(
                        "{'type':'fixed','size':1,'name':'" + "n".repeat(200_000) + ".F','aliases':" + aliases + "}"))
                .hasMessageContaining("too long");
    }

    private static byte[] damage(byte[] intact, Random random) {
        byte[] bytes =
                Arrays.copyOf(intact, random.nextInt(8) == 0 ? 1 + random.nextInt(intact.length) : intact.length);
        bytes[random.nextInt(bytes.length)] =
                random.nextBoolean() ? (byte) random.nextInt() : intact[random.nextInt(intact.length)];
        return bytes;
    }

    /** Each level has the one below it twice. */
    private static AvroSchema doubled(int levels, String leaf) {
        String type = record("R0", "{'name':'a','type':'" + leaf + "','default':0}");
        for (int i = 1; i <= levels; i++) {
            type = record(
                    "R" + i,
                    "{'name':'a','type':" + type + ",'default':{}},{'name':'b','type':'R" + (i - 1)
                            + "','default':{}}");
        }
        return parse(type);
    }

    private static String record(String name, String fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + fields + "]}";
    }

    private static AvroSchema parse(String text) {
        return AvroSchema.parse(text.replace('\'', '"'), Map.of(), SchemaLimits.DEFAULTS, true);
    }

    private static byte[] encode(AvroSchema schema, String json) throws IOException {
        return schema.encode(Json.MAPPER.readTree(json.replace('\'', '"')));
    }

    private static String decode(AvroSchema schema, byte[] payload) throws IOException {
        StringWriter json = new StringWriter();
        try (JsonGenerator out = Json.MAPPER.createGenerator(json)) {
            schema.decode(ByteBuffer.wrap(payload), out);
        }
        return json.toString().replace('"', '\'');
    }
}
