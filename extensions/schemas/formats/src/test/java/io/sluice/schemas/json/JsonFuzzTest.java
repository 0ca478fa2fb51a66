/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.schemas.json;

import static io.sluice.schemas.json.Examples.bytes;
import static io.sluice.schemas.json.Examples.decode;
import static io.sluice.schemas.json.Examples.join;
import static io.sluice.schemas.json.Examples.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.schemas.SchemaException;
import io.sluice.schemas.SchemaLimits;
import io.sluice.testing.Seed;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Random and damaged input ends with a result or with one clear line. */
class JsonFuzzTest {
    private static final int ROUNDS = Integer.getInteger("sluice.fuzz.rounds", 1500);

    /** Each ? becomes a schema, each % a number, and each ! a value. */
    private static final String[] KEYWORDS = {
        "type:'object'",
        "type:'array'",
        "type:'integer'",
        "type:['null','string']",
        "type:[]",
        "enum:[!,!]",
        "const:!",
        "minimum:%",
        "exclusiveMaximum:%",
        "exclusiveMinimum:true",
        "multipleOf:%",
        "maxLength:%",
        "minItems:%",
        "pattern:'^(a|[b-c]){1,3}'",
        "uniqueItems:true",
        "items:?",
        "items:[?,?]",
        "prefixItems:[?]",
        "additionalItems:?",
        "unevaluatedItems:?",
        "contains:?",
        "maxContains:%",
        "properties:{a:?,b:?}",
        "patternProperties:{'^a':?}",
        "additionalProperties:?",
        "unevaluatedProperties:?",
        "propertyNames:?",
        "required:['a']",
        "not:?",
        "dependencies:{a:?,b:['a']}",
        "allOf:[?,?]",
        "anyOf:[?,?]",
        "oneOf:[?,?,?]",
        "allOf:[]",
        "anyOf:[]",
        "oneOf:[]",
        "if:?,then:?,else:?",
        "$ref:'#'",
        "$ref:'#/default',default:?",
        "$id:!",
        "$recursiveAnchor:!",
        "$recursiveRef:'#'",
        "$dynamicAnchor:'a',items:{$dynamicRef:'#a'}"
    };

    private final Random random = new Random(Seed.get());
    private final SchemaLimits limits = new SchemaLimits(20, 100, 100_000, 1 << 20);

    @Test
    void schemasAndRecordsNeverCauseAnotherFailure() {
        List<JsonSchema> valid = new ArrayList<>(List.of(parse("{}")));
        for (int round = 0; round < ROUNDS; round++) {
            String notation = expand("{" + pick("", "@4,", "@6,", "@2019,", "@2020,") + keywords() + "}", 2);
            String text =
                    StandardCharsets.UTF_8.decode(sometimesDamaged(notation)).toString();
            JsonSchema previous = valid.get(valid.size() - 1);
            endsClearly(text + " after " + previous.text(), () -> {
                JsonSchema schema = JsonSchema.parse(text, Map.of(), limits, true);
                valid.add(schema);
                JsonSchema normal = JsonSchema.parse(schema.normalized(), Map.of(), limits, false);
                assertThat(schema.problemsReading(schema, false)).as(text).isEmpty();
                assertThat(normal.normalized()).isEqualTo(schema.normalized());
                assertThat(schema.problemsReading(previous, random.nextBoolean()))
                        .allMatch(line -> line.startsWith("#"));
                tryRecords(schema);
            });
        }
        assertThat(valid.size()).isBetween(ROUNDS / 3, ROUNDS);
    }

    private void tryRecords(JsonSchema schema) {
        for (int i = 0; i < 5; i++) {
            ByteBuffer record = sometimesDamaged(expand("!", 3));
            String input = schema.text() + " with " + StandardCharsets.UTF_8.decode(record.duplicate());
            endsClearly(input, () -> decode(schema.codec(List.of()), record));
            endsClearly(input, () -> schema.codec(List.of()).validate(record));
        }
    }

    private static void endsClearly(String input, Runnable action) {
        try {
            action.run();
        } catch (SchemaException refused) {
            assertThat(refused.getMessage()).as(input).isNotBlank().doesNotContain("Exception", "cannot be compiled");
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + Seed.get() + ": " + input, e);
        }
    }

    private ByteBuffer sometimesDamaged(String notation) {
        ByteBuffer text = bytes(notation);
        int at = random.nextInt(text.limit());
        return switch (random.nextInt(12)) {
            case 0 -> text.limit(at);
            case 1 -> text.put(at, (byte) random.nextInt());
            case 2 -> text.put(at, text.get(random.nextInt(text.limit())));
            default -> text;
        };
    }

    private String expand(String template, int depth) {
        return template.chars()
                .mapToObj(c -> switch (c) {
                    case '?' ->
                        depth <= 0 ? pick("true", "false", "{}", "@int") : expand("{" + keywords() + "}", depth - 1);
                    case '!' ->
                        depth <= 0
                                ? "1"
                                : expand(pick("%", "null", "true", "'a'", "[]", "[!,!,!]", "{a:!,c:!}"), depth - 1);
                    case '%' ->
                        pick("0", "1", "2.0", "-0.5", "4294967296", "1e999999999", "1e-999999999", "0e999999999");
                    default -> Character.toString(c);
                })
                .collect(Collectors.joining());
    }

    private String keywords() {
        return join(
                1 + random.nextInt(3),
                i -> random.nextInt(30) == 0 ? pick(KEYWORDS).replaceFirst(":.*", ":!") : pick(KEYWORDS));
    }

    private String pick(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
