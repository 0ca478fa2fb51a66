/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.protobuf;

import static io.sluice.schemas.protobuf.Protos.decode;
import static io.sluice.schemas.protobuf.Protos.encode;
import static io.sluice.schemas.protobuf.Protos.schema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.schemas.LimitException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProtobufLimitsTest {
    private static final String TREE = "message M { optional M m = 1; repeated bool b = 2; optional string s = 3; }";

    private interface Sized {
        void run(int size) throws IOException;
    }

    private static void allowsUpTo(int size, String setting, Sized action) throws IOException {
        action.run(size);
        assertThatThrownBy(() -> action.run(size + 1))
                .isInstanceOf(LimitException.class)
                .hasMessageContaining(setting);
    }

    private static ProtobufSchema limited(String text, int depth, long steps, long bytes) {
        return ProtobufSchema.parse(text, Map.of(), new SchemaLimits(depth, 100, steps, bytes));
    }

    private static String numbered(int count, IntFunction<String> declaration) {
        return IntStream.rangeClosed(1, count).mapToObj(declaration).collect(Collectors.joining());
    }

    @Test
    void depthOfASchemaInBothForms() throws IOException {
        IntFunction<String> nested =
                levels -> "package a.b;" + "message M {".repeat(levels) + "optional M m = 1;" + "}".repeat(levels);

        allowsUpTo(100, SchemaLimits.DEPTH, levels -> schema(nested.apply(levels)));
        allowsUpTo(
                100,
                SchemaLimits.DEPTH,
                levels -> schema(limited(nested.apply(levels), 200, 1, 1).serialized()));
    }

    @ParameterizedTest
    @CsvSource({"message M {,map<", "option a =,[", "option a =,{a:", "option (a),.(a)", "package a,.a"})
    void otherNestingDoesNotReachTheParser(String start, String level) {
        assertThatThrownBy(() -> schema(start + level.repeat(100_000))).hasMessageContaining(SchemaLimits.DEPTH);
    }

    @Test
    void topLevelDeclarations() throws IOException {
        allowsUpTo(
                100, SchemaLimits.STEPS, count -> limited(numbered(count, i -> "message M" + i + " {}"), 100, 100, 1));
    }

    @Test
    void fullNames() throws IOException {
        String start = "message " + "M".repeat(500_000) + "{";

        allowsUpTo(
                32,
                SchemaLimits.DECODED_BYTES,
                count -> schema(start + numbered(count, i -> "message N" + i + " {}") + "}"));
    }

    @Test
    void stepsOfACheck() throws IOException {
        allowsUpTo(20, SchemaLimits.STEPS, count -> {
            ProtobufSchema schema = limited(numbered(count, i -> "message M" + i + " {}"), 100, 20, 1);
            assertThat(schema.problemsReading(schema, false)).isEmpty();
        });
    }

    @Test
    void depthOfARecord() throws IOException {
        String chain = "message M { optional M m = 1; }";
        IntFunction<String> nested = levels -> "{\"m\":".repeat(levels) + "null" + "}".repeat(levels);

        allowsUpTo(100, SchemaLimits.DEPTH, levels -> encode(schema(chain), nested.apply(levels)));
        allowsUpTo(
                100,
                SchemaLimits.DEPTH,
                levels -> decode(schema(chain), encode(limited(chain, 200, 999, 999), nested.apply(levels))));
        allowsUpTo(
                100,
                SchemaLimits.DEPTH,
                levels -> decode(schema(chain), HexFormat.of().parseHex("13".repeat(levels) + "14".repeat(levels))));
    }

    @Test
    void stepsOfEncoding() throws IOException {
        allowsUpTo(
                50,
                SchemaLimits.STEPS,
                count -> encode(limited(TREE, 100, 50, 1000), "{\"b\":" + Collections.nCopies(count, true) + "}"));
    }

    @Test
    void decodedSize() throws IOException {
        ProtobufSchema schema = limited(TREE, 100, 1000, 1000);

        allowsUpTo(
                973,
                SchemaLimits.DECODED_BYTES,
                length -> decode(schema, encode(schema, "{\"s\":\"" + "x".repeat(length) + "\"}")));
        allowsUpTo(
                123,
                SchemaLimits.DECODED_BYTES,
                count -> decode(schema, encode(schema, "{\"b\":" + Collections.nCopies(count, true) + "}")));
    }
}
