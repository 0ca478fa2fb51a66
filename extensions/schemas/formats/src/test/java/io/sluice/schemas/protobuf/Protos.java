/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import com.fasterxml.jackson.core.JsonGenerator;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;

/** The schemas and conversions that the tests share. */
final class Protos {
    static final String EVERY_DECLARATION = """
            syntax = "proto2";
            package port.yard;
            import public "google/type/money.proto";
            import weak "google/protobuf/empty.proto";
            import "google/protobuf/descriptor.proto";
            import "confluent/meta.proto";
            option optimize_for = CODE_SIZE;
            option java_package = "org." 'port';
            message Crate {
              option (rule) = { grades: [LOW, HIGH] bounds: [1.5, -inf] next { strict: true } };
              reserved 40 to 45, 30;
              reserved "old", "aged";
              message Lid { optional bool open = 1 [default = true]; }
              map<string, Lid> spare_lids = 9;
              message Seal {}
              required uint64 id = 010 [default = 0xFFFFFFFFFFFFFFFF, json_name = "ID"];
              optional bytes mark = 2 [default = "\\377\\0\\"%+"];
              optional string note = 3 [default = "caf\\303\\251 // \\n", (confluent.field_meta).tags = "PII"];
              optional double mass = 4 [default = 1e+30];
              repeated sint32 sizes = 5 [packed = true, deprecated = true];
              repeated group Stop = 6 { optional Grade grade = 1 [default = HIGH]; }
              oneof owner { string firm = 11; group Person = 10 { optional string name = 1; } }
              extensions 100 to 199, 500 to max;
              extend Crate { optional Seal seal = 100; }
            }
            enum Grade { option allow_alias = true; reserved 9 to max; LOW = 1; HIGH = -2; TOP = -2 [deprecated = true]; }
            message Rule { repeated Grade grades = 1; repeated float bounds = 2; optional Rule next = 3; optional bool strict = 4; }
            extend google.protobuf.MessageOptions { optional Rule rule = 5000; }
            service Crane {
              rpc Lift (stream Crate) returns (google.type.Money) { option deprecated = true; }
              rpc Watch (Crate.Lid) returns (stream Crate);
            }
            """;

    static final String EVERY_TYPE = """
            message All {
              int32 a = 1; int64 b = 2; uint32 c = 3; uint64 d = 4; sint32 e = 5; sint64 f = 6;
              fixed32 g = 7; fixed64 h = 8; sfixed32 i = 9; sfixed64 j = 10; float k = 11; double l = 12;
              bool m = 13; string n = 14; bytes o = 15; Tone p = 16; All q = 17; optional int32 r = 18;
              repeated sint64 s = 19; repeated float t = 20 [packed = false]; repeated All u = 21; repeated Tone v = 22;
              map<uint64, All> w = 23;
              oneof pick { string x = 24; All y = 25; }
            }
            enum Tone { FLAT = 0; SHARP = -1; }
            """;

    private Protos() {}

    static ProtobufSchema schema(String text) {
        return ProtobufSchema.parse(text, Map.of(), SchemaLimits.DEFAULTS);
    }

    static ProtobufSchema proto3(String declarations) {
        return schema("syntax = 'proto3'; " + declarations);
    }

    static String decode(ProtobufSchema schema, byte[] payload) throws IOException {
        StringWriter text = new StringWriter();
        try (JsonGenerator out = Json.MAPPER.createGenerator(text)) {
            schema.codec(List.of()).decode(ByteBuffer.wrap(payload), out);
        }
        return text.toString();
    }

    static byte[] encode(ProtobufSchema schema, String json) throws IOException {
        return schema.codec(List.of()).encode(Json.MAPPER.readTree(json));
    }
}
