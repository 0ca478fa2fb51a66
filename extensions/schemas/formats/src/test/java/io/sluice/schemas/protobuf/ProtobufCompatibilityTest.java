/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import static io.sluice.schemas.protobuf.Protos.proto3;
import static io.sluice.schemas.protobuf.Protos.schema;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.schemas.SchemaLimits;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufCompatibilityTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            3 | bool a = 1; float b = 2; | bool z = 1; bytes c = 3; oneof o { bool d = 4; bool e = 5; } |
            3 | enum E { X = 0; Y = 1; } enum F { Z = 0; } | enum E { W = 0; V = 2; } option deprecated = true; |
            3 | message A {} message B {} | message C {} message B {} message A {} |
            3 | message A { message B {} } | message A {} | M.A.B: the reader lacks this message
            3 | message A { float x = 1; } | message A { double x = 1; } | M.A.x: the reader has double where the writer has float
            2 | required M a = 7; | reserved 7; | M.a: the reader lacks this required field
            2 | reserved 7; | required M a = 7; | M.a: the writer lacks this required field
            3 | bytes a = 1; | M a = 1; | M.a: the reader has message M
            3 | M a = 1; | N a = 1; message N {} | M.a: the reader has message M.N
            2 | optional group G = 1 {} | optional G g = 1; message G {} | M.g: the reader has message M.G where the writer has group
            3 | map<int32, M> a = 1; map<bool, M> b = 2; | map<int64, M> z = 1; |
            3 | map<int32, M> a = 1; | map<uint64, M> a = 1; | M.a: the reader's uint64 changes values
            3 | int32 a = 1; | optional int64 a = 1; |
            3 | int32 a = 1; | int32 b = 1; int32 a = 2; | M.a: it has the number 2 for the reader and 1
            3 | int32 a = 1; | int32 a = 2; | M.a: it has the number 2
            3 | E a = 1; enum E { X = 0; Y = 1; Z = 2; } | E a = 1; enum E { X = 0; Z = 1; Y = 2; } | M.a: Y is 2 for the reader and 1
            2 | optional int32 a = 1 [default = 5]; | optional int32 a = 1; | M.a: the reader has another default
            2 | optional int32 a = 1 [default = 5]; | optional int64 a = 1 [default = 5]; |
            3 | map<int32, M> a = 1; | map<sint32, M> a = 1; | M.a: the reader has map<sint32
            3 | map<bool, M> a = 1; | map<bool, bytes> a = 1; | M.a: the reader has map<bool, bytes>
            3 | map<bool, M> a = 1; | repeated AEntry a = 1; message AEntry {} | M.a: the reader has message
            3 | repeated double a = 1; | optional double a = 1; | M.a: it is optional for the reader and repeated
            2 | required bool a = 1; | optional bool a = 1; | M.a: it is optional for the reader and required
            3 | double a = 1; optional M b = 2; | repeated double a = 1; repeated M b = 2; |
            3 | repeated string a = 1; | string a = 1; | M.a: the reader keeps only one
            3 | optional bool a = 1; optional bool b = 2; | bool a = 1; |
            3 | oneof o { M a = 1; M b = 2; } | M c = 3; |
            3 | oneof o { M a = 1; M b = 2; } | M a = 1; M b = 2; |
            3 | oneof o { M a = 1; M b = 2; } | oneof p { M a = 1; M b = 2; M c = 3; } |
            3 | oneof o { M a = 1; M b = 2; } | M b = 2; | M.o: the reader lacks a
            3 | oneof o { M a = 1; } | oneof o { M b = 2; } | M.o: the reader lacks a
            2 | optional bool a = 1; | oneof o { bool a = 1; M b = 2; } |
            3 | optional M a = 1; M b = 2; | oneof o { M a = 1; M b = 2; } | M.o: the writer can set a, b together
            3 | oneof o { M a = 1; } M b = 2; | oneof o { M a = 1; M b = 2; } | M.o: the writer can set a, b together
            """)
    void judgesAChangeOfAMessage(int syntax, String writer, String reader, String problem) {
        String start = "syntax = 'proto" + syntax + "'; message M {";

        List<String> problems = schema(start + reader + "}").problemsReading(schema(start + writer + "}"), false);

        assertThat(problems).hasSize(problem == null ? 0 : 1).allMatch(line -> line.startsWith(problem));
    }

    @Test
    void aScalarIsReadOnlyByTypesThatKeepItsValues() {
        Map<String, String> readers = new LinkedHashMap<>();
        for (String types : List.of(
                "bool int32 int64 uint32 uint64 E F",
                "int32 int64 E F",
                "E F int32 int64",
                "F E int32 int64",
                "uint32 int64 uint64",
                "sint32 sint64",
                "string bytes",
                "bytes string")) {
            readers.put(types.split(" ", -1)[0], types);
        }
        List.of("int64", "uint64", "sint64", "fixed32", "sfixed32", "fixed64", "sfixed64", "float", "double")
                .forEach(type -> readers.put(type, type));

        readers.forEach((writer, expected) -> assertThat(readers.keySet())
                .filteredOn(reader ->
                        scalar(reader).problemsReading(scalar(writer), false).isEmpty())
                .as(writer)
                .containsExactlyInAnyOrder(expected.split(" ", -1)));
    }

    private static ProtobufSchema scalar(String type) {
        return proto3("enum E { X = 0; } enum F { Y = 0; } message M { " + type + " a = 1; }");
    }

    @Test
    void theTwoDecimalsAreNotInterchangeable() {
        String text = "import 'OWNER/type/decimal.proto'; message M { OWNER.type.Decimal a = 1; }";

        assertThat(proto3(text.replace("OWNER", "google"))
                        .problemsReading(proto3(text.replace("OWNER", "confluent")), false))
                .anyMatch(line -> line.startsWith("M.a: the reader has google.type.Decimal"));
    }

    @Test
    void thePackageAndMessagesMustStayButServicesNeedNot() {
        ProtobufSchema writer = proto3("package a; message M {} message N {} service S { rpc R (M) returns (M); }");

        assertThat(proto3("package b; message M {}").problemsReading(writer, false))
                .map(line -> line.substring(0, line.indexOf(':')))
                .containsExactly("package", "a.N");
    }

    @Test
    void comparesImportedMessagesByContents() {
        ProtobufSchema writer = importing("v1", "sint32");

        assertThat(importing("v2", "sint64").problemsReading(writer, false)).isEmpty();
        assertThat(importing("v1", "float").problemsReading(writer, false))
                .singleElement()
                .asString()
                .startsWith("v1.Leg.km");
    }

    private static ProtobufSchema importing(String version, String type) {
        String route = "syntax = 'proto3'; package " + version
                + "; message Route { Route rest = 1; Leg leg = 2; } message Leg { " + type + " km = 1; }";
        return ProtobufSchema.parse(
                "import 'r'; message Trip { map<string, " + version + ".Route> routes = 1; }",
                Map.of("r", route),
                SchemaLimits.DEFAULTS);
    }
}
