/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import static io.sluice.schemas.protobuf.Protos.decode;
import static io.sluice.schemas.protobuf.Protos.encode;
import static io.sluice.schemas.protobuf.Protos.proto3;
import static io.sluice.schemas.protobuf.Protos.schema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DynamicMessage;
import com.google.protobuf.TextFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufCodecTest {
    private static ProtobufSchema withField(String type) {
        return proto3("""
                package google.protobuf.test;
                import 'google/protobuf/timestamp.proto'; import 'google/protobuf/duration.proto';
                import 'google/protobuf/struct.proto'; import 'google/protobuf/wrappers.proto';
                import 'google/type/date.proto'; import 'google/type/timeofday.proto';
                import 'google/type/decimal.proto'; import 'confluent/type/decimal.proto';
                import 'google/protobuf/any.proto'; import 'google/protobuf/field_mask.proto';
                message M { %s v = 1; message A { message B { int32 n = 1; } } }
                message Pick { oneof o { int32 by_id = 1; M m = 2; } }
                enum E { OFF = 0; ON = 1; }
                """.formatted(type));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            uint32 | 4294967295 | 4294967295
            fixed64 | 18446744073709551615 | 18446744073709551615
            sint64 | -9223372036854775808 | -9223372036854775808
            int32 | 0 | 0
            optional int32 | 0 | 0
            repeated float | [0.1, nan, -inf] | [0.1,"NaN","-Infinity"]
            repeated string | [] | []
            bytes | "hi" | "aGk="
            repeated E | [ON, 7] | ["ON",7]
            map<bool, E> | {key: true} | {"true":"OFF"}
            Pick | {by_id: 0} | {"by_id":0}
            Timestamp | {seconds: -1 nanos: 5} | "1969-12-31T23:59:59.000000005Z"
            Timestamp | {seconds: 9223372036854775807} | {"seconds":9223372036854775807,"nanos":0}
            Duration | {seconds: -1 nanos: -500000000} | "PT-1.5S"
            Duration | {nanos: -500000000} | "PT-0.5S"
            Duration | {seconds: -2} | "PT-2S"
            map<bool, E> | {key: false value: ON} | {"false":"ON"}
            type.Date | {year: 2031 month: 2 day: 3} | "2031-02-03"
            type.Date | {month: 2 day: 3} | {"year":0,"month":2,"day":3}
            type.TimeOfDay | {hours: 7} | "07:00:00"
            type.Decimal | {value: "12345678901234567890.10"} | 12345678901234567890.10
            type.Decimal | {value: "1e999999999"} | {"value":"1e999999999"}
            confluent.type.Decimal | {value: "\\xff\\x6a" precision: 3 scale: 2} | -1.50
            UInt64Value | {} | 0
            Value | {null_value: NULL_VALUE} | null
            Struct | {fields {key: "a" value {list_value {values {number_value: 1.5} values {struct_value {}}}}}} | {"a":[1.5,{}]}
            """)
    void convertsBothWays(String type, String value, String json) throws IOException {
        ProtobufSchema schema = withField(type);
        DynamicMessage.Builder message = DynamicMessage.newBuilder(schema.descriptor(List.of()));
        TextFormat.merge("v: " + value, message);
        byte[] payload = message.build().toByteArray();

        assertThat(decode(schema, payload)).isEqualTo("{\"v\":" + json + "}");
        assertThat(encode(schema, "{\"v\":" + json + "}")).isEqualTo(payload);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int64 | "9007199254740993" | 9007199254740993
            int32 | 1e2 | 100
            double | "1.5e1" | 15.0
            bytes | "-_8" | "+/8="
            FieldMask | "name,item.unitPrice" | {"paths":["name","item.unit_price"]}
            FieldMask | "" | {"paths":[]}
            FieldMask | {"paths":["a"]} | {"paths":["a"]}
            Any | {"n":1,"@type":"t/google.protobuf.test.M.A.B"} | {"type_url":"t/google.protobuf.test.M.A.B","value":"CAE="}
            Any | {"@type":"t/google.protobuf.Duration","value":"1s"} | {"type_url":"t/google.protobuf.Duration","value":"CAE="}
            Any | {"@type":"t/google.type.Date","year":1} | {"type_url":"t/google.type.Date","value":"CAE="}
            Any | {"type_url":"t/Other","value":"CAE="} | {"type_url":"t/Other","value":"CAE="}
            string | null | ""
            Pick | {"byId":1,"m":null} | {"by_id":1}
            Duration | "90s" | "PT1M30S"
            Timestamp | "2031-01-01T02:00:00+02:00" | "2031-01-01T00:00:00Z"
            confluent.type.Decimal | "0.10" | 0.10
            """)
    void acceptsOtherSpellings(String type, String given, String json) throws IOException {
        ProtobufSchema schema = withField(type);

        assertThat(decode(schema, encode(schema, "{\"v\":" + given + "}"))).isEqualTo("{\"v\":" + json + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int32 | 2147483648 | $.v must be a signed integer of 32 bits
            uint64 | -1 | $.v must be an unsigned
            uint32 | 4294967296 | $.v must be an unsigned integer of 32 bits
            int64 | 1e999999999 | $.v must be an integer
            repeated int32 | [1, 1.5] | $.v[1] must be an integer
            repeated int32 | 1 | $.v must be an array
            float | 1e39 | $.v must be a number in
            string | 1 | $.v must be a string
            float | "1e39" | $.v must be a number in
            FieldMask | [] | $.v must be a list of paths
            Any | {"@type":"t/Other"} | $.v.@type must name a message
            Any | {"@type":1} | $.v.@type must be a URL
            Any | {"@type":"t/google.protobuf.Duration"} | $.v must be an object of @type and value
            Any | {"@type":"t/google.type.Date","week":1} | $.v.week is not a field
            bytes | "?" | $.v must be bytes
            E | "DIM" | $.v must be one of [OFF, ON]
            map<int32, E> | {"x":"ON"} | $.v.x must be an integer
            M | [] | $.v must be an object
            M | {"w":1} | $.v.w is not a field
            Pick | {"by_id":1,"m":{}} | $.v.m cannot be set together with by_id
            Timestamp | "noon" | $.v must be a time like
            """)
    void refusesAValueWithItsPath(String type, String json, String problem) {
        assertThatThrownBy(() -> encode(withField(type), "{\"v\":" + json + "}"))
                .hasMessageStartingWith(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            repeated int32 | 0801 1009 0a020203 1b08011c 0804 | [1,2,3,4]
            map<int32, int32> | 0a0408011002 0a00 0a0410030801 | {"1":3,"0":0}
            """)
    void readsAnyOrderAndSkipsUnknownFields(String type, String hex, String json) throws IOException {
        assertThat(decode(withField(type), HexFormat.of().parseHex(hex.replace(" ", ""))))
                .isEqualTo("{\"v\":" + json + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            string | 0a01ff | $.v is not valid UTF-8
            string | 0801 | $ has a field v that is not encoded as string
            bytes | 0affffffff07 | $ ends in the middle
            repeated M | 0a000a0100 | $.v[1] has an invalid tag
            int64 | 08ffffffffffffffffffff01 | $ has a number of more than ten bytes
            """)
    void refusesAPayloadWithItsPath(String type, String hex, String problem) {
        ByteBuffer payload =
                ByteBuffer.wrap(HexFormat.of().parseHex("ff" + hex)).position(1).asReadOnlyBuffer();

        assertThatThrownBy(() -> withField(type).codec(List.of()).validate(payload))
                .hasMessageStartingWith(problem);
        assertThat(payload.position()).isEqualTo(1);
    }

    @Test
    void proto2HasGroupsDefaultsAndRequiredFields() throws IOException {
        ProtobufSchema schema = schema(
                "message M { required group G = 1 { optional int32 a = 1 [default = 7]; optional int32 b = 2; } }");

        assertThat(decode(schema, encode(schema, "{\"g\":{}}"))).isEqualTo("{\"g\":{\"a\":7}}");
        assertThatThrownBy(() -> encode(schema, "{}")).hasMessage("$.g is required");
        assertThatThrownBy(() -> decode(schema, new byte[0])).hasMessage("$.g is required");
    }
}
