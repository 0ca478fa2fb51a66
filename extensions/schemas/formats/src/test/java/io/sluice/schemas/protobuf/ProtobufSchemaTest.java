/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import static io.sluice.schemas.protobuf.Protos.proto3;
import static io.sluice.schemas.protobuf.Protos.schema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.TextFormat;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufSchemaTest {
    private static final String SAVED = "\uFEFF// {{ caf\uFFFD\r\nsyntax='proto3';package p;\r\n"
            + "message Ship{Flag flag=2; /* it's\r\n\" */\r\nstring name=1;message Flag{}}// end";

    @Test
    void printsASavedFileWithoutComments() {
        assertThat(schema(SAVED).text()).isEqualTo("""
                syntax = "proto3";
                package p;

                message Ship {
                  Flag flag = 2;
                  string name = 1;

                  message Flag {
                  }
                }
                """);
    }

    @Test
    void normalFormSortsFieldsAndHasFullNames() {
        assertThat(schema(SAVED).normalized()).contains("string name = 1;\n  .p.Ship.Flag flag = 2;");
    }

    @Test
    void keepsEveryDeclaration() {
        assertThat(schema(schema(Protos.EVERY_DECLARATION).serialized()).normalized())
                .contains(
                        "import public \"google/type/money.proto\";\nimport weak",
                        "option java_package = \"org.port\";\noption optimize_for = CODE_SIZE;",
                        "option (port.yard.rule) = {grades: [LOW, HIGH], bounds: [1.5, -inf], next: {strict: true}};",
                        "reserved 30, 40 to 45;\n  reserved \"aged\", \"old\";",
                        "map<string, .port.yard.Crate.Lid> spare_lids = 9;",
                        "id = 8 [default = 18446744073709551615, json_name = \"ID\"];",
                        "[default = \"\\377\\000\\\"%+\"]",
                        "[(confluent.field_meta) = {tags: [\"PII\"]}, default = \"café // \\n\"]",
                        "[default = 1.0E30]",
                        "oneof owner {\n    group Person = 10 {",
                        "extensions 500 to max;",
                        "extend .port.yard.Crate {",
                        "reserved 9 to max;",
                        "rpc Lift (stream .port.yard.Crate) returns (.google.type.Money) {");
    }

    @Test
    void allFormsAgreeAndKeepThePositionsOfMessages() {
        ProtobufSchema first = schema(Protos.EVERY_DECLARATION);

        for (String form : List.of(first.text(), first.normalized(), first.serialized())) {
            assertThat(schema(form).normalized()).isEqualTo(first.normalized());
            assertThat(schema(form).descriptor(List.of(0, 0)).getName()).isEqualTo("Lid");
            assertThat(schema(form).descriptor(List.of(0, 2)).getName()).isEqualTo("Seal");
        }
        assertThat(schema(first.normalized()).text()).isEqualTo(first.normalized());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"google/protobuf/struct.proto", "google/protobuf/descriptor.proto", "google/type/datetime.proto"
            })
    void agreesWithProtoc(String path) throws IOException {
        String compiled = Base64.getEncoder()
                .encodeToString(BuiltInFiles.get(path).toProto().toByteArray());

        try (InputStream source = getClass().getResourceAsStream("/" + path)) {
            assertThat(schema(new String(source.readAllBytes(), StandardCharsets.UTF_8))
                            .normalized())
                    .isEqualTo(schema(compiled).normalized());
        }
    }

    @Test
    void descriptorHasWhatClientsNeed() throws IOException {
        ProtobufSchema schema = proto3("message M { optional M next_one = 1; oneof o { bool b = 2; } }");

        assertThat(FileDescriptorProto.parseFrom(Base64.getDecoder().decode(schema.serialized())))
                .isEqualTo(TextFormat.parse("""
                        name: 'default' syntax: 'proto3'
                        message_type {
                          name: 'M' oneof_decl { name: 'o' } oneof_decl { name: '_next_one' }
                          field { name: 'next_one' json_name: 'nextOne' number: 1 label: LABEL_OPTIONAL
                                  type: TYPE_MESSAGE type_name: '.M' oneof_index: 1 proto3_optional: true }
                          field { name: 'b' json_name: 'b' number: 2 label: LABEL_OPTIONAL type: TYPE_BOOL oneof_index: 0 }
                        }
                        """, FileDescriptorProto.class));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            map<bool, M> a_b = 1; | repeated ABEntry a_b = 1; message ABEntry { option map_entry = true; bool key = 1; M value = 2; }
            bool a_b = 1; | bool a_b = 0x1 [json_name = "aB"];
            bool a = 1 [(confluent.field_meta) = {tags: ["x", "y"]}]; | bool a = 1 [(confluent.field_meta).tags = "x", (.confluent.field_meta).tags = "y"];
            option (confluent.message_meta) = {params: [{key: "b"}, {key: "a"}]}; | option (confluent.message_meta) = {params {key: "a"} params {key: "b"}};
            """)
    void spellingsHaveOneNormalForm(String one, String other) {
        String start = "import 'confluent/meta.proto'; message M {";

        assertThat(proto3(start + one + "}").normalized())
                .isEqualTo(proto3(start + other + "}").normalized());
    }

    @Test
    void keepsAnUnknownOptionInTheTextOnly() {
        ProtobufSchema schema = proto3("option (a.b).c.(d) = {e: [1, X, 'y']}; message M {}");

        assertThat(schema.normalized()).contains("option (a.b).c.(d) = {e: [1, X, \"y\"]};");
        assertThat(schema(schema.serialized()).text()).doesNotContain("option");
    }

    @Test
    void linksReferencesOfBothForms() {
        String text = "import 'a/b.proto'; import 'google/type/date.proto'; message M { optional c.C c = 1; }";
        Map<String, String> imports = Map.of(
                "a/b.proto",
                "import public 'c.proto';",
                "c.proto",
                proto3("package c; message C {}").serialized());

        ProtobufSchema schema = ProtobufSchema.parse(text, imports, SchemaLimits.DEFAULTS);

        assertThat(schema.normalized()).contains(".c.C c = 1");
        assertThat(ProtobufSchema.importsOf(text)).containsExactly("a/b.proto");
        assertThat(ProtobufSchema.importsOf(schema.serialized())).containsExactly("a/b.proto");
    }

    @Test
    void refusesACycleOfImports() {
        assertThatThrownBy(() -> ProtobufSchema.parse("import 'a';", Map.of("a", "import 'a';"), SchemaLimits.DEFAULTS))
                .hasMessageContaining("cycle through a");
    }

    @Test
    void readsAStoredSchemaWhoseUnusedImportIsMissing() {
        assertThat(ProtobufSchema.parseStored("import 'gone';", Map.of(), SchemaLimits.DEFAULTS)
                        .text())
                .contains("gone");
    }

    @Test
    void findsANestedMessageWhetherOrNotMapsAreCounted() {
        ProtobufSchema schema = proto3("message M { map<bool, bool> m = 1; message N {} }");

        assertThat(schema.codec(List.of(0, 0)).name()).contains("M.N");
        assertThat(schema.codec(List.of(0, 1)).name()).contains("M.N");
        assertThatThrownBy(() -> schema.codec(List.of(0, 2))).hasMessageContaining("no message at position 2");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            // nothing | It is empty
            nonsense | neither a .proto file nor
            /*~*/~message M { optional bool = 1; } | line 3:
            ~/* open | line 2: /* is not closed
            import "open; | " is not closed
            message Café {} | U+00E9
            edition = "2023"; | edition
            import "x.proto"; | It imports x.proto
            package a..b; | package is invalid
            message M { optional N n = 1; } | M.n: "N" is not defined
            message M { optional bool a = 1; optional bool b = 1; } | already been used
            message M { optional bool a = 536870912; } | 536870911
            message M { map<float, bool> a = 1; } | M.a: a map needs
            message M { map<bool, map<bool, bool>> a = 1; } | a map cannot be in a map
            message M { extensions 1; } extend M { optional group G = 1 {} } | group as an extension
            """)
    void refusesWithTheCause(String text, String cause) {
        assertThatThrownBy(() -> schema(text.replace('~', '\n')))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(cause);
    }
}
