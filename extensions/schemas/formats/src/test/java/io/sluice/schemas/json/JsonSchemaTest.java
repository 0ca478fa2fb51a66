/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import static io.sluice.schemas.json.Examples.bytes;
import static io.sluice.schemas.json.Examples.codec;
import static io.sluice.schemas.json.Examples.decode;
import static io.sluice.schemas.json.Examples.json;
import static io.sluice.schemas.json.Examples.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.sluice.schemas.Codec;
import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JsonSchemaTest {
    @Test
    void theTextKeepsOrderAndDigitsAndTheNormalFormSortsMembers() {
        JsonSchema schema = parse("{title: 'Grüße',\r\n /* two */ 'enum': [2.50, {z: 1, a: 2}]}");

        assertThat(schema.text()).isEqualTo(json("{title:'Grüße',enum:[2.50,{z:1,a:2}]}"));
        assertThat(schema.normalized()).isEqualTo(json("{enum:[2.50,{a:2,z:1}],title:'Grüße'}"));
        assertThat(schema.codec(List.of()).name()).contains("Grüße");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {type: | not valid JSON (line 1
            'string' | # must be a schema
            {type:'record'} | #/type must be null, boolean
            {properties:{id:'string'}} | #/properties/id must be a schema
            {anyOf:[{minLength:-1}]} | #/anyOf/0/minLength must be a whole number
            {multipleOf:0} | above 0
            {required:true} | an array of strings
            {@2020,items:[@int]} | #/items must be a schema
            {$ref:'#/definitions/gone'} | names #/definitions/gone, which is not in the schema
            {$ref:'#/x',x:{enum:1}} | #/x/enum must be an array
            {maximum:1e99999999999} | exponent
            """)
    void anInvalidSchemaIsRefusedWithThePlace(String schema, String message) {
        assertThatThrownBy(() -> parse(schema))
                .isInstanceOf(SchemaException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{$ref:'common/count.json'}",
                "{$ref:'./common/units.json#/definitions/count'}",
                "{$ref:'my count'}",
                "{$ref:'urn:shop:count'}",
                "{$id:'shop:/v1/order.json',allOf:[{$ref:'common/count.json'}]}",
                "{$ref:'#/definitions/List<a~1b> %25+',definitions:{'List<a/b> %+':@int}}",
                "{@4,$ref:'#n',definitions:{default:{id:'#n',type:'integer'}}}",
                "{@2019,$ref:'#n',$defs:{x:{$anchor:'n',type:'integer'}}}",
                "{@2020,$ref:'inner',$defs:{x:{$id:'inner',$ref:'#/$defs/x',$defs:{x:@int}}}}",
                "{$ref:'http://json-schema.org/draft-07/schema#/definitions/nonNegativeInteger'}"
            })
    void aRefFindsItsTarget(String schema) {
        Map<String, String> imports = Map.of(
                "common/count.json", json("@int"),
                "common/units.json", json("{definitions:{count:{$ref:'count.json'}}}"),
                "my count", json("{$id:'urn:shop:count',type:'integer'}"));

        Codec counts = JsonSchema.parse(json(schema), imports, SchemaLimits.DEFAULTS, true)
                .codec(List.of());

        counts.validate(bytes("3"));
        assertThatThrownBy(() -> counts.validate(bytes("3.5"))).hasMessageContaining("integer expected");
    }

    @Test
    void noUrlOrFileIsOpened(@TempDir Path folder) throws IOException {
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            Path file = Files.writeString(folder.resolve("nothing.json"), "false");

            for (String address : List.of(
                    "http://127.0.0.1:" + server.socket().getLocalPort() + "/a",
                    file.toUri().toString())) {
                assertThatThrownBy(() -> parse("{$ref:'" + address + "'}")).hasMessageContaining("never opened");
                codec("{$schema:'AT',$id:'AT',id:'AT',items:{$ref:'AT'}}".replace("AT", address))
                        .validate(bytes("[1]"));
            }

            assertThat(server.accept()).isNull();
        }
    }

    @Test
    void aStoredSchemaWithAnUnknownRefStillDecodes() {
        JsonSchema stored = JsonSchema.parse(json("{$ref:'elsewhere'}"), Map.of(), SchemaLimits.DEFAULTS, false);

        assertThat(decode(stored.codec(List.of()), bytes("7"))).isEqualTo("7");
        assertThatThrownBy(() -> stored.codec(List.of()).validate(bytes("7"))).hasMessageContaining("elsewhere");
        assertThat(parse("@int").problemsReading(stored, false))
                .singleElement()
                .asString()
                .contains("elsewhere", "NONE");
    }
}
