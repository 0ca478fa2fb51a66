/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import static io.sluice.schemas.json.Examples.bytes;
import static io.sluice.schemas.json.Examples.codec;
import static io.sluice.schemas.json.Examples.decode;
import static io.sluice.schemas.json.Examples.join;
import static io.sluice.schemas.json.Examples.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.IntNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.LimitException;
import io.sluice.schemas.SchemaLimits;
import java.nio.ByteBuffer;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonLimitsTest {
    private static void assertExceeds(String setting, Runnable action) {
        assertThatThrownBy(action::run).isInstanceOf(LimitException.class).hasMessageContaining(setting);
    }

    private static SchemaLimits steps(long count) {
        return new SchemaLimits(100, 100, count, 1 << 20);
    }

    @Test
    void aSchemaHasAtMostAHundredLevels() {
        String deepest = "{items:".repeat(100) + "true" + "}".repeat(100);

        codec(deepest).validate(bytes("[]"));
        assertExceeds(SchemaLimits.DEPTH, () -> parse("{not:" + deepest + "}"));
    }

    @Test
    void aValueHasAtMostAHundredLevels() {
        Codec codec = codec("{anyOf:[@null,{allOf:[{items:{$ref:'#'}}]}]}");
        String deepest = "[".repeat(100) + "]".repeat(100);

        codec.validate(bytes(deepest));
        assertThat(decode(codec, bytes(deepest))).isEqualTo(deepest);
        assertExceeds(SchemaLimits.DEPTH, () -> codec.validate(bytes("{a:" + deepest + "}")));
        assertExceeds(SchemaLimits.DEPTH, () -> decode(codec, bytes("{a:" + deepest + "}")));
    }

    @Test
    void theSizeOfAValueIsLimited() {
        Codec codec = parse("{}", new SchemaLimits(100, 100, 100, 4)).codec(List.of());

        assertThat(decode(codec, bytes("1234"))).isEqualTo("1234");
        assertExceeds(SchemaLimits.DECODED_BYTES, () -> decode(codec, bytes("12345")));
        assertExceeds(SchemaLimits.DECODED_BYTES, () -> codec.encode(IntNode.valueOf(12345)));
    }

    @Test
    void aValidationEndsAtItsLastStep() {
        String schema = "{items:{minimum:0,maximum:99}}";
        ByteBuffer hundred = bytes("[" + join(100, Integer::toString) + "]");

        parse(schema, steps(226)).codec(List.of()).validate(hundred);
        assertExceeds(
                SchemaLimits.STEPS,
                () -> parse(schema, steps(225)).codec(List.of()).validate(hundred));
        assertExceeds(
                SchemaLimits.STEPS,
                () -> parse("{}", steps(101)).codec(List.of()).validate(hundred));
    }

    @Test
    void aComparisonEndsAtItsLastStep() {
        String schema = "{enum:[" + join(100, Integer::toString) + "]}";

        assertThat(parse(schema, steps(114)).problemsReading(parse(schema), false))
                .isEmpty();
        assertExceeds(SchemaLimits.STEPS, () -> parse(schema, steps(113)).problemsReading(parse(schema), false));
    }

    @Test
    void largeOrdinarySchemasStayBelowTheLimit() {
        String schema = "{properties:{" + join(10_000, i -> "p" + i + ":{type:['null','string']}") + ",code:{oneOf:["
                + join(2000, i -> "{const:" + i + "}") + "]}}}";

        assertThat(parse(schema.replace("oneOf:[", "oneOf:[@null,")).problemsReading(parse(schema), false))
                .isEmpty();
    }

    @Test
    void endlessReferencesEndAtTheDepth() {
        assertExceeds(
                SchemaLimits.DEPTH, () -> codec("{anyOf:[@null,{$ref:'#'}]}").validate(bytes("1")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"allOf", "oneOf", "unevaluatedProperties:false,anyOf"})
    void anExponentialSchemaEndsAtTheSteps(String keyword) {
        String link = "{" + keyword + ":[{$ref:'#/chain/NEXT'},{$ref:'#/chain/NEXT'}]}";
        Codec codec =
                codec("{@2020,$ref:'#/chain/0',chain:[" + join(60, i -> link.replace("NEXT", "" + (i + 1))) + ",{}]}");

        assertExceeds(SchemaLimits.STEPS, () -> codec.validate(bytes("{}")));
    }

    @Test
    void patternsAreLimitedInLengthNumberAndWork() {
        String longest = "a{1000}".repeat(Regex.LENGTH_MAX / 1000);
        Codec codec = codec("{pattern:'" + longest + "'}");
        Codec many = codec("{allOf:[" + join(100, i -> "{pattern:'a{1000}" + i + "'}") + "]}");

        codec.validate(bytes("1"));
        assertThatThrownBy(() -> codec("{pattern:'b" + "a".repeat(Regex.LENGTH_MAX) + "'}")
                        .validate(bytes("1")))
                .hasMessageContaining("more than 10000");
        assertExceeds(SchemaLimits.STEPS, () -> codec.validate(bytes("'" + "a".repeat(100_000) + "'")));
        assertExceeds(SchemaLimits.STEPS, () -> many.validate(bytes("1")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"^(?=a)(.*a){30}b", "(?=a)((a|a){1,50}){1,50}b", "(((){9999}){9999}){9999}(?!)(?=a)|(.*){20}b"})
    void backtrackingEndsAtTheSteps(String pattern) {
        String text = "'" + "a".repeat(60) + "'";
        String names = "{patternProperties:{'" + pattern + "':@int}}";

        assertExceeds(
                SchemaLimits.STEPS, () -> codec("{pattern:'" + pattern + "'}").validate(bytes(text)));
        assertExceeds(SchemaLimits.STEPS, () -> codec(names).validate(bytes("{" + text + ":1}")));
    }

    @Test
    void backtrackingThatReadsNothingEndsAtTheSteps() {
        Codec codec = codec("{pattern:'" + "(|)".repeat(60) + "(?!)'}");

        assertExceeds(SchemaLimits.STEPS, () -> codec.validate(bytes("''")));
    }

    @Test
    void allNamesOfAValueShareTheSteps() {
        Codec codec =
                parse("{patternProperties:{'(?=.*b)':true}}", steps(5_000)).codec(List.of());
        String name = "a".repeat(100);

        codec.validate(bytes("{" + name + ":1}"));
        assertExceeds(SchemaLimits.STEPS, () -> codec.validate(bytes("{" + join(20, i -> name + i + ":1") + "}")));
    }

    @Test
    void aLongTextPassesALookaheadUnlessItFillsTheStack() {
        ByteBuffer text = bytes("'" + "a".repeat(200_000) + "'");

        codec("{pattern:'^((?!tmp).)*$'}").validate(text);
        assertThatThrownBy(() -> codec("{pattern:'^(?!tmp)(a|bc)*$'}").validate(text))
                .hasMessageContaining("repeats a part too often");
    }
}
