/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.connect.worker.converter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.schemas.lookup.SchemaType;
import io.sluice.schemas.lookup.WireFormat;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.data.Struct;
import org.apache.kafka.connect.errors.DataException;
import org.apache.kafka.connect.storage.Converter;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Records that other producers have written. */
class ForeignRecordsTest {
    @AutoClose
    private final FakeRegistry registry = new FakeRegistry();

    private final Converter converter = registry.converter();

    @Test
    void aUnionNamesItsBranchAlthoughTwoLookTheSame() throws IOException {
        String event = "{'type':'record','name':'%s','fields':[{'name':'id','type':'int'}]}";
        String union = "[" + event.formatted("Opened") + ",'null'," + event.formatted("Closed") + "]";
        byte[] record = registry.record(SchemaType.AVRO, union, "{'id':7}");
        record[5] = 4; // the third branch

        assertThat(converter.toConnectData("t", record).value()).hasToString("Struct{Closed=Struct{id=7}}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            AVRO | {'type':'enum','name':'E','symbols':['A','B']}   | 'B' | STRING | B
            AVRO | {'type':'long','logicalType':'timestamp-micros'} | 17  | io.debezium.time.MicroTimestamp:INT64 | 17
            AVRO | {'type':'fixed','name':'F','size':4,'logicalType':'decimal','precision':5,'scale':2} | -1.5 | Decimal:BYTES | -1.50
            JSON | {'type':'object','properties':{'a':{'type':['integer','null']},'b':{'enum':['x'],'default':'x'}}} | {'a':1} | STRUCT | Struct{a=1,b=x}
            JSON | {'type':'array','items':{'$ref':'#/definitions/n'},'definitions':{'n':{'type':'number'}}} | [1] | ARRAY | [1.0]
            JSON | {'type':'object','properties':{'a':{'type':'integer'}}} | {'a':1,'more':true} | null | {a=1, more=true}
            JSON | {'type':'integer'}                       | 12345678901234567890123 | null | 12345678901234567890123
            JSON | {'type':['integer','string']}            | 'x'  | null | x
            JSON | {'type':'array','items':{'$ref':'#'}}    | [[]] | null | [[]]
            PROTOBUF | syntax='proto3'; message M { repeated M below = 1; } | {'below':[{}]} | null | {below=[{below=[]}]}
            """)
    void aValueArrivesWhole(SchemaType type, String schema, String value, String translated, String expected)
            throws IOException {
        SchemaAndValue read = converter.toConnectData("t", registry.record(type, schema, value));

        assertThat(String.valueOf(read.schema())).contains(translated);
        assertThat(read.value()).hasToString(expected);
    }

    @Test
    void aProtobufMessageBecomesAStruct() throws IOException {
        byte[] record = registry.record(SchemaType.PROTOBUF, """
                syntax = 'proto3';
                import 'google/protobuf/timestamp.proto';
                import 'google/protobuf/wrappers.proto';
                message Order {
                  enum State { NEW = 0; PAID = 1; }
                  message Line { string item_name = 1; }
                  uint64 id = 1; uint32 count = 2; State state = 3; repeated Line lines = 4; map<int32, bool> flags = 5;
                  oneof payment { string card = 6; string iban = 7; }
                  google.protobuf.Timestamp at = 8; google.protobuf.Int32Value rank = 9; double zero = 10;
                }""", """
                {'id':18446744073709551615,'count':4294967295,'state':'PAID','lines':[{'item_name':'pen'}],
                 'flags':{'3':true},'iban':'X','at':'2024-02-29T01:02:03.000000004Z','rank':0}""");

        Struct order = (Struct) converter.toConnectData("t", record).value();

        assertThat(order)
                .hasToString(
                        "Struct{id=18446744073709551615,count=4294967295,state=PAID,"
                                + "lines=[Struct{item_name=pen}],flags={3=true},iban=X,at=2024-02-29T01:02:03.000000004Z,rank=0,zero=0.0}");
    }

    @Test
    void theIdMayBeInAHeader() throws IOException {
        byte[] record = registry.record(SchemaType.AVRO, "'string'", "'x'");
        Headers headers = new RecordHeaders().add(WireFormat.VALUE_HEADER, Arrays.copyOf(new byte[] {1}, 17));

        SchemaAndValue read = converter.toConnectData("t", headers, Arrays.copyOfRange(record, 5, record.length));

        assertThat(read.value()).isEqualTo("x");
    }

    @ParameterizedTest
    @ValueSource(ints = {SchemaSize.TYPES_MAX, SchemaSize.TYPES_MAX + 1})
    void aSchemaWithTooManyTypesIsLeftOut(int types) throws IOException {
        String properties = Stream.iterate(1, n -> n < types, n -> n + 1)
                .map(n -> "'p" + n + "':{'type':'string'}")
                .collect(Collectors.joining(","));
        byte[] record = registry.record(SchemaType.JSON, "{'type':'object','properties':{" + properties + "}}", "{}");

        assertThat(converter.toConnectData("t", record).schema() == null).isEqualTo(types > SchemaSize.TYPES_MAX);
    }

    @ParameterizedTest
    @CsvSource({"7b7d, does not begin with the id", "00000000018084af5f00, sluice.schemas.decoded.max.bytes"})
    void aDamagedRecordIsRefusedInOneLine(String hex, String reason) throws IOException {
        registry.record(SchemaType.AVRO, "{'type':'array','items':'null'}", "[]");

        assertThatThrownBy(() -> converter.toConnectData("t", HexFormat.of().parseHex(hex)))
                .isInstanceOf(DataException.class)
                .hasMessageStartingWith("A value can't be read from t: ")
                .hasMessageContaining(reason);
    }
}
