/* SPDX-License-Identifier: Apache-2.0 */
package io.sluice.http.filter;

import static org.assertj.core.api.Assertions.assertThat;

import io.sluice.actors.subscription.RecordField;
import io.sluice.actors.subscription.RequiredValues;
import io.sluice.http.encoding.DecodedHeaders;
import io.sluice.log.batch.Record;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterValuesTest {
    private static final List<String> TEXTS = List.of("a", "b", "ü", "");
    private static final List<String> LITERALS = List.of(
            "1",
            "1.0",
            "1." + "0".repeat(50),
            "0",
            "0e99",
            "1.5",
            "15.0e-1",
            "1e30",
            "1" + "0".repeat(30),
            "100e2147483647",
            "\"1\"",
            "true",
            "null");

    private static Optional<RequiredValues> required(String filter) throws FilterSyntaxException {
        return Filter.parse(filter).required("orders");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "key == 'a' || key == 'b'; key in ['b', 'a']",
                "$.a == 1 && key == 'a'; key == 'a'",
                "$.b > 1 && $['a'] == 1.0 && $.c == 2; $.a == 1",
                "partition == 1 && headers.h == 'a'; headers['h'] == 'a'",
                "$.b == 1 && $.a == 1 || $.a == 2; $.a in [1, 2]"
            })
    void filtersThatRequireTheSameShareAnIndex(String one, String other) throws Exception {
        assertThat(required(one)).isPresent().isEqualTo(required(other));
    }

    @ParameterizedTest
    @ValueSource(strings = {"key != 'a'", "key == null", "key == 'a' || $.a == 1", "!($.a == 1)", "$.a contains 1"})
    void otherFiltersSeeEveryRecord(String filter) throws Exception {
        assertThat(required(filter)).isEmpty();
    }

    @Property(tries = 500)
    void aRecordThatMatchesHasARequiredValue(@ForAll long seed) throws Exception {
        Random random = new Random(seed);
        Filter filter = Filter.parse(expression(random, 3));

        filter.required("orders").ifPresent(required -> {
            for (int i = 0; i < 100; i++) {
                Record record = record(random);
                Object value = required.field().valueOf(record);
                if (filter.matches("orders", 0, record) && !RecordField.UNKNOWN.equals(value)) {
                    assertThat(required.values().contains(value))
                            .as("%s matches %s", filter, value)
                            .isTrue();
                }
            }
        });
    }

    private static String expression(Random random, int depth) {
        String operator = any(random, List.of(" == ", " == ", " == ", " != ", " contains "));
        String path = any(random, List.of("$.a", "$.b[0]"));
        return switch (random.nextInt(depth == 0 ? 3 : 7)) {
            case 0 -> any(random, List.of("key", "headers.h")) + operator + "'" + any(random, TEXTS) + "'";
            case 1 -> path + operator + any(random, LITERALS);
            case 2 -> path + " in [" + any(random, LITERALS) + ", " + any(random, LITERALS) + "]";
            case 3 -> "!(" + expression(random, depth - 1) + ")";
            case 4 -> "(" + expression(random, depth - 1) + " || " + expression(random, depth - 1) + ")";
            default -> expression(random, depth - 1) + " && " + expression(random, depth - 1);
        };
    }

    private static Record record(Random random) {
        String json = "{\"a\": %s, \"b\": [%s], \"a\": 1}".formatted(any(random, LITERALS), any(random, LITERALS));
        String value = random.nextInt(5) == 0 ? json.substring(0, random.nextInt(json.length())) : json;
        List<Record.Header> headers = IntStream.range(0, random.nextInt(3))
                .mapToObj(i -> new Record.Header("h", orNull(random, any(random, TEXTS))))
                .toList();
        var lagging = new DecodedHeaders.Outcome(-1, "retry later", true);
        return new Record(
                0,
                0,
                orNull(random, any(random, TEXTS)),
                orNull(random, value),
                new DecodedHeaders(
                        headers, random.nextInt(20) == 0 ? lagging : null, random.nextInt(20) == 0 ? lagging : null));
    }

    private static ByteBuffer orNull(Random random, String text) {
        return random.nextInt(10) == 0 ? null : StandardCharsets.UTF_8.encode(text);
    }

    private static String any(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
