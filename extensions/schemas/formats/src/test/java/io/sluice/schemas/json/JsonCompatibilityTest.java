/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import static io.sluice.schemas.json.Examples.join;
import static io.sluice.schemas.json.Examples.json;
import static io.sluice.schemas.json.Examples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.schemas.SchemaLimits;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonCompatibilityTest {
    private static List<String> problems(String writer, String reader) {
        return parse(reader).problemsReading(parse(writer), false);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {type:'integer',title:'kg'} | {type:'number',title:'g'} | #: the writer allows number
            {type:['null','array']} | {title:'free'} | any value
            false | @null | the reader has false
            {type:'array',minItems:3} | {type:['null','array'],minItems:3} | the writer allows null
            {minimum:-40} | {minimum:-40.5} | #/minimum: the reader has -40 and the writer -40.5
            {maximum:9007199254740992} | {maximum:9007199254740993} | #/maximum
            {exclusiveMinimum:0.5} | {exclusiveMinimum:0} | #/exclusiveMinimum
            {exclusiveMaximum:360,minimum:0} | {minimum:0} | the writer none
            {@4,minimum:0,exclusiveMinimum:true} | {@4,minimum:0,exclusiveMinimum:false} | #/exclusiveMinimum
            {minLength:8,maxLength:64} | {maxLength:64} | #/minLength
            {minLength:8,maxLength:64} | {minLength:8,maxLength:72} | #/maxLength
            {minItems:4,maxItems:4} | {minItems:3,maxItems:4} | #/minItems
            {minItems:4,maxItems:4} | {minItems:4} | #/maxItems
            {minProperties:6,maxProperties:9} | {maxProperties:9} | #/minProperties
            {minProperties:6,maxProperties:9} | {minProperties:6} | #/maxProperties
            {@2019,contains:@null,minContains:7} | {@2019,contains:@null,minContains:0} | #/minContains
            {@2019,contains:@null,maxContains:7} | {@2019,contains:@null} | #/maxContains
            {multipleOf:0.3} | {multipleOf:0.1} | #/multipleOf
            {multipleOf:1e999999999} | {multipleOf:1e-999999999} | #/multipleOf
            {pattern:'^SKU',minLength:4} | {minLength:4} | #/pattern
            {uniqueItems:true} | {uniqueItems:false} | #/uniqueItems
            {enum:[1,{x:1,y:2}]} | {enum:[{y:2,x:1},1.0,'n/a']} | #/enum: the writer allows "n/a"
            {type:'integer',const:2} | @int | the reader demands const 2
            {not:{enum:[0,13]}} | {not:{enum:[0]}} | #/not: the reader excludes
            {@closed} | {properties:{tip:@int},@closed} | #/properties/tip: only the writer
            {properties:{tip:@int}} | {type:'object'} | #/properties/tip: only the reader
            {additionalProperties:@int} | {properties:{tip:@num},additionalProperties:@int} | #/properties/tip
            {properties:{tip:@int},additionalProperties:@num} | {additionalProperties:@num} | only the reader has this property, and the writer allows
            {patternProperties:{ip:@int},@closed} | {properties:{tip:@num},patternProperties:{ip:@int},@closed} | #/properties/tip
            {patternProperties:{'(?!x)':@int},@closed} | {properties:{tip:@num},@closed} | #/properties/tip
            {@2019,unevaluatedProperties:false} | {@2019,properties:{tip:@int},unevaluatedProperties:false} | #/properties/tip
            {@2019,unevaluatedProperties:@int} | {@2019,additionalProperties:@num,unevaluatedProperties:false} | #/unevaluatedProperties
            {@closed} | {additionalProperties:@null} | #/additionalProperties
            {properties:{'a/b':@int},required:['a/b']} | {properties:{'a/b':@int}} | #/properties/a~1b: the reader requires
            {dependencies:{card:['cvc','expiry']}} | {@2020,dependentRequired:{card:['cvc']}} | #/dependencies/card
            {dependencies:{card:['cvc']}} | {type:'object'} | only the reader has this dependency
            {dependencies:{card:{minProperties:3}}} | {dependencies:{card:{minProperties:2}}} | #/dependencies/card/minProperties
            {items:{items:@int}} | {@2020,items:{items:@num}} | #/items/items
            {items:[@null],additionalItems:false} | {@2020,prefixItems:[@null,@int],items:false} | /1: the writer allows an item
            {items:[@null,@null,@int]} | {items:[@null,@null]} | #/items/2
            {@2020,unevaluatedItems:@int} | {@2020,prefixItems:[@num],unevaluatedItems:@int} | #/prefixItems/0
            {anyOf:[@int,@null]} | {anyOf:[@null,@text,@int]} | #/anyOf/1: the writer allows string
            {oneOf:[@int,@null]} | {anyOf:[@int,@null]} | Use anyOf
            {anyOf:[{maximum:1},{maximum:5}]} | {anyOf:[{maximum:6},{maximum:2}]} | #/anyOf/0
            {allOf:[@int,{minimum:1},{maximum:6}]} | {allOf:[{maximum:6},@int]} | #/allOf/1
            {allOf:[@int,{minimum:1}]} | {minimum:0} | #/allOf/0
            {allOf:[@int,{minimum:1}]} | {anyOf:[{minimum:1},@int]} | #/allOf/0
            {type:'integer',enum:[1]} | {oneOf:[@null,{type:'integer',enum:[1]}]} | the reader demands
            {oneOf:[@int,@text]} | {oneOf:[@null,{oneOf:[@int,@text]}]} | #/oneOf/0
            {oneOf:[@null,{properties:{tip:@int}}]} | {oneOf:[@null,{properties:{tip:@num}}]} | #/oneOf/1/properties/tip
            {properties:{next:{$ref:'#'},n:@int}} | {properties:{next:{$ref:'#'},n:@num}} | #/properties/n
            {@2019,$ref:'#/$defs/n',minimum:1,$defs:{n:@int}} | @int | the reader demands
            """)
    void aSchemaMayWidenButNotNarrow(String narrow, String wide, String problem) {
        assertThat(problems(narrow, wide)).isEmpty();
        assertThat(String.join("\n", problems(wide, narrow))).contains(problem);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true | {type:'string',format:'email'} | {type:'string',format:'ipv4'}
            true | {if:@int,then:false,else:true} | {if:@null,then:true,else:false}
            true | {propertyNames:false,required:['x']} | {propertyNames:true,required:['y']}
            true | {contains:@null} | {contains:@int}
            true | {patternProperties:{x:@null}} | {patternProperties:{x:@int}}
            true | {properties:{n:{default:1}}} | {properties:{n:{default:1}},required:['n']}
            true | {properties:{gone:false},@closed} | {@closed}
            true | {properties:{note:{title:'free'}}} | {type:'object'}
            true | {allOf:[{oneOf:[@null]}]} | @null
            true | {type:['null','integer']} | {oneOf:[@int,@null]}
            true | {$ref:'#/definitions/n',minimum:1,definitions:{n:@int}} | @int
            true | {$ref:'#'} | {}
            false | @null | @int
            false | {const:'v1'} | {const:'v2'}
            false | {maximum:1} | {exclusiveMaximum:99}
            false | {items:@null} | {items:[@null,@null]}
            false | {allOf:[@int,{minimum:1}]} | {oneOf:[@int,{minimum:1}]}
            false | {anyOf:[{maximum:1},{maximum:2}]} | {anyOf:[@num,@null]}
            """)
    void someChangesHaveOneVerdictInBothDirections(boolean compatible, String one, String other) {
        assertThat(problems(one, other).isEmpty()).isEqualTo(compatible);
        assertThat(problems(other, one).isEmpty()).isEqualTo(compatible);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            true | {type:'object'} | {properties:{tip:@int}}
            true | {type:'object'} | {properties:{tip:{type:'integer',default:0}},required:['tip']}
            true | {properties:{tip:@int},@closed} | {@closed}
            true | {type:'object'} | {@closed}
            false | {type:'object'} | {properties:{tip:@int},required:['tip']}
            false | {properties:{tip:@int}} | {properties:{tip:@null}}
            """)
    void theLenientPolicyLetsPropertiesComeAndGo(boolean compatible, String writer, String reader) {
        assertThat(problems(writer, reader)).isNotEmpty();
        assertThat(parse(reader).problemsReading(parse(writer), true).isEmpty()).isEqualTo(compatible);
    }

    @Test
    void addingToAnOpenObjectNamesBothRemedies() {
        assertThat(problems("{type:'object'}", "{properties:{tip:@int}}"))
                .singleElement()
                .asString()
                .contains("is open", "\"additionalProperties\": false", "\"compatibilityPolicy\": \"LENIENT\"");
    }

    @Test
    void aVerdictThatReliedOnAFailedPairIsDiscarded() {
        // Given: b is first judged inside a, whose failure the union forgives
        String schema =
                "{properties:{first:{anyOf:[{$ref:'#/a'},{type:'object'},{type:'object'}]},second:{$ref:'#/b'}},"
                        + "a:{properties:{b:{$ref:'#/b'},n:LEAF}},b:{items:{$ref:'#/a'}}}";
        String writer = schema.replace("LEAF", "@num").replace(",{type:'object'}", "");

        // When, Then
        assertThat(problems(writer, schema.replace("LEAF", "@int")))
                .singleElement()
                .asString()
                .startsWith("#/properties/second/items/properties/n:");
    }

    @Test
    void aLongCycleOfUnionsNeedsNeitherExponentialTimeNorADeepStack() {
        String link = "{items:{$ref:'#/chain/NEXT'}}";
        String schema = "{$ref:'#/chain/0',chain:["
                + join(2000, i -> ("{anyOf:[" + link + "," + link + "]}").replace("NEXT", "" + (i + 1)))
                + ",{items:[{$ref:'#'},LEAF]}]}";

        assertThat(problems(schema.replace("LEAF", "@int"), schema.replace("LEAF", "@num")))
                .isEmpty();
        assertThat(problems(schema.replace("LEAF", "@num"), schema.replace("LEAF", "@int")))
                .isNotEmpty()
                .allMatch(line -> line.length() < 700);
    }

    @Test
    void referencesAreComparedByTheirContents() {
        Function<String, JsonSchema> with = price -> JsonSchema.parse(
                json("{items:{$ref:'price'}}"), Map.of("price", json(price)), SchemaLimits.DEFAULTS, true);

        assertThat(with.apply("@num").problemsReading(with.apply("@int"), false))
                .isEmpty();
        assertThat(with.apply("@int").problemsReading(with.apply("@num"), false))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {type:'integer',title:'io.debezium.time.Timestamp'} | {type:'integer',title:'io.debezium.time.MicroTimestamp'} | true
            {type:'integer',title:'io.debezium.time.Date'} | {oneOf:[{type:'null'},{type:'integer',title:'io.debezium.time.Time'}]} | true
            {type:'integer',title:'io.debezium.time.Date'} | {type:'integer',title:'org.apache.kafka.connect.data.Date'} | false
            {type:'string',contentEncoding:'base64'} | {type:'string',contentEncoding:'base16'} | true
            {type:'string',DECIMAL:{scale:'2'}} | {type:'string',DECIMAL:{scale:'4'}} | true
            {type:'number',DECIMAL:{scale:'2'}} | {type:'number',DECIMAL:{scale:'4'}} | false
            """)
    void aValueKeepsItsMeaning(String writer, String reader, boolean isRefused) {
        String decimal = "title:'org.apache.kafka.connect.data.Decimal','connect.parameters'";

        assertThat(problems(writer.replace("DECIMAL", decimal), reader.replace("DECIMAL", decimal)))
                .hasSize(isRefused ? 1 : 0);
    }
}
