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
            3 | map<int32, M> a = 1; map<bool, M> b = 2; | map<uint64, M> z = 1; |
            3 | map<int32, M> a = 1; | map<sint32, M> a = 1; | M.a: the reader has map<sint32
            3 | map<bool, M> a = 1; | map<bool, bytes> a = 1; | M.a: the reader has map<bool, bytes>
            3 | map<bool, M> a = 1; | repeated AEntry a = 1; message AEntry {} | M.a: the reader has message
            3 | repeated double a = 1; | optional double a = 1; | M.a: it is optional for the reader and repeated
            2 | required bool a = 1; | optional bool a = 1; | M.a: it is optional for the reader and required
            3 | repeated double a = 1; repeated M b = 2; | double a = 1; optional M b = 2; |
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
    void scalarsStayInTheirGroup() {
        Map<ProtobufSchema, String> groups = new LinkedHashMap<>();
        for (String group : List.of(
                "int32 int64 uint32 uint64 bool E F",
                "sint32 sint64",
                "fixed32 sfixed32",
                "fixed64 sfixed64",
                "string bytes",
                "float",
                "double")) {
            for (String type : group.split(" ", -1)) {
                groups.put(proto3("enum E { X = 0; } enum F { Y = 0; } message M { " + type + " a = 1; }"), group);
            }
        }

        groups.forEach(
                (reader, read) -> groups.forEach((writer, written) -> assertThat(reader.problemsReading(writer, false))
                        .as(reader.text() + writer.text())
                        .hasSize(read.equals(written) ? 0 : 1)));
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
