/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import static io.sluice.schemas.json.Examples.bytes;
import static io.sluice.schemas.json.Examples.codec;
import static io.sluice.schemas.json.Examples.decode;
import static io.sluice.schemas.json.Examples.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.sluice.schemas.Codec;
import io.sluice.schemas.Json;
import io.sluice.schemas.SchemaException;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonCodecTest {
    @Test
    void allDigitsSurviveAndTheBufferKeepsItsPosition() throws IOException {
        String value = json("{n:[123456789012345678901234567890,0.10000000000000000000010,1E+999999999],s:'ü',z:null}");
        ByteBuffer payload = bytes("head " + value).position(5).asReadOnlyBuffer();

        assertThat(decode(codec("{}"), payload)).isEqualTo(value);
        assertThat(ByteBuffer.wrap(codec("{}").encode(Json.MAPPER.readTree(value))))
                .isEqualTo(payload);
    }

    @Test
    void encodingValidatesWhatReadersWillSee() {
        JsonNode binary = Json.MAPPER.getNodeFactory().binaryNode(new byte[] {1, 2, 3});

        assertThat(codec("{const:'AQID'}").encode(binary)).hasSize(6);
        assertThatThrownBy(() -> codec("@int").encode(binary)).hasMessage("$: string found, integer expected");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "{a:1", "[1]]", "1 2", "NaN", "1e99999999999", "\0\0\0[\0\0\0]"})
    void aPayloadMustBeOneValueInUtf8(String payload) {
        assertThatThrownBy(() -> decode(codec("{}"), bytes(payload))).isInstanceOf(SchemaException.class);
        assertThatThrownBy(() -> codec("{}").validate(bytes(payload))).isInstanceOf(SchemaException.class);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {properties:{a:{items:@int}}} | {a:[1]} | {a:[1,2,null]} | $.a[2]: null found, integer expected
            {required:['id']} | {id:1,more:2} | {} | $: required property 'id' not found
            {patternProperties:{'^x-':true},@closed} | {'x-a':1} | {y:1} | property 'y' is not defined
            {patternProperties:{'^(?!x-)':@int},@closed} | {y:1} | {'x-a':1} | property 'x-a' is not defined
            {oneOf:[@null,{properties:{n:@int}}]} | {n:1} | {n:true} | $.n: boolean found
            {oneOf:[@int,@num]} | 1.5 | 1 | more than one branch of oneOf
            {anyOf:[@int,@null]} | null | true | no branch of anyOf
            {@4,maximum:5,exclusiveMaximum:true,const:1} | 4 | 5 | must be below 5
            {@6,exclusiveMinimum:5,if:true,then:false} | 6 | 5 | must be above 5
            {if:@int,then:{minimum:1},else:@null} | 1 | 0 | must be at least 1
            {type:'integer',maximum:5} | -1e999999999 | 1e999999999 | must be at most 5
            {multipleOf:2} | 1e999999999 | 9007199254740993 | a multiple of 2
            {multipleOf:0.01} | 19.99 | 1e-999999999 | a multiple of 0.01
            {enum:[{n:10},0]} | {n:1.0e1} | 100e2147483647 | must be one of
            {uniqueItems:true} | [1,'1',[1]] | [1,1.0] | an item twice
            {minLength:1,maxLength:4294967295,format:'email'} | 'a' | '' | at least 1 characters
            {pattern:'^[\\\\u00e0-\\\\u00ff[][^]$'} | 'üx' | 'ux' | must match the pattern
            {pattern:'^(a+)+$'} | 'aa' | 'aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa!' | must match
            {items:[@int],additionalItems:@null} | [1,null] | [1,2] | $[1]
            {items:[],additionalItems:@null} | [null] | [1] | $[0]
            {dependencies:{card:['cvc'],cash:false}} | {card:1,cvc:2} | {card:1} | 'cvc'
            {@2019,contains:@int,maxContains:1} | [1,null] | [1,2] | at most 1
            {@2020,allOf:[{properties:{a:true}}],unevaluatedProperties:false} | {a:1} | {a:1,b:1} | 'b'
            {$ref:'https://json-schema.org/draft/2019-09/schema'} | {not:{minimum:1}} | {not:{minimum:'1'}} | $.not.minimum
            {$ref:'https://json-schema.org/draft/2020-12/schema'} | {not:{minimum:1}} | {not:{minimum:'1'}} | $.not.minimum
            """)
    void aValueThatDoesNotFitIsRefusedWithItsPath(String schema, String valid, String invalid, String message) {
        Codec codec = codec(schema);

        codec.validate(bytes(valid));
        assertThatThrownBy(() -> codec.validate(bytes(invalid)))
                .isExactlyInstanceOf(SchemaException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"(?=a", "a)(b", "[a", "(a)\\\\2", "a{999}(?s){999}(?s){999}", "\\\\p{Nothing}"})
    void aPatternThatCannotRunRulesOutOnlyValidation(String pattern) {
        Codec codec = codec("{items:{pattern:'" + pattern + "'}}");

        assertThat(decode(codec, bytes("[]"))).isEqualTo("[]");
        assertThatThrownBy(() -> codec.validate(bytes("[]")))
                .hasMessageStartingWith("Its schema cannot validate records. The pattern");
    }
}
